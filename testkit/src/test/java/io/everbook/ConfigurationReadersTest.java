package io.everbook;

import io.everbook.api.EverbookException;
import io.everbook.gateway.GatewayConfig;
import io.everbook.history.HistoryConfig;
import io.everbook.site.SiteConfig;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * A site, a gateway and a history writer read their files by the same rules.
 */
class ConfigurationReadersTest {
    private static final String ZEROS = "0".repeat(64);

    enum Reader {
        SITE(SiteConfig::load, "site.clientMtu",
            "site.name=a\nsite.dir=s\nsite.aeronDir=y\ncluster.secret=x\nauth.1=" + ZEROS),
        GATEWAY(GatewayConfig::load, "gateway.mtu",
            "gateway.dir=g\ngateway.host=127.0.0.1\njson.listen=127.0.0.1:1\ngateway.credentialsFile=KEY"),
        HISTORY(HistoryConfig::load, "history.mtu",
            "history.url=jdbc:sqlite:x\nhistory.dir=h\nhistory.host=127.0.0.1\nhistory.credentialsFile=KEY");

        final Consumer<Path> load;
        final String mtu;
        final String required;

        Reader(final Consumer<Path> load, final String mtu, final String required) {
            this.load = load;
            this.mtu = mtu;
            this.required = required;
        }
    }

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource
    @Tag(Suite.MEDIUM)
    void shouldAcceptTheSameNumbers(final Reader reader) {
        for (final String value : List.of("1376", "", "+1376", "0000001376")) {
            assertThatCode(() -> load(reader, reader.mtu + "=" + value)).as(value).doesNotThrowAnyException();
        }
        for (final String value : List.of("-1376", "1,376", "1376.0", "4294968672")) {
            assertThatThrownBy(() -> load(reader, reader.mtu + "=" + value))
                .isInstanceOf(EverbookException.class).hasMessageContainingAll(reader.mtu, value);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldReadAFileAsEditorsSaveIt(final Reader reader) throws IOException {
        for (final String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            for (final String lineEnd : List.of("\r\n", "\r", " \t\n\u00A0")) {
                final String text = "\uFEFF" + text(reader).replace("\n", lineEnd);
                final Path file = Files.writeString(directory.resolve("saved"), text, Charset.forName(charset));
                assertThatCode(() -> reader.load.accept(file)).as(charset).doesNotThrowAnyException();
            }
        }
        final Path latin = Files.writeString(
            directory.resolve("saved"), text(reader) + "# Z\u00FCrich", StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> reader.load.accept(latin)).hasMessageContaining("save it as UTF-8");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "SITE | site.nmae=a | [site.nmae]; did you mean site.name instead of site.nmae?",
        "SITE | auht.2=x | did you mean auth.2 instead of auht.2?",
        "SITE | colour=red | the configuration has unknown keys: [colour]",
        "SITE | durability= | must be MEMORY_QUORUM or DISK_QUORUM",
        "SITE | site.coldStart= | must be CONTINUE or OUTAGE",
        "SITE | engine.risk= | engine.risk is empty: set NONE, SPOT, POSITION or the name of a policy",
        "GATEWAY | FIX.COMPID=X | did you mean fix.compId instead of FIX.COMPID?",
        "GATEWAY | tls.certificate= | tls.certificate is required",
        "GATEWAY | symbol.-1=A/B | symbol.-1: an id must not be negative",
        "HISTORY | history.acceptGaps=true | did you mean history.acceptGap instead of history.acceptGaps?"})
    void shouldNameWhatIsWrong(final Reader reader, final String line, final String message) {
        assertThatThrownBy(() -> load(reader, line))
            .isInstanceOf(EverbookException.class).hasMessageEndingWith(message);
    }

    @ParameterizedTest
    @EnumSource
    void shouldIgnoreAnUnknownKeyWithoutAValue(final Reader reader) {
        assertThatCode(() -> load(reader, "colour=")).doesNotThrowAnyException();
    }

    private void load(final Reader reader, final String line) throws IOException {
        reader.load.accept(Files.writeString(directory.resolve("file"), text(reader) + line));
    }

    private String text(final Reader reader) throws IOException {
        final Path key = Files.writeString(directory.resolve("key"), "1:ed25519:" + ZEROS);
        return "cluster.members=a=0@127.0.0.1:9000\n" + reader.required.replace("KEY", key.toString()) + "\n";
    }
}
