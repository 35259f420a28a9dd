package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Expect.equal;
import static io.everbook.perpetuals.reference.Expect.require;

import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PositionCause;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.TimeInForce;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;

/**
 * Follows the visit of an unsafe unit, and predicts each step (LIQ-3, ADL-1 to ADL-4, F5, F6). If a visit continues in
 * a later record, the events say which position is next, because no event shows where it had stopped.
 */
final class Liquidations {
    private final Model model;
    private final Matching matching;
    private final Trades trades;
    private final Set<Position> tried = new HashSet<>();
    private Unit unit;
    private Position closing;
    private long price;
    private boolean isDeleveraging;
    private boolean isInterrupted;

    Liquidations(final Model model, final Matching matching, final Trades trades) {
        this.model = model;
        this.matching = matching;
        this.trades = trades;
    }

    void onStarted(final PerpetualEvent.LiquidationStarted event) {
        finish();
        unit = model.position(event.account(), event.instrument()).unit;
        requireLiable(unit);
        final Market largest = unit.largestFirst().get(0).market;
        equal("LIQ-3", new PerpetualEvent.LiquidationStarted(
            unit.account, largest.id, unit.equity(), unit.maintenance(), largest.mark), event);
        model.deadlines.renew(unit);
        if (unit.holds(market -> !market.allowsLiquidation())) {
            model.tally.add("LIQ-3", "another position waits");
        }
    }

    void onCancelled(final Order order) {
        requireLiable(order.position.unit);
        require(order.position.unit == unit || order.position.unit.isFlat(), "LIQ-3 cancel without a visit", order);
        model.end("LIQ-3", order, EndReason.LIQUIDATION);
    }

    void onOrder(final Event.Accepted event) {
        final Position position = model.position(event.account(), event.instrument());
        equal("LIQ-3 unit", unit, position.unit);
        requireLiable(unit);
        if (!isInterrupted) {
            equal("LIQ-3 position", isDeleveraging ? null : nextOnBook(), position);
            equal("LIQ-3 orders left", 0, unit.sum(any -> any.orders.size()));
        }
        final long lots = LiquidationRules.lots(position);
        model.tally.add("LIQ-3", lots < Math.abs(position.size) ? "slice" : tried.isEmpty() ? "first" : "further");
        require(tried.add(position), "LIQ-3 a position was tried twice", position);
        matching.start(request(position, LiquidationRules.limit(position), lots, Perpetuals.TAG_LIQUIDATION));
    }

    /** The fund pays outside a trade. A cross debt can name an instrument that has been isolated since. */
    void onPayment(final PerpetualEvent.InsuranceSettled event) {
        final Position position = model.position(event.account(), event.instrument());
        final Unit debtor = position.unit.wallet == event.wallet() + event.toFund() ? position.unit : position.cross;
        require(debtor.equity() < 0 && position.market.fundCapacity() > 0, "LIQ-5 payment", event);
        if (debtor.isFlat()) {
            finish();
            cover("ADL-4", debtor, position.market, -debtor.equity());
        } else if (position.market.hasSafeguards) {
            equal("ADL-1 unit", unit, debtor);
            if (!isDeleveraging) {
                beginDeleveraging();
            }
            if (!isInterrupted && isRankingExact()) {
                nextCounterparty();
            } else {
                close(position);
            }
            require(model.peek() != event, "ADL-1 a payment without cause", event);
        } else {
            equal("ADL-1 unit", unit, debtor);
            require(isInterrupted || !isDeleveraging, "ADL-1 a second payment", event);
            beginDeleveraging();
        }
    }

