package io.everbook.testkit.demo;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.cli.support.ExitCode;
import io.everbook.journal.Platform;
import io.everbook.testing.Suite;
import io.everbook.testkit.process.JavaCommand;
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
    private long pid = ProcessHandle.current().pid();
    @TempDir
    private Path directory;
    @TempDir
    private Path logs;

    @AfterEach
    void shouldLeaveNothingInSharedMemory() throws Exception {
        final String mine = "everbook-demo-" + pid + "-";
        try (Stream<Path> paths = Files.list(Platform.sharedMemory())) {
            assertThat(paths.filter(path -> path.getFileName().toString().startsWith(mine))).isEmpty();
        }
    }

    @Test
    void shouldLoseNothingAndDoNothingTwiceWhenLeadersAreKilled() {
        final JsonObject report = run("--kills", "2");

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
    void shouldReportTheLossWhereNothingIsSentAgain() throws Exception {
        final JsonObject report = runBroken("resend", "--kills", "1");

        assertThat(exitCode).as(() -> report + "\n" + err).isEqualTo(ExitCode.CHECK_FAILED);
        assertThat(report.get("correctness").getAsString()).isEqualTo("INVALID");
        assertThat(report.get("lost").getAsLong()).isPositive();
        assertThat(report.get("duplicated").getAsLong()).isZero();
    }

    @Test
    void shouldReportTheDuplicateWhereRepeatsAreDecidedAgain() throws Exception {
        final JsonObject report = runBroken("dedupe", "--kills", "2");

        assertThat(exitCode).as(() -> report + "\n" + err).isEqualTo(ExitCode.CHECK_FAILED);
        assertThat(report.get("duplicated").getAsLong()).isPositive();
        assertThat(report.get("lost").getAsLong()).as(() -> report + "\n" + err).isZero();
        assertThat(report.get("failures").toString()).as("the command numbers at the logons after the second kill")
            .doesNotContain(Invariant.I5 + ":");
    }

    @Test
    void shouldReportTheHoleWhereMissedEventsAreNotAskedFor() throws Exception {
        final JsonObject report = runBroken("fill", "--kills", "1");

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

    private JsonObject run(final String... options) {
        exitCode = new CommandLine(new DemoCommand(RunComponents.real()))
            .setOut(new PrintWriter(out)).setErr(new PrintWriter(err))
            .execute(arguments(options).toArray(String[]::new));
        return report();
    }

    /** The client's classes can be patched only in a new process. */
    private JsonObject runBroken(final String part, final String... options) throws Exception {
        final Path errors = logs.resolve("errors.txt");
        final Process process = new ProcessBuilder(new JavaCommand().of(BrokenDemo.class.getName(),
            Stream.concat(Stream.of(part, "demo"), arguments(options)).toArray(String[]::new)))
            .redirectError(errors.toFile()).start();
        try {
            pid = process.pid();
            process.inputReader().transferTo(out);
            exitCode = process.waitFor();
        } finally {
            process.destroy();
        }
        err.write(Files.readString(errors));
        return report();
    }

    private Stream<String> arguments(final String... options) {
        return Stream.concat(
            Stream.of("--json", "--steady", "1000", "--dir", directory.toString()), Stream.of(options));
    }

    private JsonObject report() {
        final List<String> lines = out.toString().lines().toList();
        assertThat(lines).as(err::toString).isNotEmpty();
        return JsonParser.parseString(lines.get(lines.size() - 1)).getAsJsonObject();
    }
}
