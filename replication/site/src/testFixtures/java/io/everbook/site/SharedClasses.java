package io.everbook.site;

import org.agrona.IoUtil;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The tests' class path with the JVM's shared class data, made once for each JVM of tests. Hundreds of sites are
 * started, and loading their classes is much of what most of them do. The JVM shares the classes of jars alone.
 */
final class SharedClasses {
    private static final long TRADING_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int PATIENCE_S = 120;
    private static List<String> flags;

    private SharedClasses() {
    }

    /** Loads what a site does. */
    public static void main(final String[] args) {
        Site.warmUp(new SiteConfig().directory(Path.of(args[0])).aeronDirectory(args[0] + "/aeron"), TRADING_NS);
    }

    /** In place of the class path. */
    static synchronized List<String> flags() {
        if (flags == null) {
            try {
                flags = make(Files.createTempDirectory("everbook-classes-"));
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
        }
        return flags;
    }

    private static List<String> make(final Path directory) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> IoUtil.delete(directory.toFile(), true)));
        final String classPath = inJars(directory);
        final Path list = directory.resolve("list");
        final String archive = "-XX:SharedArchiveFile=" + directory.resolve("sites.jsa");
        run(directory, "-cp", classPath, "-XX:DumpLoadedClassList=" + list, SharedClasses.class.getName(),
            directory.toString());
        run(directory, "-cp", classPath, "-Xshare:dump", "-XX:SharedClassListFile=" + list, archive);
        return List.of("-cp", classPath, archive, "-Xshare:on");
    }

    private static String inJars(final Path directory) {
        final List<String> jars = new ArrayList<>();
        for (final String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (new File(entry).isDirectory()) {
                final String jar = directory.resolve(jars.size() + ".jar").toString();
                assertThat(ToolProvider.findFirst("jar").orElseThrow()
                    .run(System.out, System.err, "-c", "-0", "-f", jar, "-C", entry, ".")).isZero();
                jars.add(jar);
            } else if (new File(entry).isFile()) {
                jars.add(entry);
            }
        }
        return String.join(File.pathSeparator, jars);
    }

    private static void run(final Path directory, final String... words) {
        final SiteProcess process = SiteProcess.java(directory, "java", List.of(words));
        assertThat(process.awaitExit(PATIENCE_S)).as(process.out() + process.err()).isZero();
    }
}
