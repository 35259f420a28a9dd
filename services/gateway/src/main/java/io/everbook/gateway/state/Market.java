package io.everbook.gateway.state;

import io.everbook.feed.FeedBook;
import io.everbook.feed.MarketDataBuilder;
import io.everbook.gateway.state.Candles.Candle;
import io.everbook.protocol.Side;

import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The public market data of one instrument: its displayed book, recent trades and candles. It is used only by the
 * gateway's thread.
 */
public final class Market {
    private static final int TRADES = 1_000;

    private final Deque<Trade> trades = new ArrayDeque<>();
    private final Candles candles = new Candles();
    /** The first id of each run of off-book trades among the kept trades, by its last id. */
    private final NavigableMap<Long, Long> offBookRuns = new TreeMap<>();
    private final int instrument;
    private final MarketDataBuilder books;
    private long offBookTrades;
    private long changedAt;
    private long seeds;

    /** The displayed quantity and the number of orders at one price. Both are 0 if a level was removed. */
    public record Level(long price, long quantity, int orders) {
    }

    /** One trade. */
    public record Trade(long id, long timeNs, long price, long quantity, boolean isBuyerMaker) {
    }

    /** The book is not saved, because the engine has it. The runs are null in an older checkpoint. */
    record State(
        int instrument, long changedAt, List<Trade> trades, List<List<Candle>> candles, Map<Long, Long> offBookRuns,
        long offBookTrades) {
    }

    Market(final int instrument, final MarketDataBuilder books) {
        this.instrument = instrument;
        this.books = books;
    }

    /** {@return the instrument id} */
    public int instrument() {
        return instrument;
    }

    /** {@return a view of the levels, the best first, which is valid until the next record} */
    public List<Level> side(final Side side) {
        final FeedBook book = books.book(instrument);
        return new AbstractList<>() {
            @Override
            public Level get(final int level) {
                return new Level(book.price(side, level), book.quantity(side, level), book.orders(side, level));
            }

            @Override
            public int size() {
                return book.levels(side);
            }
        };
    }

    /** {@return the sequence of the record that last changed the book} */
    public long changedAt() {
        return changedAt;
    }

    /** {@return a view of the last 1,000 trades, oldest first} */
    public Deque<Trade> trades() {
        return trades;
    }

    /** {@return the highest trade id up to the given one that is not known to be that of an off-book trade} */
    public long publicIdUpTo(final long id) {
        final Map.Entry<Long, Long> run = offBookRuns.ceilingEntry(id);
        return run == null ? id : Math.min(id, run.getValue() - 1);
    }

    /** {@return the number of off-book trades read, which use trade ids but are in no list or candle} */
    public long offBookTrades() {
        return offBookTrades;
    }

    /** {@return the candles of all trades that the gateway has read, which are valid until the next record} */
    public Candles candles() {
        return candles.flush();
    }

    /**
     * Fills in what the gateway has not read from stored minute candles and trades, both oldest first. They must not
     * be ahead of the gateway. Trades that it has read are not counted again, so the call can be repeated. Returns
     * false if the stored candles were too far behind to complete a minute; newer ones will.
     */
    public boolean seed(final Symbol symbol, final List<Candle> minutes, final List<Trade> latest) {
        final List<Candle> current = minutes.stream().map(stored -> updated(stored, symbol))
            .filter(Objects::nonNull).toList();
        candles().complete(current);
        seeds++;
        if (!latest.isEmpty() && (trades.isEmpty() || trades.getLast().id() < latest.get(latest.size() - 1).id())) {
            trades.clear();
            trades.addAll(latest.subList(Math.max(0, latest.size() - TRADES), latest.size()));
        }
        return current.size() == minutes.size();
    }

    /** {@return the number of calls of {@link #seed}, for invalidating caches} */
    public long seeds() {
        return seeds;
    }

    /** Adds the later trades of its minute to a stored candle. Returns null if they are no longer kept. */
    private Candle updated(final Candle stored, final Symbol symbol) {
        final Candle own = candles().minuteFrom(stored.openMs());
        if (own == null || own.openMs() != stored.openMs() || own.lastId() <= stored.lastId()) {
            return stored;
        }
        if (own.trades() > own.lastId() - stored.firstId()) {
            return own;
        }
        Candle sum = stored;
        for (final Trade trade : trades) {
            if (publicIdUpTo(trade.id() - 1) == sum.lastId() && trade.id() <= own.lastId()) {
                sum = sum.and(Candle.of(trade, symbol), sum.openMs());
            }
        }
        return sum.lastId() == own.lastId() ? sum : null;
    }

    State save() {
        return new State(
            instrument, changedAt, List.copyOf(trades), candles().save(), new TreeMap<>(offBookRuns), offBookTrades);
    }

    void restore(final State state) {
        changedAt = state.changedAt();
        trades.addAll(state.trades());
        candles.restore(state.candles());
        offBookRuns.putAll(Objects.requireNonNullElse(state.offBookRuns(), Map.of()));
        offBookTrades = state.offBookTrades();
    }

    void onBookChanged() {
        changedAt = books.sequence();
    }

    void add(final Trade trade, final Symbol symbol) {
        if (trades.size() == TRADES) {
            final Trade evicted = trades.removeFirst();
            if (!offBookRuns.isEmpty()) {
                offBookRuns.headMap(evicted.id()).clear();
            }
        }
        trades.addLast(trade);
        candles.add(trade, symbol);
    }

    void addOffBook(final long id) {
        offBookRuns.put(id, Objects.requireNonNullElse(offBookRuns.remove(id - 1), id));
        offBookTrades++;
    }
}
