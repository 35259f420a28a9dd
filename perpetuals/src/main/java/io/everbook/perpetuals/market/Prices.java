package io.everbook.perpetuals.market;

import io.everbook.api.extension.BookCursor;
import io.everbook.api.extension.CommandView;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.math.Int128;
import io.everbook.perpetuals.state.Field;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.Timer;
import io.everbook.perpetuals.wire.CommandType;
import io.everbook.perpetuals.wire.Setting;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

import static io.everbook.perpetuals.math.Exact.MILLION;

/** Computes the index, the mark and the premium (PRC-1 to PRC-6, FND-2). */
public final class Prices {
    private static final int MARK_GIVEN = 1;
    private static final int MARK_BASIS = 2;
    private static final int PREMIUM_IMPACT = 0;
    private static final int MAX_IMPACT_ORDERS = 4_096;

    private final Exact exact = new Exact();
    private final Int128 basis = new Int128();
    private final Int128 change = new Int128();
    private final Store store;
    private final Sources sources;
    private final SpeedLimit speedLimit;
    private final MarketClock clock;

    /** Creates the rules over a store. */
    public Prices(final Store store) {
        this.store = store;
        sources = new Sources(store);
        speedLimit = new SpeedLimit(store);
        clock = new MarketClock(store);
    }

    /** Decides SetPrices. */
    public Reason set(final CommandView command) {
        final long source = command.value(0);
        final long count = command.value(1);
        if (source < 0 || source >= CommandType.SOURCES || count < 1 || count > CommandType.PRICE_ENTRIES) {
            return Reason.INVALID_FIELD;
        }
        for (int entry = 0; entry < count; entry++) {
            final int at = CommandType.priceEntryIndex(entry);
            final long instrument = command.value(at);
            final Market market = instrument == (int) instrument ? store.markets().find((int) instrument) : null;
            final long observedMs = Math.floorDiv(command.value(at + 3), Timer.NANOS_PER_MS);
            if (market != null && !market.hasEnded()
                && sources.accept(market, (int) source, command.value(at + 1), command.value(at + 2), observedMs)) {
                update(market);
            }
        }
        return Reason.NONE;
    }

    /** Sets the index from the stored observations, if there is a quorum. */
    public void update(final Market market) {
        final long untilMs = sources.quorumUntilMs(market);
        if (untilMs < store.nowMs() || market.hasEnded()) {
            return;
        }
        clock.beforeChange(market);
        final long index = inRange(market, sources.medianIndex(market));
        if (speedLimit.admits(market, index)) {
            store.ranges().record(market, index);
            market.set(Field.PRICED_UNTIL_MS, untilMs);
            market.set(Field.WATCHES_GAP, true);
            store.heldMarks().release(market);
            reprice(market, index);
        } else {
            market.set(Field.PRICED_UNTIL_MS, Math.min(market.get(Field.PRICED_UNTIL_MS), store.nowMs() - 1));
            store.heldMarks().hold(market, inRange(market, index + market.mark() - market.get(Field.INDEX)));
        }
        clock.afterChange(market);
    }

    private void reprice(final Market market, final long index) {
        final boolean usesImpact = market.get(Setting.PREMIUM_MODE) == PREMIUM_IMPACT;
        final boolean readsBook = usesImpact || market.get(Setting.MARK_MODE) == MARK_BASIS;
        final long bid = readsBook ? impactPrice(market, Side.BUY) : 0;
        final long offer = readsBook ? impactPrice(market, Side.SELL) : 0;
        final long mark = inRange(market, switch ((int) market.get(Setting.MARK_MODE)) {
            case MARK_GIVEN -> givenMark(market, index);
            case MARK_BASIS -> index + smoothBasis(market, index, bid, offer);
            default -> index;
        });
        final long impactPremium = Math.max(0, bid - index) - (offer == 0 ? 0 : Math.max(0, index - offer));
        if (mark != market.mark() || market.is(Field.AWAITS_SWEEP) && !market.is(Field.PAUSED)) {
            market.requestSweep();
        }
        market.set(Field.PREMIUM, usesImpact ? impactPremium : mark - index);
        market.set(Field.INDEX, index);
        market.set(Field.MARK, mark);
        market.set(Field.INDEX_MS, store.nowMs());
        market.recordUse(0, Math.max(index, mark));
        store.host().setPrices(market.id(), mark, index);
    }

    private long givenMark(final Market market, final long index) {
        return market.hasSafeguards()
            ? index + Exact.clamp(sources.medianMark(market, market.get(Setting.QUORUM), index) - index,
                exact.floor(index, market.get(Setting.MAX_BASIS), MILLION))
            : sources.medianMark(market, 1, index);
    }

    /** Moves B towards the book's distance from the index, and returns the mark's distance. */
    private long smoothBasis(final Market market, final long index, final long bid, final long offer) {
        final long bound = exact.floor(index, market.get(Setting.MAX_BASIS), MILLION);
        final boolean hasSample = bid != 0 && offer != 0 && market.isMatching();
        final long sample = hasSample ? Exact.clamp((bid + offer) / 2 - index, bound) : 0;
        final long basisTimeMs = market.get(Setting.BASIS_TIME_MS);
        final long elapsedMs = market.is(Field.INDEX) ? store.nowMs() - market.get(Field.INDEX_MS) : 0;
        market.get(Field.BASIS, basis);
        change.set(sample).multiply(MILLION).subtract(basis).multiply(Math.min(elapsedMs, basisTimeMs));
        market.set(Field.BASIS, basis.add(change.divide(basisTimeMs)));
        return Exact.clamp(basis.divide(MILLION).toLong(), bound);
    }

    /** Returns the impact price of a side of the book, or 0 if it is too thin. */
    private static long impactPrice(final Market market, final Side side) {
        final long target = market.get(Setting.IMPACT_VALUE);
        final BookCursor orders = market.listing().displayed(side);
        long value = 0;
        long lots = 0;
        for (int i = 0; i < MAX_IMPACT_ORDERS && orders.next(); i++) {
            final long needed = Exact.ceilDiv(target - value, market.value(orders.price(), 1));
            final long taken = Math.min(needed, market.lots(orders.quantity()));
            value += market.value(orders.price(), taken);
            lots += taken;
            if (value >= target) {
                return side == Side.BUY ? value / market.value(1, lots) : Exact.ceilDiv(value, market.value(1, lots));
            }
        }
        return 0;
    }

    private static long inRange(final Market market, final long price) {
        return Math.max(1, Math.min(price, market.listing().maxPrice()));
    }
}
