package io.everbook.cli.money;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.DefineInstrument;
import io.everbook.api.SetName;
import io.everbook.cli.Commands;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalWriter;
import io.everbook.protocol.NameKind;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;

class NamesInReportsTest {
    @TempDir
    private Path directory;

    private Books books;

    @BeforeEach
    void open() {
        books = new Books(directory);
        books.trade();
        books.operator(new SetName().kind(NameKind.ASSET).id(1).name("USD"),
            new SetName().kind(NameKind.ACCOUNT).id(5).name("Ann"),
            new SetName().kind(NameKind.INSTRUMENT).id(7).name("A/B"));
        books.wallet(Books.deposit(1, 5, 1_050));
    }

    @AfterEach
    void close() {
        books.close();
    }

    @Test
    void shouldShowNamesInTablesAndKeepIdsForPrograms() throws IOException {
        assertThat(books.run("statement --account ann")).contains("account Ann", "USD 10.50", "instrument A/B trade");
        assertThat(books.run("statement --account ann --asset usd --json"))
            .contains("\"account\":5,", "\"asset\":1,\"assetName\":\"USD\"").doesNotContain("TRADE");
        assertThat(books.run("statement --account ann --csv")).contains("DEPOSIT,1,10.50", "instrument 7 trade");
        assertThat(books.run("statement --account bob")).contains("--account is 'bob'", "exit 2");

        final Path file = directory.resolve("holdings.csv");
        Files.writeString(file, "channel,asset,amount\n1,usd,10.50\n0,3,10\n0,4,100\n");
        assertThat(books.run("reconcile --holdings " + file)).contains("USD 10.50 10.50", "exit 0");
        Files.writeString(file, "channel,asset,amount\n1,EUR,10.50\n");
        assertThat(books.run("reconcile --holdings " + file)).contains("line 2", "a known name", "'EUR'", "exit 2");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldPreferASymbolOfDigitsToAnIdAndShowAnyName() {
        final Path journal = directory.resolve("journal");
        books.operator(new SetName().kind(NameKind.ASSET).id(1).name("3"),
            new SetName().kind(NameKind.ACCOUNT).id(5).name("M\u00fcller,\"A\""),
            new DefineInstrument().instrument(8), new SetName().kind(NameKind.INSTRUMENT).id(8).name("7"));

        assertThat(books.run("statement --account 5 --asset 3")).contains("account M\u00fcller,\"A\"", "3 10.50");
        assertThat(books.run("statement --account 5 --asset +3")).doesNotContain("10.50");
        assertThat(Commands.run("audit --instrument 7 " + journal)).contains("DefineInstrument instrument=8")
            .doesNotContain("DefineInstrument instrument=7");
        assertThat(Commands.run("audit --instrument +7 " + journal)).contains("DefineInstrument instrument=7");
        assertThat(Commands.run("audit " + journal)).contains("name=M\u00fcller,\"A\"");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldExplainAuditedFieldsAlsoAfterRetention() {
        final Path journal = directory.resolve("journal");
        books.operator(new DefineInstrument().instrument(8),
            new ChangeInstrumentTerms().instrument(8).decimals(2, 8, 8, 6),
            new ChangeInstrument().instrument(8).tickSize(5).priceRange(5, 500));
        books.snapshot();
        books.nextDay();
        books.operator(new AdjustBalance().account(5).asset(1).deposit(25),
            new SetName().kind(NameKind.INSTRUMENT).id(7).name("C/B"));
        books.close();
        final String deposit = "account=5 (Ann) asset=1 (USD) amount=25 (0.25)";

        assertThat(Commands.run("audit " + journal)).contains(deposit, "tickSize=5 (0.05)");
        assertThat(Commands.run("audit --json " + journal)).contains("\"amount\":\"25\"", "\"amount\":\"0.25\"");
        assertThat(Commands.run("audit --instrument ab " + journal))
            .contains("DefineInstrument instrument=7", "name=C/B").doesNotContain("instrument=8");
        assertThat(Commands.run("audit --instrument X " + journal)).contains("--instrument is 'X'", "exit 2");

        try (JournalWriter writer = JournalWriter.open(JournalConfig.builder().directory(journal).conclude())) {
            assertThat(writer.deleteBelow(writer.lastSequence())).isOne();
        }
        assertThat(Commands.run("audit " + journal)).contains(deposit);
    }
}
