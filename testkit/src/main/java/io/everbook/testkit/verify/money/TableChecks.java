package io.everbook.testkit.verify.money;

import io.everbook.testkit.process.HistoryProcess;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Compares one snapshot of the history database with a journal, while the writer continues. Not thread-safe. */
final class TableChecks implements AutoCloseable {
    private final Connection database;
    private final MoneyChecks checks;
    private final long sequence;

    /** Takes ownership of the connection. */
    TableChecks(final Connection database, final MoneyChecks checks) throws SQLException {
        this.database = database;
        this.checks = checks;
        database.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        database.setAutoCommit(false);
        sequence = number("SELECT sequence FROM history_position");
    }

    /** The position of the snapshot. */
    long sequence() {
        return sequence;
    }

    /** Compares the tables with the journal's rows up to the position. */
    void compare(final JournalRows journal, final int losses) throws SQLException {
        final Map<String, Long> counts = new LinkedHashMap<>();
        for (final HistoryTable table : HistoryTable.values()) {
            counts.put(table.toString(), compare(table, table.toString(), journal));
        }
        expect("the number of wrong balances in postings", 0, number("SELECT COUNT(*) FROM (SELECT balance_units,"
            + " SUM(amount_units) OVER (PARTITION BY account, asset ORDER BY sequence, ordinal) AS total"
            + " FROM postings WHERE book = 'ACCOUNT') p WHERE balance_units IS DISTINCT FROM total"));
        expect("the number of gaps", 0, number("SELECT COUNT(*) FROM gaps"));
        expect("the number of losses", losses, number("SELECT COUNT(*) FROM losses"));
        checks.figures().put("rows", counts);
        count("comparisons", 1);
    }

    /** Compares a loss's void rows with the old journal, of which the database had at least the stored sequence. */
    Map<String, Long> compareVoid(final int loss, final Path oldJournal, final long kept, final long stored)
        throws SQLException {
        final String where = " WHERE loss = " + loss;
        final long last = Math.max(stored, number("SELECT last_sequence FROM losses" + where));
        final JournalRows lost = new JournalRows(oldJournal, kept, last);
        final Map<String, Long> counts = new LinkedHashMap<>(Map.of("records", last - kept));
        expect("the first sequence of loss " + loss, kept + 1, number("SELECT first_sequence FROM losses" + where));
        for (final HistoryTable table : EnumSet.complementOf(EnumSet.of(HistoryTable.CANDLES))) {
            counts.put(table.toString(), compare(table, "void_" + table + where, lost));
        }
        counts.put("ordersRestored", number("SELECT COUNT(*) FROM void_orders v JOIN orders o USING (order_id)" + where
            + " AND o.updated_ns < v.updated_ns"));
        checks.checkExercised(loss, counts);
        return counts;
    }

    /**
     * Hides each table behind a temporary one that also has the archived rows, and returns how many rows only the
     * archive has. A row that retention keeps in the database counts once.
     */
    Map<String, Long> addArchive(final HistoryArchive archive) throws SQLException {
        final Map<String, Long> counts = new LinkedHashMap<>();
        for (final HistoryTable table : EnumSet.complementOf(EnumSet.of(HistoryTable.CANDLES))) {
            final long retained = number("SELECT COUNT(*) FROM " + table);
            try (PreparedStatement create = database.prepareStatement("""
                CREATE TEMPORARY TABLE %1$s AS
                WITH archived AS (SELECT * FROM json_populate_recordset(NULL::public.%1$s, ?::json))
                TABLE archived UNION ALL (TABLE public.%1$s EXCEPT ALL TABLE archived)""".formatted(table))) {
                create.setString(1, archive.rows(table).toString());
                create.execute();
            }
            counts.put(table.toString(), number("SELECT COUNT(*) FROM " + table) - retained);
        }
        return counts;
    }

    /** Proves that the comparison can fail, on damaged copies of the tables. */
    void detectDamage(final JournalRows journal) throws SQLException {
        try (Statement statement = database.createStatement()) {
            for (final HistoryTable table : HistoryTable.values()) {
                final String copy = "damaged_" + table;
                for (final String damage : table.damages(copy)) {
                    statement.execute("CREATE TEMPORARY TABLE " + copy + " AS TABLE " + table + "; " + damage);
                    if (table.differences(database, copy, journal).isEmpty()) {
                        checks.fail("the comparison did not detect " + damage);
                    } else {
                        count("damagesDetected", 1);
                    }
                    statement.execute("DROP TABLE " + copy);
                }
            }
        }
    }

    private long compare(final HistoryTable table, final String source, final JournalRows journal) throws SQLException {
        final List<String> differences = table.differences(database, source, journal);
        count("rowsDifferent", differences.size());
        if (!differences.isEmpty()) {
            checks.fail(differences.size() + " rows differ at sequence " + sequence + ". First: " + differences.get(0)
                + ". Last: " + differences.get(differences.size() - 1));
        }
        return journal.of(table).size();
    }

    private void count(final String figure, final int more) {
        checks.figures().merge(figure, more, (before, unused) -> (int) before + more);
    }

    private void expect(final String what, final long expected, final long found) {
        if (found != expected) {
            checks.fail("at sequence " + sequence + ", " + what + " is " + found + "; expected " + expected);
        }
    }

    private long number(final String query) {
        return HistoryProcess.number(database, query);
    }

    @Override
    public void close() throws SQLException {
        database.close();
    }
}
