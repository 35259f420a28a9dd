package io.everbook.cli.money;

import io.everbook.api.Bytes32;
import io.everbook.embedded.EngineFile;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalWriter;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static io.everbook.cli.money.Books.deposit;
import static org.assertj.core.api.Assertions.assertThat;

class StatementCommandTest {
    @TempDir
    private Path directory;

    @Test
    @Tag(Suite.MEDIUM)
    void shouldListAPeriodBetweenItsBalancesWhileTheExchangeRuns() throws IOException {
        try (Books books = new Books(directory)) {
            books.wallet(deposit(1, 5, 10_000));
            final Path snapshot = books.snapshot();
            final long before = books.wallet(deposit(2, 5, 50));
            books.nextDay();
            final long last = books.wallet(deposit(3, 6, 1), deposit(4, 5, 7).reference(Bytes32.parse("tx-4")));
            books.nextDay();
            books.trade();

            final String expected = """
                sequence,index,time,kind,asset,amount,balance,reference,external
                %d,,,OPENING,1,,100.50,,
                %d,0,2026-03-02T12:00:00Z,DEPOSIT,1,0.07,100.57,channel 1 deposit 4,tx-4
                %<d,,,CLOSING,1,,100.57,,
                """.formatted(before, last);
            final String csv = "statement --account 5 --csv --from %s --until %s";
            assertThat(List.of(csv.formatted("2026-03-02", "2026-03-02"), csv.formatted(before + 1, last),
                csv.formatted("2026-03-02T12:00:00Z", "2026-03-02T12:00:00Z"))).map(books::run)
                .containsOnly(expected + "exit 0");
            assertThat(books.json("statement --account 5 --asset 4").getAsJsonArray("lines"))
                .map(line -> line.getAsJsonObject().get("balance").getAsString())
                .containsExactly("0", "100", "30", "30");
            assertThat(books.run("statement --account 5")).contains("TRADE 4 -70 30 instrument 7 trade 1");
            assertThat(books.run("statement --account 1")).contains("Account 1 has no balance and no posting");

            Files.writeString(snapshot, "damaged");
            assertThat(books.run(csv.formatted(before + 1, last))).startsWith(expected + "Skipped snapshot");
        }
    }

    @Test
    void shouldWriteNoReferenceThatASpreadsheetCouldEvaluate() {
        final List<Bytes32> references =
            Stream.of("=1+1", "-A1", "@A1", " +1", "a;=1", "a,b", "\"a", "a -A1").map(Bytes32::parse).toList();
        try (Books books = new Books(directory)) {
            references.forEach(each -> books.wallet(deposit(references.indexOf(each) + 1, 5, 1).reference(each)));

            assertThat(books.run("statement --account 5 --csv").lines().filter(line -> line.contains("DEPOSIT")))
                .map(line -> line.split(",")[8]).allMatch(cell -> cell.matches("[0-9a-f]{64}"))
                .map(Bytes32::parse).isEqualTo(references);
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldSayWhatRetentionHasRemoved() {
        final Books books = new Books(directory);
        try (books) {
            books.wallet(deposit(1, 5, 100));
            books.snapshot();
            books.nextDay();
            books.wallet(deposit(2, 5, 1));
        }
        try (JournalWriter journal =
            JournalWriter.open(JournalConfig.builder().directory(directory.resolve("journal")).conclude())) {
            assertThat(journal.deleteBelow(journal.lastSequence())).isOne();
        }

        assertThat(List.of("statement --account 5 --from 1", "statement --account 5 --from 2026-03-01",
            "reconcile --at 3", "reconcile --at 2026-02-28")).map(books::run)
            .allSatisfy(text -> assertThat(text).contains("retention has removed that period").endsWith("exit 2"));
        assertThat(books.run("statement --account 5")).contains("Retention has removed", "OPENING 1 - 1.00", "exit 0");
        assertThat(books.run("statement --account 5 --from 2026-03-02")).contains("CLOSING 1 - 1.01", "exit 0");
        assertThat(books.run("reconcile --at 2026-03-01")).contains("1 1.00 0.00 0.00 0.00 1.00 0.00 1.00 0.00");
    }

    @Test
    void shouldRefuseAnInvalidPeriodAndUnknownSettings() throws IOException {
        try (Books books = new Books(directory)) {
            Map.of("--from 5 --until 2", "later than --until 2", "--until 999", "--until is 999, but the sequences",
                "--from 2026-02-30", "expected a sequence, a day", "--csv --json", "not both").forEach((words, text) ->
                    assertThat(books.run("statement --account 5 " + words)).contains(text).endsWith("exit 2"));

            Files.delete(directory.resolve(EngineFile.NAME));
            assertThat(books.run("statement --account 5")).contains("depend on the risk policy").endsWith("exit 2");
        }
    }
}
