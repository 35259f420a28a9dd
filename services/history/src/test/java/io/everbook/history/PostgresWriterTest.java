package io.everbook.history;

import io.everbook.testing.Postgres;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag(Suite.SLOW)
class PostgresWriterTest extends WriterContract {
    private static Postgres postgres;

    @BeforeAll
    static void start() {
        assumeTrue(Postgres.isInstalled(), "PostgreSQL is not installed");
        postgres = Postgres.start();
    }

    @AfterAll
    static void stop() {
        CloseHelper.close(postgres);
    }

    @Override
    HistoryDatabase newDatabase() {
        return HistoryDatabase.of(postgres.newDatabase());
    }

    @Test
    void shouldCatchUpAfterTheDatabaseWasKilled() {
        final HistoryWriter writer = caughtUp(launch(config("writer")));
        trade(random, 200);
        postgres.kill();
        trade(random, 200);
        awaitWarning("is not available");
        postgres.restart();
        caughtUp(writer);

        assertThat(contents(database)).isEqualTo(fresh());
    }
}
