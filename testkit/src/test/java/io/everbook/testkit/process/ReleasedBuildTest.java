package io.everbook.testkit.process;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import static org.assertj.core.api.Assertions.assertThat;

class ReleasedBuildTest {
    @Test
    void shouldStartASiteWithTheMainClassThatItsJarHas(@TempDir final Path directory) throws IOException {
        final Path jar = directory.resolve("everbook.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.putNextEntry(new ZipEntry("io/everbook/cli/trial/ControlledSite.class"));
        }

        assertThat(ReleasedBuild.siteJava(new JavaCommand(), jar).orElseThrow().of(ControlledSite.class.getName()))
            .endsWith(jar.toString(), "io.everbook.cli.trial.ControlledSite");
    }
}
