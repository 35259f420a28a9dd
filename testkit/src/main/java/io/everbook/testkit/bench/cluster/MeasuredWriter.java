package io.everbook.testkit.bench.cluster;

import io.everbook.api.EverbookException;
import io.everbook.history.sql.Schema;
import io.everbook.history.sql.Sql;
import io.everbook.testing.Postgres;
import io.everbook.testkit.process.HistoryProcess;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Waiting;
import org.agrona.CloseHelper;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** A history writer with a PostgreSQL server of its own, all of whose CPU time it causes. Not thread-safe. */
final class MeasuredWriter implements AutoCloseable {
    private static final String SIZE = "SELECT pg_database_size(current_database())";
    private static final String DIGEST =
        "SELECT concat_ws(' ', '%1$s', COUNT(*), SUM(hashtextextended(ROW(%2$s)::text, 0))) FROM %1$s";
    private static final String VERSION = "SELECT MAX(version) FROM history_schema";

    private final Postgres postgres = Postgres.start();
    private final Map<String, Long> pids = new TreeMap<>(Map.of("postgres", postgres.pid()));
    private final HistoryProcess process;
    private final Connection database;
    private final Sql sql;
    private final long emptyBytes;

    /** Starts the server. The function configures the writer for a JDBC URL. */
    MeasuredWriter(final Function<String, HistoryProcess> writer) throws SQLException {
        process = writer.apply(postgres.url());
        database = process.connect();
        sql = new Sql(database);
        emptyBytes = number(SIZE);
    }

    /** Starts the writer with further settings, in place of one that is running. */
    void start(final JavaCommand build, final String... lines) {
        kill();
        pids.put("writer", process.start(build, lines));
    }

    Map<String, Long> pids() {
        return pids;
    }

    /** Returns the growth of the database. */
    long bytes() {
        return number(SIZE) - emptyBytes;
    }

    /** Starts the writer, and returns when it has stored a journal. */
    ReaderRate store(final JavaCommand build, final long records) {
        start(build);
        return ReaderRate.measure(this::sequence, records, pids);
    }

    CpuMeter meter() {
        return CpuMeter.withChildren(pids);
    }

    long sequence() {
        return process.sequence(database);
    }

    long number(final String query) {
        return HistoryProcess.number(database, query);
    }

    /** Returns the growth of the database per record, and describes that of each table and index. */
    double bytesPerRecord(final long records, final Consumer<String> progress) {
        sql.forEach(row -> progress.accept("%8.1f bytes per record in %s".formatted(
            row.getDouble(2) / records, row.getString(1))), "SELECT COALESCE(pg_partition_root(oid), oid::regclass),"
            + " SUM(pg_table_size(oid)) FROM pg_class WHERE relnamespace = 'public'::regnamespace"
            + " AND pg_table_size(oid) > 65536 GROUP BY 1 ORDER BY 2 DESC");
        return (double) bytes() / records;
    }

    /** Returns a query for each documented table: its name, its count of rows, and a hash that ignores their order. */
    List<String> digestQueries() {
        return sql.list(row -> DIGEST.formatted(row.getString(1), row.getString(2)),
            "SELECT table_name, string_agg(quote_ident(column_name), ', ') FROM information_schema.columns"
                + " WHERE table_schema = 'public' AND table_name !~ '^(history|mutable|appended|open)_|_events'"
                + " GROUP BY 1 ORDER BY 1");
    }

    List<String> digests(final List<String> queries) {
        return queries.stream().map(query -> sql.one(row -> row.getString(1), query)).toList();
    }

    boolean hasOlderSchema() {
        return number(VERSION) < Schema.VERSION;
    }

    /**
     * Lets this build migrate the database. The first attempt is killed while it waits for the last of the tables
     * that it replaces. Returns when the second has stored a new record.
     */
    void migrateWithKill() {
        final long before = number("SELECT sequence FROM history_position");
        sql.transaction(() -> {
            sql.execute("LOCK TABLE postings IN ACCESS SHARE MODE");
            process.start(ReaderRate.java());
            Waiting.until(
                () -> number("SELECT COUNT(*) FROM pg_locks WHERE NOT granted AND relation = 'postings'::regclass") > 0,
                ReaderRate.STALL_MS, () -> "the migration to reach the table postings");
            kill();
        });
        if (!hasOlderSchema()) {
            throw new EverbookException("the killed migration has changed the schema's version");
        }
        process.start(ReaderRate.java());
        ReaderRate.await(this::sequence, before + 1);
        kill();
    }

    void kill() {
        process.kill();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(process, database, postgres);
    }
}
