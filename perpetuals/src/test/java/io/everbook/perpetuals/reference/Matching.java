package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Expect.equal;
import static io.everbook.perpetuals.reference.Expect.require;

import io.everbook.api.extension.Verdict;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.TimeInForce;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.TreeSet;

/** Runs a taker against the model's book, and compares each verdict and fill (MGN-7, LIQ-4, F4, F5). */
final class Matching {
    /** A trial may use a budget of 10,000 events, and no match costs more than 16 (WRK-3). */
    private static final int MATCHES_WITHIN_BUDGET = 10_000 / 16;

    private final Model model;
    private final Trades trades;
    private final MarketChanges changes;

    Matching(final Model model, final Trades trades, final MarketChanges changes) {
        this.model = model;
        this.trades = trades;
        this.changes = changes;
    }

    /** Parks, collects or runs an order that has been admitted. */
    void start(final Order order) {
        final Market market = order.position.market;
        if (order.isParked()) {
            return;
        }
        if (!market.isMatching()) {
            order.queueIn(market.book(order.sign));
            return;
        }
        final long reducible = -order.sign * order.position.size;
        if (order.isReduceOnly && reducible <= 0) {
            model.end("RED-1", order, EndReason.WOULD_NOT_REDUCE);
            return;
        }
        if (order.isReduceOnly && reducible < order.lots) {
            order.lots = reducible;
            equal("RED-1", market.quantity(reducible), model.take(Event.Amended.class).leavesQuantity());
        }
        final boolean isFok = order.timeInForce == TimeInForce.FOK;
        final long needed = isFok ? order.lots : order.minLots;
        order.minLots = 0;
        order.bound = bound(order);
        if (needed > 0 && new Event.Ended(order.id, EndReason.WORK_LIMIT).equals(model.peek())) {
            require(tryOut(order, true, needed).matches > MATCHES_WITHIN_BUDGET, "WRK-3", order);
            model.end("WRK-3", order, EndReason.WORK_LIMIT);
        } else if (needed > 0 && tryOut(order, true, needed).lots < needed) {
            model.end(tryOut(order, false, needed).lots < needed ? "too thin" : "MGN-7", order,
                isFok ? EndReason.FILL_OR_KILL : EndReason.MINIMUM_QUANTITY);
        } else {
            model.tally.add("run", needed > 0 ? "after a trial" : order.timeInForce);
            run(order);
        }
    }

    /** Returns a copy of the order with what would fill until it has the needed lots, with or without MGN-7. */
    static Order tryOut(final Order order, final boolean isChecked, final long needed) {
        final Market market = order.position.market;
        final TreeSet<Order> book = new TreeSet<>(Order.PRIORITY);
        market.book(-order.sign).forEach(maker -> book.add(maker.copy()));
        final Deque<Runnable> undo = new ArrayDeque<>();
        final Order taker = order.copy();
        Bands bands = market.bands;
        while (taker.lots > Math.max(0, order.lots - needed) && reaches(taker, bound(taker), book)) {
            taker.matches++;
            final Order maker = book.first();
            final long lots = Math.min(taker.lots, maker.available());
            final Verdict verdict = isChecked ? MarginRules.judge(taker, maker, lots) : Verdict.TRADE;
            if (verdict.cancelsMaker()) {
                book.remove(maker);
            } else if (verdict != Verdict.TRADE || market.trips(bands, maker.price)) {
                break;
            } else {
                for (final Order side : List.of(taker, maker)) {
                    undo.push(side.position.save());
                    final long fee = side.fill(side == maker, lots, maker.price);
                    final long draw = taker.position == maker.position
                        ? 0 : MarginRules.draw(side.position, side.sign * lots, maker.price, fee);
                    side.position.cross.wallet -= draw;
                    side.position.unit.wallet += draw;
                    side.position.settleFunding();
                    side.position.fill(side.sign * lots, maker.price, fee);
                }
                taker.metValue += market.value(maker.price, lots);
                bands = bands.withTrade(maker.price, market.nowMs);
                if (maker.available() == 0) {
                    maker.queueIn(book);
                }
            }
        }
        undo.forEach(Runnable::run);
        taker.lots = order.lots - taker.lots;
        return taker;
    }

