package io.everbook.history.query;

import io.everbook.gateway.history.HistoryReader;
import io.everbook.history.HistoryDatabase;

import java.util.function.Supplier;

/** Offers the history database to gateways, which find this class as a service. */
public final class JdbcProvider implements HistoryReader.Provider {
    /** Creates the service. */
    public JdbcProvider() {
    }

    @Override
    public Supplier<HistoryReader> readers(final String url, final String user, final String password) {
        final HistoryDatabase database = HistoryDatabase.of(url, user, password);
        return () -> new JdbcReader(database);
    }
}
