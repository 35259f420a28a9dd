package io.everbook;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Checks {@code everbook.jar}. Maven runs this class after it has built the jar. */
class ShippedJarTest {
    @Test
    void shouldStateTheVersionOfEveryLibraryForScanners() throws IOException {
        final Path file = Path.of(System.getProperty("everbook.root"), "replication/target/everbook.jar");
        try (ZipFile jar = new ZipFile(file.toFile())) {
            final List<String> shipped = new ArrayList<>();
            for (final String library : System.getProperty("java.class.path").split(File.pathSeparator)) {
                if (library.endsWith(".jar") && isContainedIn(jar, library)) {
                    shipped.add(Path.of(library).getFileName().toString());
                }
            }
            assertThat(shipped).anyMatch(name -> name.startsWith("aeron-cluster-"))
                .anyMatch(name -> name.startsWith("mina-core-"));
            assertThat(statedLibraries(jar)).containsAll(shipped);
        }
    }

    private static boolean isContainedIn(final ZipFile jar, final String library) throws IOException {
        try (ZipFile content = new ZipFile(library)) {
            return content.stream().map(ZipEntry::getName)
                .anyMatch(name -> name.endsWith(".class") && jar.getEntry(name) != null);
        }
    }

    private static List<String> statedLibraries(final ZipFile jar) throws IOException {
        final List<String> libraries = new ArrayList<>();
        for (final ZipEntry entry : Collections.list(jar.entries())) {
            if (entry.getName().matches("META-INF/maven/.*/pom\\.properties")) {
                final Properties pom = new Properties();
                pom.load(jar.getInputStream(entry));
                libraries.add(pom.getProperty("artifactId") + "-" + pom.getProperty("version") + ".jar");
            }
        }
        return libraries;
    }
}
