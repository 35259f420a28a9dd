package io.everbook.cli.participants;

import io.everbook.api.ParticipantKey;
import io.everbook.cli.Commands;
import io.everbook.engine.AccessView;
import io.everbook.gateway.keys.HmacSecrets;
import io.everbook.site.access.Claim;
import io.everbook.site.access.Keyring;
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
import java.util.List;

import static java.nio.charset.StandardCharsets.US_ASCII;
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

    @Test
    void shouldWriteTheHmacSecretThatGatewaysDeriveAndSitesRefuse() throws IOException {
        final Path master = directory.resolve("master");
        final Path file = directory.resolve("secret");
        Commands.run("secret master --to " + master);
        final String output = Commands.run("secret hmac 7 bot --master " + master + " --to " + file);
        final ParticipantKey key = new ParticipantKey(1, 7, "bot", output.lines().toList().get(2), 1, List.of(), "", 0);
        final String secret = new HmacSecrets(List.of(Files.readString(master))).secret(key);

        assertThat(file).hasContent(secret);
        assertThat(output).doesNotContain(secret);
        assertThat(Keyring.NONE.next(new AccessView(List.of(), List.of(), List.of(key), List.of()))
            .find(Claim.of(("7:" + secret).getBytes(US_ASCII)))).isNull();
        assertThat(Commands.run("secret master --to " + master)).contains("already exists");
    }

    private byte[] der(final String file) throws IOException {
        return Base64.getDecoder().decode(Files.readAllLines(directory.resolve(file)).get(1));
    }

    private static String text(final byte[] key) {
        return "ed25519:" + HexFormat.of().formatHex(key, key.length - 32, key.length);
    }
}
