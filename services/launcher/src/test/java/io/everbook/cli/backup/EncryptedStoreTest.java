package io.everbook.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.everbook.cli.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import io.everbook.testing.Suite;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptedStoreTest {
    private static final String KEY = "00112233445566778899aabbccddeeff".repeat(2);

    @TempDir
    private Path root;
    private BackedUpExchange site;
    private Path target;
    private Path key;

    @BeforeEach
    void startExchange() throws IOException {
        site = new BackedUpExchange(root.resolve("site"), 0, null);
        site.nextDay();
        target = root.resolve("target");
        key = Files.writeString(root.resolve("key"), KEY + '\n');
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldEncryptEveryObjectButTheHeaderAndRestoreWithTheKey() throws IOException {
        for (int day = 0; day < 2; day++) {
            site.nextDay();
            assertThat(backUp(withKey())).endsWith("exit 0");
        }
        assertThat(Commands.run("backup prune --keep-days 0 --from " + target + withKey())).endsWith("exit 0");

        assertThat(restore(withKey())).contains(Long.toHexString(site.exchange.fullHash())).endsWith("exit 0");
        assertThat(files()).filteredOn(file -> !file.toString().contains(Catalogue.HEADER)).hasSizeGreaterThan(4)
            .allSatisfy(file -> assertThat(file).content(ISO_8859_1).startsWith("EBE1")
                .doesNotContain("\u001f\u008b\b\0", "0000000000"));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldNameAMissingWrongOrNeedlessKeyAndWriteNothing() throws IOException {
        backUp(withKey());
        final List<Path> before = files();
        site.trade(1);
        Files.writeString(key, KEY.replace('0', '1'));

        assertThat(List.of(backUp(" --follow"), restore("")))
            .allSatisfy(text -> assertThat(text).contains("is encrypted; specify its key").endsWith("exit 2"));
        assertThat(List.of(backUp(" --follow" + withKey()), restore(withKey())))
            .allSatisfy(text -> assertThat(text).contains("encrypted with another key").endsWith("exit 2"));
        Files.delete(target.resolve(Catalogue.HEADER));
        assertThat(restore("")).contains("is encrypted; specify its key");
        assertThat(files()).hasSize(before.size() - 1);

        target = root.resolve("plain");
        backUp("");
        assertThat(List.of(backUp(withKey()), restore(withKey())))
            .allSatisfy(text -> assertThat(text).contains("is not encrypted").endsWith("exit 2"));
        Files.delete(target.resolve(Catalogue.HEADER));
        IoUtil.delete(target.resolve(Votes.FOLDER).toFile(), false);
        assertThat(backUp(withKey())).contains("no object that this key can read").endsWith("exit 2");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRefuseAnAlteredTruncatedSwappedOrUnencryptedObject() throws IOException {
        final ObjectStore store = new EncryptedStore(new DirectoryStore(target), key);
        site.writer(store).copy();
        final List<Segment> segments = new Catalogue(store).segments;
        final Segment segment = segments.get(0);
        final byte[] stored = Files.readAllBytes(target.resolve(segment.name()));
        final byte[] altered = stored.clone();
        altered[altered.length / 2] ^= 1;

        for (final byte[] forged : List.of(altered, Arrays.copyOf(stored, stored.length - 1), new byte[0],
            Files.readAllBytes(target.resolve(segments.get(1).name())), store.read(segment.name()))) {
            Files.write(target.resolve(segment.name()), forged);
            assertThat(restore(withKey()))
                .contains(segment.name() + " fails authentication", "\"missingTo\":" + segment.last())
                .endsWith("exit 1");
        }
    }

    @Test
    void shouldReadAKeyInTheUsualFormsAndRefuseAPassword() throws IOException {
        final String id = keyId(KEY);
        final byte[] bytes = HexFormat.of().parseHex(KEY);

        assertThat(List.of(keyId('\uFEFF' + KEY.toUpperCase(Locale.ROOT) + " \r\n"),
            keyId(Base64.getEncoder().encodeToString(bytes) + '\n'),
            keyId(Base64.getUrlEncoder().withoutPadding().encodeToString(bytes)))).containsOnly(id);
        for (final String text : List.of("", "correct horse", KEY.substring(32), KEY + '\n' + KEY)) {
            assertThatThrownBy(() -> keyId(text)).hasMessageContaining("openssl rand -hex 32");
        }
    }

    @Test
    void shouldKeepTheStoredFormat() throws IOException {
        final ObjectStore plain = new DirectoryStore(Files.createDirectory(target));
        plain.create("heads/1", HexFormat.of().parseHex("45424531" + "07".repeat(32)
            + "8c7405a1009d618a392e821f49ddeb8c194c6b51"));

        assertThat(new EncryptedStore(plain, key).read("heads/1")).asString(ISO_8859_1).isEqualTo("text");
        assertThat(keyId(KEY)).isEqualTo("9d9d708837a10aff");
    }

    private String keyId(final String text) throws IOException {
        return new EncryptedStore(new DirectoryStore(target), Files.writeString(key, text)).keyId();
    }

    private String withKey() {
        return " --encryption-key " + key;
    }

    private String backUp(final String options) {
        return Commands.run("backup --dir " + site.directory + " --to " + target + options);
    }

    private String restore(final String options) {
        return Commands.run("restore --json --dir " + root.resolve("restored") + " --from " + target + options);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(target)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }
}
