package io.everbook.testkit.verify.gateway;

import io.everbook.testing.Tools;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/**
 * Installs the Binance client libraries for Node.js, with all versions from package-lock.json. Update that file with
 * {@code npm install --package-lock-only --omit-lockfile-registry-resolved}, so that it names no registry.
 */
final class NodeLibraries {
    private static final Path SOURCES = Path.of("src/test/resources/io/everbook/testkit/verify/gateway/libraries");

    private NodeLibraries() {
    }

    /** Returns a directory with the libraries and the scripts that use them. */
    static synchronized Path install() throws IOException {
        final Path place = Files.createDirectories(Path.of("target", "clients").toAbsolutePath());
        final Path installed = place.resolve("installed");
        try (FileChannel shared =
            FileChannel.open(place.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            shared.lock();
            copySources(place);
            final String versions = Files.readString(SOURCES.resolve("package-lock.json"));
            if (Files.notExists(installed) || !versions.equals(Files.readString(installed))) {
                Tools.run("npm", "ci", "--prefix", place.toString(), "--ignore-scripts", "--omit=optional",
                    "--no-audit");
                Files.writeString(installed, versions);
            }
        }
        return place;
    }

    /** An unchanged script is not rewritten, because another test may be reading it. */
    private static void copySources(final Path place) throws IOException {
        try (Stream<Path> all = Files.list(SOURCES)) {
            for (final Path source : all.toList()) {
                final Path copy = place.resolve(source.getFileName());
                if (Files.notExists(copy) || Files.mismatch(source, copy) >= 0) {
                    Files.write(copy, Files.readAllBytes(source));
                }
            }
        }
    }
}