    void onDeleveraging() {
        final Iterator<Object> ahead = model.events.iterator();
        final Event.Accepted buy = (Event.Accepted) ahead.next();
        final Event.Accepted sell = (Event.Accepted) ahead.next();
        require(unit != null && !unit.isLeftAlone(), "F6", unit);
        if (!isDeleveraging) {
            beginDeleveraging();
        }
        final Position own = model.position(unit.account, buy.instrument());
        final Position other = own.market.positions.get(buy.account() + sell.account() - unit.account);
        if (!isInterrupted && isRankingExact()) {
            equal("ADL-2", nextCounterparty(), other);
            model.tally.add("ADL-2", LiquidationRules.counterparties(own).size() > 1 ? "ranked" : "alone");
        } else if (own != closing || buy.price() != price) {
            close(own);
        }
        require(other.unit.equity() > 0, "ADL-2 equity", other.unit);
        final long lots = Math.min(Math.abs(own.size), LiquidationRules.capacity(other, price));
        model.tally.add("ADL-3", lots < Math.min(Math.abs(own.size), Math.abs(other.size)) ? "limited by equity"
            : price == own.market.mark ? "at the mark" : "at a loss");
        deleverage(own, other, lots);
    }

    void onFinalSettlement() {
        interrupt();
        final Iterator<Object> ahead = model.events.iterator();
        final Event.Accepted buy = (Event.Accepted) ahead.next();
        final Position buyer = model.position(buy.account(), buy.instrument());
        final Position seller = model.position(((Event.Accepted) ahead.next()).account(), buy.instrument());
        require(buyer.market.isSettling, "FIN-1", buy);
        require(!sharesDeficit(buyer) && !sharesDeficit(seller), "FIN-1 a deficit was not isolated", buy);
        book(buyer, seller, buyer.market.mark, Math.min(-buyer.size, seller.size), Perpetuals.TAG_FINAL_SETTLEMENT);
    }

    /** FIN-1: a position takes its part of the deficit into a unit of its own. */
    void onIsolated(final Position position) {
        interrupt();
        require(position.market.isSettling && sharesDeficit(position), "FIN-1 isolated without cause", position.unit);
        final long deficit = LiquidationRules.deficit(position);
        position.mode(MarginMode.ISOLATED);
        position.unit.wallet = -deficit - position.unit.equity();
        position.cross.wallet -= position.unit.wallet;
        model.expect("FIN-1", new PerpetualEvent.MarginSettingsChanged(
            position.unit.account, position.market.id, position.leverage, MarginMode.ISOLATED));
        model.expect("FIN-1", position.changed(PositionCause.MARGIN, 0, 0, 0, 0, 0));
        model.deadlines.renew(position.cross);
        model.tally.add("FIN-1", "deficit isolated");
    }

    private static boolean sharesDeficit(final Position position) {
        return position.market.hasSafeguards && position.unit.holds(market -> market != position.market)
            && LiquidationRules.deficit(position) > 0;
    }

    /** The second until the next visit counts from the end of this one, which may be in this record. */
    void beginRecord() {
        if (unit != null) {
            model.deadlines.renew(unit);
        }
    }

    /** Other work follows. The visit may go on later, and takes turns with a final settlement even within a record. */
    void interrupt() {
        if (model.isCrowded() || !model.isIdle
            || model.markets.stream().anyMatch(market -> market.isSettling && !market.isSettled)) {
            isInterrupted = unit != null;
        } else {
            finish();
        }
    }

    /** Checks that the visit has left nothing undone. */
    void finish() {
        if (unit != null && !isInterrupted && !unit.isLeftAlone() && !unit.isFlat()) {
            require(isDeleveraging || !unit.isUnsafe() || nextOnBook() == null, "LIQ-3 a position was not tried", unit);
            if (!isDeleveraging && unit.equity() < 0) {
                beginDeleveraging();
            }
            if (isDeleveraging && isRankingExact()) {
                equal("ADL-3 a counterparty was left", null, nextCounterparty());
                model.tally.add("ADL-3", "no counterparty");
            }
        }
        unit = null;
        closing = null;
        isDeleveraging = false;
        isInterrupted = false;
        tried.clear();
    }

    /** A large ranking keeps older scores, and a stop that funds an isolated wallet does not change a score. */
    private boolean isRankingExact() {
        return model.accounts <= 256 && !model.hasAddedMargin;
    }

    private static void requireLiable(final Unit liable) {
        require(liable.isUnsafe() && !liable.isLeftAlone(), "F6", liable);
    }

