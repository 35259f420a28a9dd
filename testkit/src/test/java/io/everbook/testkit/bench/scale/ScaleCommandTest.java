package io.everbook.testkit.bench.scale;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.cli.Everbook;
import io.everbook.cli.support.ExitCode;
import io.everbook.embedded.StopPoint;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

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
        assertThat(exitCode).isEqualTo(report.get("passed").getAsBoolean() ? ExitCode.DONE : ExitCode.CHECK_FAILED);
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
    void shouldReportEachLimitThatIsExceeded() {
        final RecordTimer slow = new RecordTimer();
        slow.start();
        final long endNs = RecordTimer.cpuNs() + TimeUnit.MILLISECONDS.toNanos(51);
        while (RecordTimer.cpuNs() < endNs) {
            Thread.onSpinWait();
        }
        slow.reached(StopPoint.AFTER_APPEND, 1);
        final ScaleResult.AtSize small = atSize(100, new RecordTimer(), 100);

        assertThat(new ScaleResult(small, atSize(150, new RecordTimer(), 4 << 20)).failures()).isEmpty();
        assertThat(new ScaleResult(small, atSize(151, slow, (4 << 20) + 1)).failures())
            .containsExactly("record above 50 ms", "record above 4 MiB", "ratio above 1.5");
    }

    private static ScaleResult.AtSize atSize(final double cpuNsPerUnit, final RecordTimer records, final int bytes) {
        return new ScaleResult.AtSize(1, List.of(new ScaleCase.Run(1, cpuNsPerUnit, records, 1, bytes)));
    }

    private int execute(final String... args) {
        return Everbook.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(args);
    }
}
