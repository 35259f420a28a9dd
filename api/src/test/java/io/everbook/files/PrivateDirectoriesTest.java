package io.everbook.files;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

import static org.assertj.core.api.Assertions.assertThat;

class PrivateDirectoriesTest {
    @TempDir
    private Path directory;

    @Test
    void shouldMakeOnlyNewDirectoriesPrivate() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwx---"));

        assertThat(mode(PrivateDirectories.create(directory.resolve("a/b")))).isEqualTo("rwx------");
        assertThat(mode(directory.resolve("a"))).isEqualTo("rwx------");
        assertThat(mode(PrivateDirectories.create(directory))).isEqualTo("rwxrwx---");
    }

    @ParameterizedTest
    @CsvSource({"rwxr-xr-x, rwx------", "rwxrwxr-x, rwxrwx---", "rwxrwxrwx, rwxrwxrwx"})
    void shouldRemoveReadOnlyAccess(final String before, final String after) throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString(before));

        PrivateDirectories.restrict(directory);

        assertThat(mode(directory)).isEqualTo(after);
    }

    private static String mode(final Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