    private Position nextOnBook() {
        return unit.largestFirst().stream().filter(any -> !tried.contains(any) && LiquidationRules.limit(any) > 0)
            .findFirst().orElse(null);
    }

    private void beginDeleveraging() {
        requireLiable(unit);
        require(unit.equity() < 0 && (isInterrupted || nextOnBook() == null), "LIQ-3 deleveraged too early", unit);
        isDeleveraging = true;
        tried.clear();
        final Market largest = unit.largestFirst().get(0).market;
        if (!largest.hasSafeguards) {
            cover("ADL-1", unit, largest, -unit.equity());
        }
    }

    /** From logic version 8, the fund pays for each position when its turn comes. */
    private void close(final Position position) {
        final long deficit = LiquidationRules.deficit(position);
        final long paid = position.market.hasSafeguards ? cover("ADL-1", unit, position.market, deficit) : 0;
        closing = position;
        price = LiquidationRules.bankruptcyPrice(position, deficit - paid);
        if ((deficit - paid) / position.market.value(1, Math.abs(position.size))
            > LiquidationRules.maxDistance(position)) {
            model.tally.add("ADL-1", "distance limited");
        }
    }

    private long cover(final String rule, final Unit debtor, final Market market, final long deficit) {
        final long amount = Math.min(deficit, market.fundCapacity());
        if (amount < Math.min(deficit, market.asset.fund)) {
            model.tally.add(rule, market.history.bound() < market.fundLimit() ? "index bound" : "fundLimit reached");
        }
        model.payFund(rule, debtor, market, -amount, 0);
        return amount;
    }

    /** Moves on to the next position when nobody can take more of the current one. */
    private Position nextCounterparty() {
        while (true) {
            if (closing != null && closing.size != 0) {
                for (final Position other : LiquidationRules.counterparties(closing)) {
                    if (LiquidationRules.capacity(other, price) > 0) {
                        return other;
                    }
                }
            }
            closing = unit.largestFirst().stream().filter(any -> !tried.contains(any)).findFirst().orElse(null);
            if (closing == null) {
                return null;
            }
            tried.add(closing);
            close(closing);
        }
    }

    private void deleverage(final Position own, final Position other, final long lots) {
        final int instrument = own.market.id;
        final long quantity = own.market.quantity(lots);
        final boolean buys = own.size < 0;
        final Position buyer = buys ? own : other;
        final Position seller = buys ? other : own;
        final long id = book(buyer, seller, price, lots, Perpetuals.TAG_DELEVERAGING);
        model.expect("ADL-3",
            new PerpetualEvent.Deleveraged(buyer.unit.account, instrument, id, price, quantity, buys));
        model.expect("ADL-3",
            new PerpetualEvent.Deleveraged(seller.unit.account, instrument, id, price, -quantity, !buys));
        model.expect("ADL-3",
            new PerpetualEvent.LiquidationTraded(instrument, id, price, buys ? quantity : -quantity, true));
        model.payFund("ADL-4", unit, own.market, unit.isFlat() ? Math.max(0, unit.wallet) : 0, id);
        require(other.unit.equity() >= 0, "F5", other.unit);
    }

    private long book(final Position buyer, final Position seller, final long at, final long lots, final int tag) {
        return trades.book(request(buyer, at, lots, tag), request(seller, at, lots, tag), Liquidity.OFF_BOOK, at, lots);
    }

    private Order request(final Position position, final long limit, final long lots, final int tag) {
        final Order order = new Order(position, -Long.signum(position.size), limit, lots);
        final Event.Accepted event = model.take(Event.Accepted.class);
        order.id = event.orderId();
        order.tag = tag;
        order.timeInForce = TimeInForce.IOC;
        equal("forced order", new Event.Accepted(order.id, position.unit.account, position.market.id, order.side(),
            OrderType.LIMIT, TimeInForce.IOC, limit, position.market.quantity(lots), false, tag), event);
        model.add(order);
        return order;
    }
}
