package io.everbook.engine.reference;

import io.everbook.protocol.EndReason;
import io.everbook.protocol.TimeInForce;
import io.everbook.protocol.WithdrawalState;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What is due before a command is looked at (SEQ-1).
 */
final class ReferenceTimers {
    private static final int GRACE = 1;
    private static final int DEAD_MAN = 2;
    private static final int COUNTDOWN = 3;
    private static final int STATE = 4;
    private static final int INDICATIVE = 5;
    private static final int WITHDRAWAL = 6;
    private static final int CALENDAR = 7;

    private final ReferenceParts parts;
    private final ReferenceState state;

    ReferenceTimers(final ReferenceParts parts) {
        this.parts = parts;
        this.state = parts.state;
    }

    void work() {
        state.didDueWork = parts.endings.hasUntold();
        parts.endings.tell();
        expireOrders();
        for (Due next = next(); next != null && next.atNs <= state.timeNs; next = next()) {
            state.didDueWork = true;
            next.work.run();
        }
    }

    private void expireOrders() {
        final List<ReferenceOrder> expired = state.sessions.values().stream()
            .flatMap(session -> session.orders.stream())
            .filter(order -> order.timeInForce == TimeInForce.GTD && order.expireTimeNs < state.timeNs)
            .sorted(Comparator.comparingLong((ReferenceOrder order) -> order.expireTimeNs)
                .thenComparing(order -> order.id)).toList();
        expired.forEach(order -> {
            if (order.live) {
                state.didDueWork = true;
                parts.endings.expire(order, EndReason.GOOD_TILL_DATE);
            }
        });
    }

    private Due next() {
        final List<Due> due = new ArrayList<>();
        state.sessions.values().forEach(session -> {
            due.add(new Due(session.graceDueNs, GRACE, session.id, () -> parts.accounts.endGrace(session)));
            due.add(new Due(
                session.deadMansDueNs, DEAD_MAN, session.id, () -> parts.accounts.pullDeadMansSwitch(session)));
        });
        parts.quotes.countdowns.forEach((maker, dueNs) ->
            due.add(new Due(dueNs, COUNTDOWN, due.size(), () -> parts.quotes.endCountdown(maker))));
        state.instruments.values().forEach(i -> {
            due.add(new Due(i.scheduledAt, STATE, i.id, () -> parts.phases.arriveAsScheduled(i)));
            due.add(new Due(i.indicativeAt, INDICATIVE, i.id, () -> parts.phases.tellIndicativePrice(i)));
            due.add(new Due(parts.directory.dueNs(i), CALENDAR, i.id, () -> parts.directory.step(i)));
        });
        state.withdrawals.stream().filter(w -> w.state == WithdrawalState.HELD && w.expireTimeNs != 0)
            .forEach(w -> due.add(new Due(w.expireTimeNs, WITHDRAWAL, w.id, () -> parts.withdrawals.expire(w))));
        return due.stream().filter(item -> item.atNs != ReferenceInstrument.NEVER)
            .min(Comparator.comparingLong(Due::atNs).thenComparing(Due::kind).thenComparing(Due::id)).orElse(null);
    }

    /**
     * One thing to be done, and when.
     */
    private record Due(long atNs, int kind, long id, Runnable work) {
    }
}
