package io.everbook.testkit.bench.scale;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.cli.Everbook;
import io.everbook.cli.support.ExitCode;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;

class ScaleCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path directory;

    @Test
    @Tag(Suite.SYSTEM)
    @Tag(Suite.SLOW)
    void shouldRunEveryCaseAndRestartTheVenue() {
        final int exitCode =
            execute("bench", "scale", "--json", "--scale", "0.002", "--rounds", "1", "--dir", directory.toString());

        final JsonObject report = JsonParser.parseString(out.toString()).getAsJsonObject();
        assertThat(exitCode).as(out.toString()).isEqualTo(ExitCode.DONE);
        assertThat(report.get("passed").getAsBoolean()).isTrue();
        assertThat(report.getAsJsonObject("cases").asMap()).hasSameSizeAs(ScaleCases.all()).allSatisfy((name, result) ->
            assertThat(result.getAsJsonObject().keySet()).as(name + result).contains("ratio", "largestRecordBytes"));
        assertThat(report.get("venue").toString()).contains("\"orders\":20000", "restartMs").doesNotContain("differs");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldListTheCasesWhenOneIsUnknown() {
        assertThat(execute("bench", "scale", "--only", "sweep,swep")).isEqualTo(ExitCode.NOT_ABLE);
        assertThat(err.toString()).contains("'swep'", "icebergs", "venue");
    }

    @Test
    void shouldFailARecordThatIsLargerThanTheManualPromises() {
        assertThat(ScaleResult.recordFailures(4 << 20)).isEmpty();
        assertThat(ScaleResult.recordFailures((4 << 20) + 1)).containsExactly("record above 4 MiB");
    }

    private int execute(final String... args) {
        return Everbook.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(args);
    }
}
