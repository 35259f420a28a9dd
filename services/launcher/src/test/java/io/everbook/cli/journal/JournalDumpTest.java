package io.everbook.cli.journal;

import io.everbook.cli.support.ExitCode;
import io.everbook.protocol.MassCancelEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.testing.Suite;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class JournalDumpTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"text, dump.txt", "json, dump.jsonl", "csv, dump.csv"})
    @Tag(Suite.MEDIUM)
    void shouldShowEveryFieldOfEveryMessage(final String format, final String golden) throws IOException {
        final JournalCli dump = JournalCli.run("dump", everyMessage(), "--format", format);

        assertThat(dump.exitCode()).as(dump::toString).isEqualTo(ExitCode.DONE);
        final Path made = Files.writeString(Path.of("target", golden), dump.text());
        assertThat(dump.text()).as("what stands in " + made.toAbsolutePath()).isEqualTo(golden(golden));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldHaveMetEveryMessageOfTheSchemaThatARecordCanHold() {
        final Schema schema = Schema.load();
        final Set<String> missing = new HashSet<>(schema.messageNames(false));
        missing.addAll(schema.messageNames(true));
        final List<String> lines = JournalCli.run("dump", everyMessage()).lines();

        lines.forEach(line -> missing.removeAll(List.of(line.trim().split(" "))));

        assertThat(missing).as("only sent, never recorded")
            .containsExactlyInAnyOrder("LeaderMoving", "ExchangeMoved", "CommandBatch");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldShowAMessageOfAnotherVersionAsFarAsItGoes() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        new MassCancelEncoder().wrapAndApplyHeader(buffer, 0, header).targetSession(7).account(9);
        final int before = MassCancelEncoder.accountEncodingOffset();
        final int now = MassCancelEncoder.BLOCK_LENGTH;

        header.version(1).blockLength(before);
        assertThat(Schema.load().message(buffer, 0, 8 + before).toString()).contains("targetSession=7 side=")
            .doesNotContain("account");
        header.version(2).blockLength(before);
        assertThat(Schema.load().message(buffer, 0, 8 + before).name()).isEqualTo(DecodedMessage.UNKNOWN);
        header.version(3).blockLength(now + 8);
        assertThat(Schema.load().message(buffer, 0, 8 + now + 8).toString()).endsWith("account=9");
    }

    @ParameterizedTest
    @CsvSource({
        "--from 4 --to 6, 4 5 6", "--from 112, 112 113", "--from 199,", "--to 0,", "--order 281474976710657, 15 17",
        "--session 12 --to 16, 6 14", "--instrument 7 --to 15, 7 8 9 10 15",
        "--instrument 7 --session 1 --to 9, 7 8 9", "--from-time 1772357400029000000ns --to 32, 30 31 32",
        "--to-time 2026-03-01T09:30:00.001Z, 1 2",
        "--from-time 2026-03-01T09:30:00.0045Z --to-time 1772357400006000000ns, 6 7"
    })
    @Tag(Suite.MEDIUM)
    void shouldShowWhatPassesTheFilters(final String filters, final String sequences) {
        final Path journal = everyMessage();

        final List<Object> words = new ArrayList<>(List.of("dump", journal, "--format", "json"));
        words.addAll(List.of(filters.split(" ")));
        final JournalCli dump = JournalCli.run(words.toArray());

        assertThat(dump.exitCode()).as(dump::toString).isEqualTo(ExitCode.DONE);
        assertThat(dump.lines().stream().map(JournalDumpTest::sequenceOf).toList())
            .isEqualTo(sequences == null ? List.of() : List.of(sequences.split(" ")));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldCountOnTheLastLineForAProgram() {
        assertThat(JournalCli.run("dump", everyMessage(), "--format", "json", "--to", 3, "--json").json()
            .get("records").getAsLong()).isEqualTo(3);
    }

    @Test
    void shouldRefuseATimeThatIsNone() {
        final JournalCli dump = JournalCli.run("dump", everyMessage(), "--from-time", "yesterday");

        assertThat(dump.exitCode()).isEqualTo(ExitCode.NOT_ABLE);
        assertThat(dump.text()).contains("'yesterday' is not a valid time");
    }

    @Test
    void shouldReadTimesToTheNanosecond() {
        final Instant instant = Instant.parse("2026-03-01T09:30:00.123456789Z");
        final long timeNs = TimeUnit.SECONDS.toNanos(instant.getEpochSecond()) + instant.getNano();

        assertThat(TimeArgument.parse(instant.toString()).timeNs()).isEqualTo(timeNs);
        assertThat(TimeArgument.parse(timeNs + "ns").timeNs()).isEqualTo(timeNs);
    }

    private Path everyMessage() {
        return EveryMessage.writeAll(directory.resolve("exchange"));
    }

    private static String sequenceOf(final String line) {
        return line.substring(line.indexOf(':') + 1, line.indexOf(','));
    }

    private static String golden(final String name) throws IOException {
        try (var stream = JournalDumpTest.class.getResourceAsStream(name)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