    /** A liquidation order ends at its next match if it has lost its cause meanwhile (LIQ-3). */
    void resume(final Order taker) {
        final Market market = taker.position.market;
        if (taker.tag != 0 && !(market.allowsLiquidation() && taker.position.unit.isUnsafe()
            && !taker.position.unit.isLeftAlone())
            && market.isMatching() && reaches(taker, taker.bound, market.book(-taker.sign))) {
            model.tally.add("LIQ-3", "cause lost");
            model.end("verdict", taker, Verdict.REFUSED.reason());
        } else {
            run(taker);
        }
    }

    private void run(final Order taker) {
        final Market market = taker.position.market;
        final TreeSet<Order> book = market.book(-taker.sign);
        while (taker.lots > 0 && market.isMatching() && reaches(taker, taker.bound, book)) {
            if (model.peek() instanceof Event.Frozen) {
                market.interrupted = taker;
                return;
            }
            final Order maker = book.first();
            final long lots = Math.min(taker.lots, maker.available());
            final Verdict verdict = MarginRules.judge(taker, maker, lots);
            model.tally.add(taker.tag == 0 ? "MGN-7" : "LIQ-4", verdict);
            if (taker.tag == 0 && taker.position.unit.usableEquity() < taker.position.unit.equity()) {
                model.tally.add("PRC-7", verdict);
            }
            if (verdict != Verdict.TRADE) {
                model.end("verdict", verdict.cancelsMaker() ? maker : taker, verdict.reason());
                if (!verdict.cancelsMaker()) {
                    return;
                }
            } else if (market.trips(market.bands, maker.price)) {
                changes.expectBreaker(market);
            } else {
                trade(taker, maker, lots);
            }
        }
        if (taker.lots > 0) {
            leave(taker, book);
        }
    }

    private void leave(final Order taker, final TreeSet<Order> opposite) {
        final Market market = taker.position.market;
        final String path = taker.tag == 0 ? "remainder" : "LIQ-3";
        if (market.isMatching() && reaches(taker, taker.price, opposite)) {
            model.end(path, taker, EndReason.EXECUTION_BAND);
        } else if (taker.isMarket || taker.timeInForce != TimeInForce.GTC) {
            model.end(path, taker, !market.isMatching() ? EndReason.CIRCUIT_BREAKER
                : taker.isMarket ? EndReason.MARKET_REMAINDER : EndReason.IMMEDIATE_OR_CANCEL);
        } else {
            taker.queueIn(market.book(taker.sign));
        }
    }

    private void trade(final Order taker, final Order maker, final long lots) {
        final Market market = taker.position.market;
        final Unit unit = taker.position.unit;
        final boolean wasSolvent = unit.equity() >= 0;
        final boolean wasTakerUnsafe = unit.isUnsafe();
        final boolean wasMakerUnsafe = maker.position.unit.isUnsafe();
        final long toFund = taker.tag == 0 ? 0 : LiquidationRules.toFund(taker.position, lots, maker.price);
        final long id = trades.book(taker, maker, Liquidity.TAKER, maker.price, lots);
        if (taker.tag != 0) {
            model.payFund("LIQ-4", unit, market, toFund, id);
            model.expect("LIQ-4", new PerpetualEvent.LiquidationTraded(
                market.id, id, maker.price, market.quantity(taker.sign * lots), false));
            model.deadlines.renew(unit);
            require(!wasSolvent || unit.equity() >= 0, "F5", unit);
        }
        require(taker.tag != 0 || wasTakerUnsafe || !unit.isUnsafe(), "F4", unit);
        require(wasMakerUnsafe || !maker.position.unit.isUnsafe(), "F4", maker.position.unit);
        market.bands = market.bands.withTrade(maker.price, market.nowMs);
        if (maker.available() == 0 && maker.lots > 0) {
            maker.queueIn(market.book(maker.sign));
            model.tally.add("run", "refreshes an iceberg");
        }
    }

    /** A bound of 0 is none. */
    private static boolean reaches(final Order taker, final long bound, final TreeSet<Order> book) {
        return !book.isEmpty() && (bound == 0 || taker.sign * (bound - book.first().price) >= 0);
    }

    /** The band lies around the mark (PRC-5). */
    private static long bound(final Order order) {
        final Market market = order.position.market;
        final long edge = Bands.edge(market.mark, market.bands.execution(), order.sign);
        return market.bands.execution() > 0 && (order.isMarket || order.sign * (order.price - edge) > 0)
            ? edge : order.price;
    }
}
