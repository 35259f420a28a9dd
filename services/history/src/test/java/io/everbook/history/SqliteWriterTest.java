package io.everbook.history;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;

import static org.assertj.core.api.Assertions.assertThat;

class SqliteWriterTest extends WriterContract {
    private int databases;

    @Override
    HistoryDatabase newDatabase() {
        return HistoryDatabase.sqlite(directory.resolve("history? #" + ++databases + ".db"));
    }

    @Test
    void shouldDocumentEveryTableAndColumn() throws IOException {
        write();

        assertThat(Files.readString(SCHEMA_PAGE)).contains(rows("SELECT '`' || c.name || '`' FROM sqlite_master t,"
            + " pragma_table_info(t.name) c WHERE t.name NOT LIKE '%events' AND t.name NOT LIKE 'appended%'"
            + " UNION SELECT '`' || tbl_name || '`' FROM sqlite_master"));
    }
}
