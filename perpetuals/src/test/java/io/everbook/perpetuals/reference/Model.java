package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Expect.equal;
import static io.everbook.perpetuals.reference.Expect.require;

import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.PositionCause;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The state of the model, and the events of the current record that it has not explained yet. */
final class Model {
    /** What a protective market order outlasts (TPS-6). */
    private static final Set<EndReason> OBSTACLES = EnumSet.of(
        EndReason.MARKET_REMAINDER, EndReason.EXECUTION_BAND, EndReason.CIRCUIT_BREAKER, EndReason.NO_REFERENCE,
        EndReason.INSUFFICIENT_BALANCE, EndReason.POSITION_LIMIT, EndReason.EXTENSION);

    final List<Asset> assets = List.of(new Asset(EngineFixture.USD), new Asset(2));
    /** By instrument id, from 1. */
    final List<Market> markets = new ArrayList<>();
    final Map<Long, Order> orders = new HashMap<>();
    final Deque<Object> events = new ArrayDeque<>();
    final Deadlines deadlines = new Deadlines();
    final Tally tally;
    final int accounts;
    /** Whether the engine has no due work left after the current record. */
    boolean isIdle;
    boolean hasAddedMargin;

    Model(final int accounts, final Tally tally) {
        this.accounts = accounts;
        this.tally = tally;
    }

    Market market(final int instrument) {
        return markets.get(instrument - 1);
    }

    Position position(final int account, final int instrument) {
        return market(instrument).positions.get(account);
    }

    /** Whether there are enough positions to use up a record's budget. */
    boolean isCrowded() {
        return accounts > 16;
    }

    /** Returns the next event, after ending the legs that the engine has cancelled with their lists. */
    Object peek() {
        while (events.peek() instanceof Event.Ended ended && ended.reason() == EndReason.CONTINGENCY) {
            remove(orders.get(ended.orderId()));
            events.remove();
        }
        return events.peek();
    }

    <T> T take(final Class<T> type) {
        require(type.isInstance(peek()), "unexpected event", peek());
        return type.cast(events.remove());
    }

    void expect(final String rule, final Object event) {
        equal(rule, event, peek());
        events.remove();
    }

    /** Compares the response to the command, and returns whether it was accepted. */
    boolean respond(final String path, final Reason reason) {
        expect(path, reason == Reason.NONE ? new Event.Done() : new Event.Rejected(reason));
        tally.add(path, reason);
        return reason == Reason.NONE;
    }

    /** Takes a rejection for one of some reasons that are not the model's concern. */
    boolean isRejected(final Set<Reason> reasons) {
        return peek() instanceof Event.Rejected rejected && reasons.contains(rejected.reason())
            && !respond("other checks", rejected.reason());
    }

    void add(final Order order) {
        orders.put(order.id, order);
        order.position.orders.add(order);
    }

    void remove(final Order order) {
        orders.remove(order.id);
        order.position.orders.remove(order);
        order.position.market.book(order.sign).remove(order);
    }

    /** TPS-6. */
    void parkAgain(final Order order) {
        require(order.protects != null, "TPS-6 another order was parked again", order);
        order.trigger = order.protects;
        order.protects = null;
        order.waits = true;
        tally.add("TPS-6", order.isMarket ? "market" : "limit");
    }

    void end(final String rule, final Order order, final EndReason reason) {
        if (order.protects != null
            && (order.isMarket ? OBSTACLES.contains(reason) : reason == EndReason.NO_REFERENCE)) {
            equal(rule, order.id, take(Event.Amended.class).orderId());
            parkAgain(order);
            return;
        }
        expect(rule, new Event.Ended(order.id, reason));
        tally.add(rule, reason);
        order.position.orderMargin.isDue = true;
        remove(order);
    }

    /** Moves money from the cross unit to an isolated one. */
    void moveMargin(final Position position, final long amount) {
        if (amount != 0) {
            hasAddedMargin |= amount > 0;
            position.orderMargin.amount = Math.max(0, position.orderMargin.amount + Math.min(0, amount));
            position.cross.wallet -= amount;
            position.unit.wallet += amount;
            expect("MGN-5 margin", position.changed(PositionCause.MARGIN, 0, 0, 0, 0, 0));
            deadlines.forgetIfSafe(position.cross);
        }
    }

    void settleFunding(final Position position, final String occasion) {
        final Market market = position.market;
        final long owed = position.settleFunding();
        position.gain(-owed);
        if (owed != 0) {
            expect("FND-4", new PerpetualEvent.FundingSettled(position.unit.account, market.id, -owed,
                market.quantity(position.size), position.unit.wallet, market.funding.lastRate, market.mark));
            tally.add("FND-4", occasion);
        }
    }

    void payFund(final String rule, final Unit unit, final Market market, final long amount, final long tradeId) {
        if (amount != 0) {
            unit.wallet -= amount;
            market.addToFund(amount);
            market.asset.hadDeficit = true;
            expect(rule, new PerpetualEvent.InsuranceSettled(unit.account, market.id, amount, unit.wallet, tradeId));
            tally.add(rule, amount > 0 ? "fund receives" : "fund pays");
        }
    }
}
