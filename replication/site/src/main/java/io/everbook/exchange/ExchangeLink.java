package io.everbook.exchange;

import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.api.EverbookException;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.engine.DefinitionPage;
import io.everbook.engine.ExtensionPages;
import io.everbook.engine.Genesis;
import io.everbook.protocol.Reason;
import io.everbook.venue.VenueLink;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Links a venue to an {@link Exchange}. */
record ExchangeLink(Exchange exchange, Backend backend) implements VenueLink {
    /** Leaves most of the queue to the application's other commands. */
    private static final int IN_FLIGHT = Backend.MAX_WAITING / 16;

    private record Page(byte[] bytes, long next) {
    }

    @Override
    public List<byte[]> pages() {
        final List<byte[]> pages = new ArrayList<>();
        long cursor = 0;
        do {
            final Page page = read(cursor);
            pages.add(page.bytes());
            cursor = page.next();
        } while (cursor != 0);
        return pages;
    }

    private Page read(final long cursor) {
        return await(backend.read(engine -> {
            final DefinitionPage page = new DefinitionPage(engine, cursor);
            return new Page(page.bytes(), page.next());
        }));
    }

    @Override
    public ExtensionFactory extension(final String name) {
        return await(backend.read(engine -> Optional.ofNullable(new ExtensionPages(engine).factory(name))))
            .orElse(null);
    }

    @Override
    public int session() {
        return Genesis.OPERATOR_SESSION;
    }

    @Override
    public List<Reason> send(final List<Command<?>> commands) {
        final List<Reason> reasons = new ArrayList<>();
        for (int from = 0; from < commands.size(); from += IN_FLIGHT) {
            final List<CompletableFuture<CommandOutcome>> sent = commands.stream().skip(from).limit(IN_FLIGHT)
                .map(command -> exchange.submit(session(), command)).toList();
            sent.forEach(outcome -> reasons.add(await(outcome).reason()));
        }
        return reasons;
    }

    private static <T> T await(final CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (final CompletionException ex) {
            throw ex.getCause() instanceof EverbookException cause ? cause : ex;
        }
    }
}
