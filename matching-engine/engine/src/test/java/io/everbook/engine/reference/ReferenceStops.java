package io.everbook.engine.reference;

import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.StateReason;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * What trades set off once the aggressor has finished: stops that they elect, pending orders whose working order they
 * filled, and whatever those do in turn (STP-2, OTO-1).
 */
final class ReferenceStops {
    private static final int USUAL_CAP = 1_000;
    private static final int MOST_FAILURES = 100;

    private final ReferenceState state;
    private final ReferencePositions positions;
    private final ReferenceTies ties;
    private final ReferenceEvents events;
    private final ReferenceBooks books;
    private final ReferenceOrderCloser endings;
    private final ReferenceMatching matching;
    private final ReferencePhases phases;
    private final ReferenceMoney money;

    ReferenceStops(final ReferenceParts parts) {
        this.state = parts.state;
        this.positions = parts.positions;
        this.ties = parts.ties;
        this.events = parts.events;
        this.books = parts.books;
        this.endings = parts.endings;
        this.matching = parts.matching;
        this.phases = parts.phases;
        this.money = parts.money;
    }

    void afterRun(final ReferenceInstrument instrument, final List<ReferenceTrade> trades) {
        final List<Activation> queue = new ArrayList<>();
        trades.forEach(trade -> elect(instrument, trade, queue));
        workOff(instrument, queue, !trades.isEmpty());
    }

    /** The trades of an uncross elect no stops: those that its price fires were part of it. */
    void afterUncross(final ReferenceInstrument instrument, final List<ReferenceTrade> trades) {
        final List<Activation> queue = new ArrayList<>();
        if (!trades.isEmpty()) {
            elect(instrument, new ReferenceTrade(trades.get(0).price(), trades.get(0).previous(), List.of()), queue);
        }
        trades.forEach(trade -> releaseLegs(trade, queue));
        workOff(instrument, queue, !trades.isEmpty());
    }

    private void elect(
        final ReferenceInstrument instrument, final ReferenceTrade trade, final List<Activation> queue) {
        final List<ReferenceOrder> waiting = instrument.parked.stream().filter(order -> !order.pending && !order.sleeps
            && !order.waits
            && queue.stream().noneMatch(queued -> queued.order == order && queued.price != NULL)).toList();
        waiting.forEach(order -> order.extreme = Trigger.moved(order, trade.price()));
        waiting.stream().filter(order -> Trigger.elects(order, trade.price(), state.hasVenueRules()))
            .sorted(Comparator.comparing((ReferenceOrder order) -> Trigger.distance(order, trade))
                .thenComparing(order -> order.entryNumber))
            .forEach(order -> queue.add(new Activation(order, trade.price())));
        releaseLegs(trade, queue);
    }

    private static void releaseLegs(final ReferenceTrade trade, final List<Activation> queue) {
        trade.released().forEach(leg -> queue.add(new Activation(leg, NULL)));
    }

    private void workOff(final ReferenceInstrument instrument, final List<Activation> queue, final boolean hasTraded) {
        final int usualCap = state.logicVersion >= 8 ? Integer.MAX_VALUE : USUAL_CAP;
        final int cap = instrument.rules.maxElections() == 0 ? usualCap : instrument.rules.maxElections();
        boolean retries = hasTraded;
        int failures = 0;
        positions.trim(instrument);
        for (int done = 0; retries && failures < MOST_FAILURES && retry(instrument, queue) || hasNext(queue); done++) {
            if (done >= cap && instrument.matches() && !instrument.restsAt(state.timeNs)) {
                phases.openCall(instrument, StateReason.STOP_CASCADE);
                queue.removeIf(left -> left.price != NULL);
                if (!hasNext(queue)) {
                    break;
                }
            }
            final Activation next = queue.remove(0);
            final List<ReferenceTrade> trades = activate(next);
            trades.forEach(trade -> elect(instrument, trade, queue));
            positions.trim(instrument);
            retries |= !trades.isEmpty();
            failures += next.isRetry && next.order.live && next.order.waits ? 1 : 0;
        }
        ReferenceTies.wake(instrument);
    }

