package io.everbook.testkit.demo;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.cli.support.ExitCode;
import io.everbook.journal.Platform;
import io.everbook.testing.Suite;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.verify.check.Invariant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class DemoTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private int exitCode;
    @TempDir
    private Path directory;

    @AfterEach
    void shouldLeaveNothingInSharedMemory() throws Exception {
        final String mine = "everbook-demo-" + ProcessHandle.current().pid() + "-";
        try (Stream<Path> paths = Files.list(Platform.sharedMemory())) {
            assertThat(paths.filter(path -> path.getFileName().toString().startsWith(mine))).isEmpty();
        }
    }

    @Test
    void shouldLoseNothingAndDoNothingTwiceWhenLeadersAreKilled() {
        final JsonObject report = run(RunComponents.real(), "--kills", "2");

        assertThat(report.get("correctness").getAsString()).as(() -> report + "\n" + err).isEqualTo("VALID");
        assertThat(report.get("verdict")).isEqualTo(report.get("timing"));
        assertThat(exitCode == ExitCode.DONE).isEqualTo(report.get("timing").getAsString().equals("VALID"));
        assertThat(report.get("lost").getAsLong()).isZero();
        assertThat(report.get("duplicated").getAsLong()).isZero();
        assertThat(report.get("sent").getAsLong()).isEqualTo(report.get("acknowledged").getAsLong());
        assertThat(report.get("inDoubt").getAsLong()).isEqualTo(report.get("inDoubtResolved").getAsLong());
        assertThat(report.get("journalsEqual").getAsBoolean()).isTrue();
        assertThat(report.get("passiveFills").getAsLong()).isPositive();
        assertThat(report.get("longestSilenceMs").getAsLong()).isGreaterThan(100);
        assertThatEveryFailoverCounts(report.get("failovers").getAsJsonArray());
    }

    @Test
    void shouldReportTheLossWhereNothingIsSentAgain() {
        final JsonObject report = run(BrokenParts.of("resend"), "--kills", "1");

        assertThat(exitCode).as(() -> report + "\n" + err).isEqualTo(ExitCode.CHECK_FAILED);
        assertThat(report.get("correctness").getAsString()).isEqualTo("INVALID");
        assertThat(report.get("lost").getAsLong()).isPositive();
        assertThat(report.get("duplicated").getAsLong()).isZero();
    }

    @Test
    void shouldReportTheDuplicateWhereRepeatsAreDecidedAgain() {
        final JsonObject report = run(BrokenParts.of("dedupe"), "--kills", "2");

        assertThat(exitCode).as(() -> report + "\n" + err).isEqualTo(ExitCode.CHECK_FAILED);
        assertThat(report.get("duplicated").getAsLong()).isPositive();
        assertThat(report.get("lost").getAsLong()).as(() -> report + "\n" + err).isZero();
        assertThat(report.get("failures").toString()).as("the command numbers at the logons after the second kill")
            .doesNotContain(Invariant.I5 + ":");
    }

    @Test
    void shouldReportTheHoleWhereMissedEventsAreNotAskedFor() {
        final JsonObject report = run(BrokenParts.of("fill"), "--kills", "1");

        assertThat(exitCode).as(() -> report + "\n" + err).isEqualTo(ExitCode.CHECK_FAILED);
        assertThat(report.get("holes").getAsLong()).isPositive();
        assertThat(report.get("duplicated").getAsLong()).isZero();
    }

    private static void assertThatEveryFailoverCounts(final JsonArray failovers) {
        assertThat(failovers).hasSize(2).allSatisfy(each -> {
            assertThat(each.getAsJsonObject().get("inFlight").getAsInt())
                .isGreaterThanOrEqualTo(DemoConfig.MIN_IN_FLIGHT);
            assertThat(each.getAsJsonObject().get("gapMs").getAsLong()).isPositive();
        });
        assertThat(failovers.get(0).getAsJsonObject().get("committedUnanswered").getAsLong()).isPositive();
    }

    private JsonObject run(final RunComponents parts, final String... options) {
        final CommandLine command = new CommandLine(new DemoCommand(parts))
            .setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        final Stream<String> always = Stream.of("--json", "--steady", "1000", "--dir", directory.toString());
        exitCode = command.execute(Stream.concat(always, Stream.of(options)).toArray(String[]::new));
        final List<String> lines = out.toString().lines().toList();
        assertThat(lines).as(err::toString).isNotEmpty();
        return JsonParser.parseString(lines.get(lines.size() - 1)).getAsJsonObject();
    }
}
