package io.everbook.cli.money;

import io.everbook.api.BustTrade;
import io.everbook.api.SetFees;
import io.everbook.history.HistoryDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class EndOfDayFilesTest {
    @TempDir
    private Path directory;

    @Test
    void shouldWriteOnlyCompleteDays() throws IOException, SQLException {
        try (Books books = new Books(directory)) {
            books.operator(new SetFees().rates(0, 100_000));
            books.wallet(Books.deposit(1, 5, 10_050));
            books.trade();
            books.nextDay();
            books.operator(new BustTrade().instrument(7).bust(1));
            final String url = books.history();
            final String export = "history export --database " + url + " --day 2026-03-0%s --to";

            assertThat(books.run(export.formatted(2))).contains("2026-03-02 is incomplete").doesNotEndWith("exit 0");
            assertThat(directory).isDirectoryNotContaining("glob:**.csv");

            assertThat(books.run(export.formatted(1))).endsWith("exit 0");
            assertThat(rows("trades", 1)).map(row -> row.replaceAll("^\\d+,|\\d{9,},", "")).containsExactlyInAnyOrder(
                "2026-03-01T12:00:00Z,TRADED,7,1,SELL,MAKER,2,6,7,10,70,0,4",
                "2026-03-01T12:00:00Z,TRADED,7,1,BUY,TAKER,2,5,7,10,70,7,4");
            assertThat(rows("balances", 1))
                .containsExactly("0,4,0,7", "5,1,0.00,100.50", "5,3,0,10", "5,4,0,23", "6,4,0,70");
            assertThat(rows("fees", 1)).containsExactly("0,4,FEE,7,7", "5,4,FEE,7,-7");

            books.run(export.formatted("2 --time-zone +12:00"));
            assertThat(rows("trades", 2)).hasSize(2).allMatch(row -> row.contains("02T00:00:00+12:00,TRADED"));

            books.nextDay();
            books.wallet(Books.deposit(2, 5, 1));
            update(books.history(), "UPDATE name_changes SET name = '=1' WHERE kind = 'ASSET' AND id = 4");
            books.run(export.formatted(2));
            assertThat(rows("trades", 2)).hasSize(2).allMatch(row -> row.contains("BUSTED"));
            assertThat(rows("balances", 2)).contains("5,1,100.50,100.50", "5,3d31,23,100");

            update(url, "INSERT INTO gaps SELECT 1, 1, 0, MIN(time_ns), 'POSTINGS' FROM trades");
            assertThat(books.run(export.formatted(1))).contains("has a gap");
            assertThat(books.run(export.formatted("1 --time-zone Mars"))).contains("--time-zone is 'Mars'");
        }
    }

    private List<String> rows(final String kind, final int day) throws IOException {
        return Files.readString(directory.resolve(kind + "-2026-03-0" + day + ".csv")).lines().skip(1).toList();
    }

    private static void update(final String url, final String sql) throws SQLException {
        try (Connection connection = HistoryDatabase.of(url).connect(); Statement run = connection.createStatement()) {
            run.execute(sql);
        }
    }
}
