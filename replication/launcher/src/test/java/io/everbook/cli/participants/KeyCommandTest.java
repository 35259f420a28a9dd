package io.everbook.cli.participants;

import io.everbook.cli.Commands;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;

import static org.assertj.core.api.Assertions.assertThat;

class KeyCommandTest {
    @TempDir
    private Path directory;

    @Test
    void shouldWriteTheSameKeyInPemFormat() throws Exception {
        final String output = Commands.run("key 7 --pem --to " + directory.resolve("a.key"));

        final KeyFactory keys = KeyFactory.getInstance("Ed25519");
        assertThat(directory.resolve("a.key"))
            .hasContent("7:" + text(keys.generatePrivate(new PKCS8EncodedKeySpec(der("a.pem"))).getEncoded()));
        assertThat(output).endsWith(
            "auth.7=" + text(keys.generatePublic(new X509EncodedKeySpec(der("a.pub"))).getEncoded()) + "\nexit 0");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("a.pem"))))
            .isEqualTo("rw-------");
    }

    @Test
    void shouldWriteNothingIfOneFileExists() throws IOException {
        Files.createFile(directory.resolve("a.pub"));

        assertThat(Commands.run("key 7 --pem --to " + directory.resolve("a.key"))).contains("a.pub already exists");
        assertThat(directory.toFile().list()).containsExactly("a.pub");
    }

    private byte[] der(final String file) throws IOException {
        return Base64.getDecoder().decode(Files.readAllLines(directory.resolve(file)).get(1));
    }

    private static String text(final byte[] key) {
        return "ed25519:" + HexFormat.of().formatHex(key, key.length - 32, key.length);
    }
}
