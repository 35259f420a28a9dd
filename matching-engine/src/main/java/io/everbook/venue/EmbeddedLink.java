package io.everbook.venue;

import io.everbook.api.Command;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.TradingSession;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.EngineAccess;
import io.everbook.engine.DefinitionPage;
import io.everbook.engine.ExtensionPages;
import io.everbook.protocol.Reason;

import java.util.ArrayList;
import java.util.List;

/** Links a venue to an embedded exchange, on the thread that may use the exchange. */
record EmbeddedLink(EmbeddedExchange exchange, int session) implements VenueLink {
    @Override
    public ExtensionFactory extension(final String name) {
        return new ExtensionPages(EngineAccess.engine(exchange)).factory(name);
    }

    @Override
    public List<byte[]> pages() {
        final List<byte[]> pages = new ArrayList<>();
        long cursor = 0;
        do {
            final DefinitionPage page = new DefinitionPage(EngineAccess.engine(exchange), cursor);
            pages.add(page.bytes());
            cursor = page.next();
        } while (cursor != 0);
        return pages;
    }

    @Override
    public List<Reason> send(final List<Command<?>> commands) {
        final List<Reason> outcomes = new ArrayList<>();
        try (TradingSession operator = exchange.logon(session, new EventListener() {
            @Override
            public void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
                outcomes.add(reason);
            }
        })) {
            for (final Command<?> command : commands) {
                final long result = operator.submit(command);
                if (result < 0) {
                    throw new EverbookException((result == TradingSession.NO_SPACE ? "the disk is nearly full"
                        : "session " + session + " was closed") + "; apply the file again to continue");
                }
            }
            exchange.commit();
        }
        int work = outcomes.contains(Reason.BUSY) ? 1 : 0;
        while (work > 0) {
            work = exchange.poll();
        }
        return outcomes;
    }
}
