package io.everbook.testkit.bench.cluster;

import io.everbook.testkit.process.ControlledSite;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.RunComponents;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A build of Everbook whose sites a benchmark starts.
 *
 * @param java the command line of a site's JVM.
 * @param siteMain the main class of a site.
 */
record SiteBuild(JavaCommand java, String siteMain) {
    /** The main class of this build, and that of release e0f4ec1. */
    private static final List<String> MAINS =
        List.of(ControlledSite.class.getName(), "io.everbook.cli.trial.ControlledSite");

    static SiteBuild current() {
        return new SiteBuild(RunComponents.measuredSiteJava(), ControlledSite.class.getName());
    }

    /** Returns nothing unless the file is an {@code everbook.jar}. */
    static Optional<SiteBuild> of(final Path jar) throws IOException {
        final JavaCommand java = RunComponents.measuredSiteJava().classPath(jar.toAbsolutePath().toString());
        try (URLClassLoader classes = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
            return MAINS.stream().filter(main -> classes.findResource(main.replace('.', '/') + ".class") != null)
                .findFirst().map(main -> new SiteBuild(java, main));
        }
    }
}
