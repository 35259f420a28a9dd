package io.everbook.site.aeron.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

import static org.assertj.core.api.Assertions.assertThat;

class PrivateDriversTest {
    @Test
    void shouldKeepOtherUsersOutOfTheDriverDirectory() throws IOException {
        try (MediaDriver driver = PrivateDrivers.launchEmbedded(
            new MediaDriver.Context().threadingMode(ThreadingMode.INVOKER).dirDeleteOnShutdown(true))) {
            final Path directory = Path.of(driver.aeronDirectoryName());

            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory))).endsWith("---");
        }
    }
}
