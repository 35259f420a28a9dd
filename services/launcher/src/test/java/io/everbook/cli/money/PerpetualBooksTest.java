package io.everbook.cli.money;

import io.everbook.api.AdjustBalance;
import io.everbook.gateway.sandbox.PerpetualScript;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class PerpetualBooksTest {
    @TempDir
    private Path directory;

    @Test
    @Tag(Suite.MEDIUM)
    void shouldStatePostingsAndOpenPositions() {
        try (Books books = new Books(directory, PerpetualScript.engine())) {
            books.perpetual().open().payFunding().crash();

            assertThat(books.run("statement --account 11")).contains(
                "FUNDING USD -0.800000 99.200000 instrument SOL-PERP -", "PROFIT USD -36.000000 63.200000",
                "INSURANCE USD -1.200000", "CLOSING USD - 0.000000", "exit 0").doesNotContain("Open positions");
            assertThat(books.run("statement --account 13")).contains("MARGIN USD -50.000000",
                "Open positions", "USD SOL-PERP 3.000 88.00 85.00 -9.000000 0.000000 76.400000", "exit 0");
            assertThat(books.run("statement --account 12 --csv")).contains(",POSITION,9,,,instrument 9 size -3.000"
                + " entryPrice 100.00 mark 85.00 unrealised 45.000000 fundingOwed 0.000000,");
            assertThat(books.json("statement --account 12").getAsJsonArray("positions")).hasSize(1);
            assertThat(books.json("statement --account 12 --asset 1").getAsJsonArray("positions")).isEmpty();
            assertThat(books.run("statement --account perpetuals#insurance")).contains("INSURANCE USD 1.200000");
        }
    }

    @Test
    void shouldBalanceWithTheExtensionsAccountsApartFromCustomers() {
        try (Books books = new Books(directory, PerpetualScript.engine())) {
            final PerpetualScript script = books.perpetual().open().payFunding().crash();
            assertThat(books.run("reconcile")).contains("USD 10997.600000 0.000000",
                "perpetuals#clearing USD 36.000000", "perpetuals#isolated USD 76.400000",
                "SOL-PERP USD 2 3.000 3.000 85.00 36.000000", "exit 0");

            script.order(PerpetualScript.SHORT, Side.BUY, 85, 3);
            books.operator(new AdjustBalance().account(PerpetualScript.LONG).asset(9).deposit(100_000_000));
            script.order(PerpetualScript.LONG, Side.SELL, 85, 3);
            assertThat(books.run("reconcile")).contains("perpetuals#clearing USD -9.000000", "exit 0")
                .doesNotContain("in debt");

            script.bust().settle();
            assertThat(books.run("reconcile")).contains("SOL-PERP USD 0 0.000", "exit 0").doesNotContain("clearing");
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldExportPositionsFundingAndLiquidations() {
        try (Books books = new Books(directory, PerpetualScript.engine())) {
            final PerpetualScript script = books.perpetual().open().payFunding().crash();
            books.nextDay();
            script.bust();

            assertThat(books.run("history export --day 2026-03-01 --database " + books.history() + " --to"))
                .endsWith("exit 0");
            Map.of("positions", "12,12,SOL-PERP,-3.000,-300.000000,100.00,CROSS,63.200000",
                "funding-payments", "12:02:00Z,SOL-PERP,11,11,8.000,0.001000,-0.800000",
                "funding-rates", "12:02:00Z,SOL-PERP,0.001000,60000,60000,100.00,100.00",
                "liquidations", "SOL-PERP,11,11,STARTED,,85.00,,,-20.800000,34.000000").forEach((name, row) ->
                assertThat(directory.resolve(name + "-2026-03-01.csv")).content().contains(row + '\n'));
        }
    }
}
