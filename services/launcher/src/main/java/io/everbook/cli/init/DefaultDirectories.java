package io.everbook.cli.init;

import io.everbook.cli.support.SystemCommand;
import io.everbook.journal.Platform;

import java.nio.file.Path;
import java.util.Map;

/**
 * The default locations of a user's site files.
 *
 * @param data the parent of the data directories.
 * @param driverPrefix the prefix of media driver directory names, which keeps users apart in a shared parent.
 */
record DefaultDirectories(Path configurations, Path data, String driverPrefix) {
    static final DefaultDirectories SYSTEM =
        new DefaultDirectories(Path.of("/etc/everbook"), Path.of("/var/lib/everbook"), "everbook-");

    static DefaultDirectories ofThisUser() {
        return SystemCommand.isRoot() ? SYSTEM : of(System.getenv(), System.getProperty("user.name"));
    }

    static DefaultDirectories of(final Map<String, String> environment, final String user) {
        final Path home = named(environment, "HOME", Path.of(System.getProperty("user.home")));
        return new DefaultDirectories(
            named(environment, "XDG_CONFIG_HOME", home.resolve(".config")).resolve("everbook"),
            named(environment, "XDG_DATA_HOME", home.resolve(".local/share")).resolve("everbook"),
            "everbook-" + user.replaceAll("[^\\w.-]", "_") + "-");
    }

    Path driver(final String site) {
        return Platform.sharedMemory().resolve(driverPrefix + site);
    }

    private static Path named(final Map<String, String> environment, final String name, final Path otherwise) {
        final Path path = Path.of(environment.getOrDefault(name, ""));
        return path.isAbsolute() ? path : otherwise;
    }
}
