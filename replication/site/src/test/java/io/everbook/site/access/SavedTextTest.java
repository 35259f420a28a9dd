package io.everbook.site.access;

import io.everbook.api.EverbookException;
import io.everbook.testing.Suite;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class SavedTextTest {
    @TempDir
    private Path directory;
    private final List<String> doubts = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {
        "\uFEFFa=1\r\nb=x y\r\n", "a=1\rb=x y", "  a = 1 \t\n \n\tb: x y  ", "\u00A0a\u00A0=\u00A01\u00A0\nb=x y\u200B",
        "a=1\n\uFEFF# appended\nb=x y", "a=1\nb=x \\  \r\n    y", "a=1\nb=x y\na = 1 "})
    void shouldReadTheSameHoweverItWasTyped(final String text) throws IOException {
        assertThat(read(text, StandardCharsets.UTF_8)).isEqualTo(Map.of("a", "1", "b", "x y"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "ISO-8859-1|line 2 is not valid UTF-8 (its encoding may be Latin-1", "UTF-16LE|UTF-16 without a byte order",
        "UTF-16BE|UTF-16 without a byte order", "X-UTF-32LE-BOM|UTF-32", "X-UTF-32BE-BOM|UTF-32"})
    void shouldNameAnotherEncodingAsTheCause(final Charset charset, final String cause) {
        assertThatThrownBy(() -> read("a=1\r\n# Z\u00FCrich\r\nb=2", charset)).isInstanceOf(EverbookException.class)
            .hasMessageContainingAll("the file " + directory, cause, "save it as UTF-8");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "a=hidden|a is set twice", "b=\"hidden\"|b has its value in quotes", "b=hidden # why|by a comment"})
    void shouldReadAsEverAndWarnOfWhatMayBeMeantOtherwise(final String line, final String cause) throws IOException {
        assertThat(read("a=1\n" + line, StandardCharsets.UTF_8)).containsEntry(line.substring(0, 1), line.substring(2));
        assertThat(doubts).singleElement().asString().contains(cause).doesNotContain("hidden");
    }

    @Test
    void shouldWarnOfASecretThatIsWeakerThanItLooks() throws IOException {
        read("cluster.secret=hidden\u00E4", StandardCharsets.UTF_8);

        assertThat(doubts).singleElement().asString().contains("cluster.secret", "ASCII").doesNotContain("hidden");
    }

    @Test
    void shouldLeaveSecretsAndPathsTheirSigns() throws IOException {
        assertThat(read("cluster.secret=\"a # b\"\ndir=/disk #2/ann's", StandardCharsets.UTF_8))
            .isEqualTo(Map.of("cluster.secret", "\"a # b\"", "dir", "/disk #2/ann's"));
        assertThat(doubts).isEmpty();
    }

    @Test
    @Tag(Suite.SYSTEM)
    void shouldReadAPipe() throws IOException, InterruptedException {
        final Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        final Process writer = new ProcessBuilder("sh", "-c", "printf a=1 >\"$0\"", pipe.toString()).start();

        assertThat(SavedText.read("the file", pipe)).isEqualTo("a=1");
        assertThat(writer.waitFor()).isZero();
    }

    private Properties read(final String text, final Charset charset) throws IOException {
        return SavedText.properties("the file", Files.writeString(directory.resolve("saved"), text, charset),
            doubts::add);
    }
}
