package io.everbook.history;

import io.everbook.gateway.history.HistoryReader;
import io.everbook.history.query.DayReport;
import io.everbook.history.query.Readers;
import io.everbook.testing.Postgres;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The writer and the readers behind PgBouncer, and with several hosts in the URL. */
@Tag(Suite.SYSTEM)
class PostgresDeploymentTest extends WriterFixture {
    /** PgBouncer itself restores the excluded settings for each client. */
    private static final String SESSION_STATE = """
        SELECT name FROM pg_settings WHERE source IN ('session', 'client')
            AND name NOT IN ('application_name', 'client_encoding', 'DateStyle', 'TimeZone')
        UNION ALL SELECT statement FROM pg_prepared_statements
        UNION ALL SELECT statement FROM pg_cursors WHERE name <> ''
        UNION ALL SELECT mode FROM pg_locks WHERE locktype = 'advisory'
        UNION ALL SELECT relname FROM pg_class WHERE relpersistence = 't'""";

    private static Postgres postgres;
    private static String pool;

    private final Random random = new Random(1);
    private String url;

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(Postgres.hasPool(), "PostgreSQL or PgBouncer is not installed");
        postgres = Postgres.start();
        pool = postgres.startPool();
    }

    @AfterAll
    static void stop() {
        CloseHelper.close(postgres);
    }

    @Override
    HistoryDatabase newDatabase() {
        url = postgres.newDatabase();
        return at(pool);
    }

    @Test
    void shouldLeaveNothingForThePoolsNextClient() throws IOException, SQLException {
        final HistoryWriter writer = launch(config("writer"));
        final List<HistoryReader> readers = List.of(Readers.of(database), Readers.of(database));
        for (int round = 0; round < 8; round++) {
            trade(random, 10);
            caughtUp(writer);
            readers.forEach(this::awaitLastRecord);
        }
        final List<Object[]> exported = new ArrayList<>();
        try (Connection connection = database.connect()) {
            new DayReport(connection, LocalDate.ofEpochDay(19_999), ZoneOffset.UTC).trades(exported::add);
            connection.rollback();
        }

        assertThat(rows(SESSION_STATE)).isEmpty();
        assertThat(exported).isNotEmpty();
        assertThat(warnings).isEmpty();
        CloseHelper.closeAll(readers);
        writer.close();
        promote(exchange.sequence() - 5, 1);
        write();
        assertThat(rows(SESSION_STATE)).isEmpty();
        assertThat(contents(database)).isEqualTo(fresh());
    }

    @Test
    void shouldExcludeAnotherWriterThatSharesTheServerConnection() {
        final HistoryWriter first = caughtUp(launch(config("first")));
        final long written = first.status().rows();
        final HistoryWriter second = caughtUp(launch(config("second")));
        trade(random, 50);

        caughtUp(second);
        assertThat(first.awaitSequence(exchange.sequence(), TIMEOUT)).isFalse();
        assertThat(first.status().problem()).contains("another one has taken over");
        assertThat(first.status().rows()).isEqualTo(written);
        assertThat(contents(database)).isEqualTo(fresh());
    }

    @Test
    void shouldWriteAgainWhatAPromotedReplicaHasLost() throws IOException {
        database = at(postgres.address());
        write();
        try (Postgres replica = postgres.startStalledReplica()) {
            database = at(replica.address() + "," + postgres.address());
            try (HistoryWriter writer = launch(config("writer")); HistoryReader reader = Readers.of(database)) {
                trade(random, 100);
                caughtUp(writer);
                awaitLastRecord(reader);
                try {
                    postgres.kill();
                    awaitWarning("is not available");
                    replica.promote();

                    awaitLastRecord(reader);
                    trade(random, 20);
                    caughtUp(writer);
                    assertThat(contents(database)).isEqualTo(fresh());
                    assertThat(rows("SELECT * FROM losses")).isEmpty();
                } finally {
                    postgres.restart();
                    pool = postgres.startPool();
                }
            }
        }
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldPassOverAHostThatDoesNotRespond() throws IOException, SQLException {
        try (ServerSocket frozen = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            url += "&sslmode=disable";
            try (Connection connection = at("127.0.0.1:" + frozen.getLocalPort() + "," + pool).connect()) {
                assertThat(connection.isValid(0)).isTrue();
                assertThat(connection.getNetworkTimeout()).isZero();
            }
        }
    }

    @Test
    void shouldCompleteAStatementThatTakesLongerThanTheTimeout() {
        database = at(postgres.address());
        write();
        rows("CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql"
            + " AS 'BEGIN PERFORM pg_sleep(1.5); RETURN NULL; END'");
        rows("CREATE TRIGGER slow AFTER INSERT ON history_checksums EXECUTE FUNCTION slow()");
        trade(random, 1);

        caughtUp(launch(config("writer").database(HistoryDatabase.of(url + "&socketTimeout=1"))));

        assertThat(warnings).anyMatch(warning -> warning.endsWith("is not available: it has not responded for 1 s"));
        assertThat(contents(database)).isEqualTo(fresh());
    }

    private HistoryDatabase at(final String hosts) {
        return HistoryDatabase.of(url.replace(postgres.address(), hosts));
    }

    private void awaitLastRecord(final HistoryReader reader) {
        final long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        while (!reader.begin(exchange.sequence(), exchange.chain(), deadlineNs)) {
            reader.end();
            assertThat(System.nanoTime() - deadlineNs).as("past the deadline").isNegative();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        assertThat(reader.sequence()).isEqualTo(exchange.sequence());
        reader.end();
    }
}
