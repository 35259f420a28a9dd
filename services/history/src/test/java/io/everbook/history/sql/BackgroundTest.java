package io.everbook.history.sql;

import org.junit.jupiter.api.Test;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class BackgroundTest {
    @Test
    void shouldLetTheOwnerContinueButReadOnlyAfterTheWorkAndKeepItsFailure() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            final Sql sql = new Sql(connection);
            final CompletableFuture<Void> allowed = new CompletableFuture<>();
            sql.start(() -> {
                allowed.join();
                sql.transaction(() -> sql.execute("CREATE TABLE numbers AS SELECT 7"));
            });

            assertThat(sql.isBusy()).isTrue();
            allowed.complete(null);
            assertThat(sql.list(row -> row.getInt(1), "SELECT * FROM numbers")).containsExactly(7);
            sql.start(() -> sql.execute("DROP TABLE absent"));
            assertThatThrownBy(() -> sql.update("DELETE FROM numbers")).hasMessageContaining("absent");
            assertThatThrownBy(sql::isBusy).isInstanceOf(DatabaseException.class);
            sql.stop();
        }
    }
}
