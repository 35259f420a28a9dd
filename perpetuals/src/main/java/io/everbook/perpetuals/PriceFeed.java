package io.everbook.perpetuals;

import io.everbook.api.EverbookException;
import io.everbook.api.TradingSession;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends the newest prices of its sources at an interval, through a session with the role PRICES. It is used on that
 * session's thread, and does not block.
 *
 * <p>The feed holds at most one round of prices, so a failover leaves no backlog. It repeats a price until that is
 * stale, which replaces one that a failure has lost. The engine ignores a repeat (rule PRC-1), so two feeds with
 * different sessions can send the same sources. Rejections go to the session's listener.
 */
public final class PriceFeed {
    private final PriceSource[] sources = new PriceSource[PerpetualCommands.MAX_SOURCES];
    private final Deque<Batch> unsent = new ArrayDeque<>();
    private final TradingSession session;
    private final long intervalNs;
    private final long maxAgeNs;
    private final Consumer<? super EverbookException> onSourceFailure;
    private long roundNs = Long.MAX_VALUE;

    private record Batch(int source, List<PriceEntry> entries) {
    }

    /**
     * Creates a feed without sources.
     *
     * @param session the session, which the feed polls and the caller closes.
     * @param interval the time between two readings of the sources.
     * @param maxAge the age above which a price is dropped; usually that of the perpetuals' settings.
     * @param onSourceFailure is notified when a source throws. The other sources continue, and that one is retried.
     */
    public PriceFeed(
        final TradingSession session, final Duration interval, final Duration maxAge,
        final Consumer<? super EverbookException> onSourceFailure) {
        this.session = session;
        this.onSourceFailure = onSourceFailure;
        intervalNs = interval.toNanos();
        maxAgeNs = maxAge.toNanos();
        if (intervalNs <= 0 || intervalNs >= maxAgeNs) {
            throw new EverbookException("interval must be positive and below maxAge " + maxAge + ", but is "
                + interval);
        }
    }

    /**
     * Adds a source.
     *
     * @param number the number under which the engine counts it towards the quorum, from 0 to 7.
     * @param source the source.
     * @return this.
     */
    public PriceFeed source(final int number, final PriceSource source) {
        if (number < 0 || number >= sources.length || sources[number] != null) {
            throw new EverbookException(
                "a source needs an unused number from 0 to " + (sources.length - 1) + ", but has " + number);
        }
        sources[number] = source;
        return this;
    }

    /**
     * Polls the session, and sends the prices that are due.
     *
     * @param nowNs the current time, in nanoseconds since the Unix epoch.
     * @return the amount of work done, 0 when idle.
     * @throws EverbookException if the session is closed.
     */
    public int poll(final long nowNs) {
        int work = session.poll();
        if (unsent.isEmpty() && (nowNs < roundNs || nowNs - roundNs >= intervalNs)) {
            roundNs = nowNs;
            for (int number = 0; number < sources.length; number++) {
                read(number);
            }
        }
        while (!unsent.isEmpty() && trySend(unsent.element(), nowNs)) {
            unsent.remove();
            work++;
        }
        return work;
    }

    private void read(final int number) {
        try {
            final List<PriceEntry> all = sources[number] == null ? List.of() : List.copyOf(sources[number].latest());
            for (int from = 0; from < all.size(); from += PerpetualCommands.MAX_PRICE_ENTRIES) {
                final int to = Math.min(all.size(), from + PerpetualCommands.MAX_PRICE_ENTRIES);
                unsent.add(new Batch(number, all.subList(from, to)));
            }
        } catch (final RuntimeException ex) {
            onSourceFailure.accept(new EverbookException("price source " + number + " failed: " + ex, ex));
        }
    }

    private boolean trySend(final Batch batch, final long nowNs) {
        final PriceEntry[] fresh = batch.entries().stream().filter(entry -> entry.observedNs() >= nowNs - maxAgeNs)
            .toArray(PriceEntry[]::new);
        final long result = fresh.length == 0 ? 0 : session.submit(PerpetualCommands.setPrices(batch.source(), fresh));
        if (result == TradingSession.CLOSED) {
            throw new EverbookException("the price feed's session " + session.session() + " is closed; log on again");
        }
        return result >= 0;
    }
}
