package io.everbook.gateway.fix;

import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.Side;

import java.util.List;

/** One instrument of a MarketDataRequest. It encodes that instrument's snapshots and increments. */
final class BookSubscription {
    static final char TRADE = '2';

    /** Encoding takes the gateway's thread, so a book with more levels is refreshed less often. */
    private static final int LEVELS_PER_TICK = 10_000;
    private static final List<Side> SIDES = List.of(Side.BUY, Side.SELL);

    private final Terms terms;
    private final ExchangeView exchange;
    private final Market market;
    private boolean awaitsSnapshot = true;
    private long snapshotSequence;
    private int ticksToSkip;

    /** What was requested. The types are MDEntryType values, and depth 0 is the whole book. */
    record Terms(String id, String types, int depth, boolean isIncremental) {
    }

    BookSubscription(final Terms terms, final ExchangeView exchange, final Symbol symbol) {
        this.terms = terms;
        this.exchange = exchange;
        market = exchange.market(symbol);
    }

    static char entryType(final Side side) {
        return side == Side.BUY ? '0' : '1';
    }

    String id() {
        return terms.id();
    }

    int instrument() {
        return market.instrument();
    }

    boolean includes(final char entryType) {
        return terms.types().indexOf(entryType) >= 0;
    }

    /** A snapshot that has not been taken yet will contain the change. */
    boolean needsIncrement(final Side side) {
        return terms.isIncremental() && !awaitsSnapshot && includes(entryType(side));
    }

    /** Called once per tick. */
    boolean isRefreshDue() {
        return !terms.isIncremental() && !awaitsSnapshot && (includes('0') || includes('1'))
            && snapshotSequence != market.changedAt() && ticksToSkip-- <= 0;
    }

    void awaitSnapshot() {
        awaitsSnapshot = true;
    }

    int levels() {
        return levels(Side.BUY) + levels(Side.SELL);
    }

    private int levels(final Side side) {
        final int all = includes(entryType(side)) ? market.side(side).size() : 0;
        return terms.depth() == 0 ? all : Math.min(all, terms.depth());
    }

    /** Encodes the book as it is now. Increments continue from here. */
    String takeSnapshot() {
        final Symbol symbol = exchange.symbols().of(instrument());
        final Body body =
            new Body().add(Tags.MD_REQ_ID, id()).add(Tags.SYMBOL, symbol.name()).add(Tags.NO_MD_ENTRIES, levels());
        for (final Side side : SIDES) {
            market.side(side).stream().limit(levels(side)).forEach(level ->
                addLevel(body.add(Tags.MD_ENTRY_TYPE, entryType(side)), symbol, level));
        }
        awaitsSnapshot = false;
        snapshotSequence = market.changedAt();
        ticksToSkip = (levels() - 1) / LEVELS_PER_TICK;
        return body.toString();
    }

    void addChange(final Body body, final Side side, final Market.Level level, final boolean isNew) {
        final Symbol symbol = exchange.symbols().of(instrument());
        body.add(Tags.MD_UPDATE_ACTION, level.orders() == 0 ? '2' : isNew ? '0' : '1')
            .add(Tags.MD_ENTRY_TYPE, entryType(side)).add(Tags.SYMBOL, symbol.name());
        addLevel(body, symbol, level);
    }

    void addTrade(final Body body, final Market.Trade trade) {
        final Symbol symbol = exchange.symbols().of(instrument());
        body.add(Tags.MD_UPDATE_ACTION, '0').add(Tags.MD_ENTRY_TYPE, TRADE).add(Tags.MD_ENTRY_ID, trade.id())
            .add(Tags.SYMBOL, symbol.name()).add(Tags.MD_ENTRY_PX, symbol.price(), trade.price())
            .add(Tags.MD_ENTRY_SIZE, symbol.quantity(), trade.quantity());
    }

    private static void addLevel(final Body body, final Symbol symbol, final Market.Level level) {
        body.add(Tags.MD_ENTRY_PX, symbol.price(), level.price());
        if (level.orders() > 0) {
            body.add(Tags.MD_ENTRY_SIZE, symbol.quantity(), level.quantity())
                .add(Tags.NUMBER_OF_ORDERS, level.orders());
        }
    }
}