    /** Puts the oldest waiting stop that the last price triggers at the head of the queue (TPS-7). */
    private boolean retry(final ReferenceInstrument instrument, final List<Activation> queue) {
        for (final ReferenceOrder order : instrument.parked.stream()
            .filter(any -> any.waits && !any.sleeps && instrument.matches() && !instrument.opposite(any.side).isEmpty())
            .sorted(Comparator.comparingLong(any -> any.entryNumber)).toList()) {
            order.waits = false;
            if (state.meets("TPS-7", Trigger.elects(order, instrument.reference(), true))) {
                queue.add(0, new Activation(order, instrument.reference(), true));
                return true;
            }
        }
        return false;
    }

    /** Works off the head of the queue up to the next activation. Exits that are parked already only grow. */
    private boolean hasNext(final List<Activation> queue) {
        queue.removeIf(left -> !left.order.live);
        while (!queue.isEmpty() && queue.get(0).price == NULL && !queue.get(0).order.pending) {
            ties.resize(queue.remove(0).order);
        }
        return !queue.isEmpty();
    }

    private List<ReferenceTrade> activate(final Activation next) {
        final ReferenceOrder order = next.order;
        ties.resize(order);
        final boolean isCovered = limitAtProtection(order, next.price);
        events.triggered(order, next.price);
        if (order.pending) {
            return release(order);
        }
        endings.endPartner(order);
        ties.triggered(order);
        if (!isCovered && !isRefused(order)) {
            endings.cancel(order, EndReason.INSUFFICIENT_BALANCE);
            return List.of();
        }
        return goLive(order, next.price);
    }

    /** Gives a stop that is to rest its limit (STP-4); false where its account can't pay for that. */
    boolean limitAtProtection(final ReferenceOrder order, final long electedAt) {
        if (!order.has(ReferenceOrder.REST_AT_PROTECTION) || order.protection == NULL) {
            return true;
        }
        final long price = order.instrument.restingPrice(order.isBuy(), protectionPrice(order, electedAt));
        final boolean isCovered = money.isCoveredAt(order, price);
        order.price = price;
        events.restated(order, true);
        return isCovered;
    }

    /**
     * A pending leg goes live: a stop stays parked, as one that trades elect from now on. The market's state refuses
     * before money does, as for every order that is entered; what a call would have taken for it then doesn't count.
     */
    private List<ReferenceTrade> release(final ReferenceOrder order) {
        order.callPrice = NULL;
        final boolean isCovered = money.isCoveredOnceReleased(order);
        final boolean staysParked = Kinds.isParked(order.type);
        order.pending = false;
        if (!isCovered && (staysParked || !isRefused(order))) {
            endings.cancel(order, EndReason.INSUFFICIENT_BALANCE);
            return List.of();
        }
        return staysParked ? List.of() : goLive(order, NULL);
    }

    private List<ReferenceTrade> goLive(final ReferenceOrder order, final long electedAt) {
        order.instrument.parked.remove(order);
        order.electedLimit = protectionPrice(order, electedAt);
        if (isRefused(order)) {
            ties.refuse(order, EndReason.WRONG_STATE);
        } else if (!money.canGoLive(order)) {
            ties.refuse(order, EndReason.INSUFFICIENT_BALANCE);
        } else if (order.instrument.collects()) {
            books.join(order);
        } else {
            return matching.run(new ReferenceRun(order, order.electedLimit));
        }
        return List.of();
    }

    private boolean isRefused(final ReferenceOrder order) {
        return isRefusedByState(order) || ReferenceSettings.refusesActivation(state, order);
    }

    private static boolean isRefusedByState(final ReferenceOrder order) {
        final InstrumentState state = order.instrument.state;
        if (order.instrument.collects()) {
            return false;
        }
        final boolean mustNotTrade = state == InstrumentState.POST_ONLY || order.has(ReferenceOrder.POST_ONLY);
        return !order.instrument.matches() || order.isMarket() && state != InstrumentState.CONTINUOUS
            || mustNotTrade && ReferenceChecks.wouldTrade(order);
    }

    private static long protectionPrice(final ReferenceOrder order, final long electedAt) {
        return ReferenceReach.protectionPrice(
            order, Kinds.TRAILING.contains(order.type) ? electedAt : order.stopPrice);
    }

    /**
     * An order that is to go live, and the price of the trade that elected it; null for a pending leg.
     */
    private record Activation(ReferenceOrder order, long price, boolean isRetry) {
        Activation(final ReferenceOrder order, final long price) {
            this(order, price, false);
        }
    }
}
