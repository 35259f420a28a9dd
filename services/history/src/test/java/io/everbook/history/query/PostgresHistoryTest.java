package io.everbook.history.query;

import io.everbook.history.HistoryDatabase;
import io.everbook.testing.Postgres;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the same queries against a real PostgreSQL. */
@Tag(Suite.SLOW)
class PostgresHistoryTest extends GatewayHistoryTest {
    private static Postgres postgres;

    @BeforeAll
    static void startServer() {
        postgres = Postgres.start();
    }

    @AfterAll
    static void stopServer() {
        CloseHelper.close(postgres);
    }

    @Override
    String newDatabase() {
        return postgres.newDatabase();
    }

    @Test
    void shouldReplaceAConnectionThatTheServerHasClosed() throws SQLException {
        useDatabase();
        assertThat(own(ANN, "myTrades?symbol=BTCUSDT")).isEqualTo("200 []");
        try (Connection connection = HistoryDatabase.of(url).connect(); Statement sql = connection.createStatement()) {
            sql.execute("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity"
                + " WHERE application_name = 'everbook' AND pid <> pg_backend_pid()");
        }

        assertThat(own(ANN, "myTrades?symbol=BTCUSDT")).isEqualTo("200 []");
    }
}
