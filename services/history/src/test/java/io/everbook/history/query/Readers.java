package io.everbook.history.query;

import io.everbook.gateway.history.HistoryReader;
import io.everbook.history.HistoryDatabase;

/** Opens readers for the tests of other packages. */
public final class Readers {
    private Readers() {
    }

    /** Returns a reader with the database's credentials. */
    public static HistoryReader of(final HistoryDatabase database) {
        return new JdbcReader(database);
    }
}
