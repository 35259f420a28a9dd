package io.everbook.history;

import io.everbook.history.sql.RowBuffer;
import io.everbook.history.sql.Sql;
import io.everbook.testing.Postgres;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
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
    void shouldKeepPrivilegesAndRefuseToLeaveAMaterializedViewBehind() throws IOException, SQLException {
        trade(random, 50);
        downgrade();
        rows("CREATE ROLE auditor; GRANT SELECT ON trades TO auditor; GRANT SELECT (order_id) ON orders TO auditor;"
            + " CREATE MATERIALIZED VIEW volume AS SELECT SUM(quantity) FROM trades");

        assertThatThrownBy(this::write).hasMessageContaining("the materialized view volume");
        rows("DROP MATERIALIZED VIEW volume");
        write();

        assertThat(rows("SELECT has_table_privilege('auditor', 'trades', 'SELECT'), has_table_privilege('auditor',"
            + " 'orders', 'SELECT'), has_column_privilege('auditor', 'orders', 'order_id', 'SELECT')"))
            .containsExactly("1 0 1");
    }

    @Test
    void shouldNameAPublicationThatTheMigrationWouldBreakAndThenWriteUnderIt() throws IOException, SQLException {
        trade(random, 50);
        downgrade();
        rows("CREATE PUBLICATION everything FOR ALL TABLES");

        assertThatThrownBy(this::write).hasMessageContaining("the publication everything");
        assertThat(rows("SELECT MAX(version) FROM history_schema")).containsExactly("2");

        rows("DROP PUBLICATION everything");
        write();
        rows("CREATE PUBLICATION everything FOR ALL TABLES");
        trade(random, 50);
        write();
        assertThat(contents(database)).isEqualTo(fresh());
    }

    @Test
    void shouldNameAViewOfAnotherOwnerAndCarryItOverOnceItIsHandedOver() throws IOException, SQLException {
        trade(random, 50);
        downgrade();
        final HistoryDatabase asSuperuser = database;
        final String name = rows("SELECT current_database()").get(0);
        rows("CREATE ROLE writer LOGIN PASSWORD 'test'; ALTER DATABASE " + name + " OWNER TO writer");
        rows(database, rows("SELECT 'ALTER TABLE ' || table_name || ' OWNER TO writer' FROM information_schema.tables"
            + " WHERE table_schema = 'public'"));
        rows("CREATE VIEW counted AS SELECT COUNT(*) FROM executions");
        database =
            HistoryDatabase.of("jdbc:postgresql://" + postgres.address() + "/" + name + "?user=writer&password=test");

        assertThatThrownBy(this::write).hasMessageContaining("ALTER VIEW counted OWNER TO writer");

        rows(asSuperuser, List.of("ALTER VIEW counted OWNER TO writer"));
        trade(random, 50);
        write();
        assertThat(rows("SELECT * FROM counted")).isEqualTo(rows("SELECT COUNT(*) FROM executions"));
    }

    @Test
    void shouldFillANewDatabaseThatIsPublished() {
        rows("CREATE PUBLICATION everything FOR ALL TABLES");
        trade(random, 50);
        write();

        assertThat(contents(database)).isEqualTo(fresh());
    }

    @Test
    void shouldRefuseANewDatabaseThatCannotStoreAllText() {
        rows("CREATE DATABASE latin ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0");
        database = HistoryDatabase.of(postgres.url().replace("/postgres?", "/latin?"));

        assertThatThrownBy(this::write).hasMessageContainingAll("the encoding LATIN1", "createdb --encoding UTF8");
        assertThat(rows("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")).isEmpty();
    }

    @Test
    void shouldCopyDecimalsOfAnyLengthAndScale() throws SQLException {
        final List<String> expected = new ArrayList<>();
        try (Connection connection = database.connect()) {
            rows("CREATE TABLE amounts (amount NUMERIC)");
            final RowBuffer buffer = new Sql(connection).buffer("amounts", "amount");
            for (int i = 0; i < 5_000; i++) {
                final BigInteger units = new BigInteger(random.nextInt(140), random);
                final BigDecimal amount = new BigDecimal(i % 2 == 0 ? units : units.negate(), random.nextInt(37));
                expected.add(amount.toPlainString());
                buffer.decimal(amount).endRow();
            }
            buffer.decimal(-123, -3).endRow();
            expected.add("-123000");
            buffer.take().run();
        }
        assertThat(rows("SELECT amount FROM amounts")).hasSameElementsAs(expected);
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
