package io.everbook.engine.reference;

import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SelfTradePrevention;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import static io.everbook.engine.reference.ReferenceChecks.first;
import static io.everbook.engine.reference.ReferenceChecks.when;
import static io.everbook.engine.reference.ReferenceInstrument.NEVER;

/**
 * Accounts, what governs sessions, and the switches that end orders (COD-1, DMS-1, KIL-1, THR-1).
 */
final class ReferenceAccounts {
    private static final int MOST_THROTTLED = 4_096;
    private static final int MOST_NAMES = 16_384;
    private static final int TIMED_OUT = 3;
    private static final long COLD_START_GRACE_NS = 60_000_000_000L;

    private final ReferenceState state;
    private final ReferenceOrderCloser endings;

    ReferenceAccounts(final ReferenceParts parts) {
        this.state = parts.state;
        this.endings = parts.endings;
    }

    Outcome define(final CommandBytes c) {
        final ReferenceAccount account = new ReferenceAccount(c.i32(48), c.i32(52), c.i32(56));
        final Reason reason = first(
            () -> when(account.id <= 0 || account.tradeGroup < 0, Reason.INVALID_FIELD),
            () -> when(!state.participants.contains(account.participant), Reason.UNKNOWN_PARTICIPANT),
            () -> when(state.accounts.containsKey(account.id), Reason.ALREADY_DEFINED),
            () -> when(state.accounts.size() == state.inForce.of(ReferenceLimits.ACCOUNTS), Reason.TOO_MANY));
        if (reason != Reason.NONE) {
            return Outcome.rejected(reason);
        }
        state.accounts.put(account.id, account);
        state.hasHadAccounts = true;
        state.answer("AccountDefined").with("account", account.id).with("participant", account.participant)
            .with("tradeGroup", account.tradeGroup);
        return Outcome.accepted(0);
    }

    Outcome change(final ReferenceSession sender, final CommandBytes c) {
        final ReferenceAccount account = state.accounts.get(c.i32(48));
        final int enabled = c.u8(52);
        if (enabled > 1) {
            return Outcome.rejected(Reason.INVALID_FIELD);
        }
        account.enabled = enabled == 1;
        account.offByExchange = !account.enabled
            && (account.offByExchange || isExchange(sender));
        final ReferenceOrderCloser.Bulk bulk = endOrdersIfDisabled(account);
        state.answer("AccountChanged").with("account", account.id).with("cancelled", bulk.told())
            .with("remaining", bulk.untold()).with("enabled", enabled);
        return Outcome.accepted(0);
    }

    /** The engine's own kill switch (AST-3). */
    void disable(final int id) {
        final ReferenceAccount account = state.accounts.get(id);
        account.enabled = false;
        account.offByExchange = true;
        endOrdersIfDisabled(account);
    }

    private ReferenceOrderCloser.Bulk endOrdersIfDisabled(final ReferenceAccount account) {
        final List<ReferenceOrder> orders = account.enabled ? List.of() : state.sessions.values().stream()
            .flatMap(session -> session.orders.stream()).filter(order -> order.account == account.id).toList();
        final ReferenceOrderCloser.Bulk bulk = endings.cancelAll(orders, EndReason.KILL_SWITCH);
        endings.tell();
        return bulk;
    }

    Outcome changeSession(final ReferenceSession sender, final CommandBytes c) {
        final ReferenceSession session = state.sessions.get(c.i32(48));
        final ReferenceAccount account = state.accounts.get(c.i32(52));
        final long graceNs = c.i64(56);
        final long windowNs = c.i64(64);
        final int limit = c.i32(72);
        final Reason reason = first(
            () -> when(c.i32(52) != 0 && (account == null || account.participant != session.participant),
                Reason.UNKNOWN_ACCOUNT),
            () -> when(graceNs < 0 || limit < 0 || limit > MOST_THROTTLED || windowNs < (limit > 0 ? 1 : 0),
                Reason.INVALID_FIELD));
        if (reason != Reason.NONE) {
            return Outcome.rejected(reason);
        }
        session.account = c.i32(52);
        session.graceNs = graceNs;
        throttle(session, isExchange(sender), limit, windowNs);
        session.selfTradePrevention = SelfTradePrevention.get((short) c.u8(76));
        session.disconnectPolicy = DisconnectPolicy.get((short) c.u8(77));
        final ReferenceThrottle holds = session.throttle == null ? session.exchangesThrottle : session.throttle;
        state.answer("SessionChanged").with("graceNs", graceNs)
            .with("throttleWindowNs", holds == null ? windowNs : holds.windowNs())
            .with("throttleLimit", holds == null ? 0 : holds.limit())
            .with("targetSession", session.id).with("account", session.account)
            .with("selfTradePrevention", session.selfTradePrevention)
            .with("disconnectPolicy", session.disconnectPolicy);
        return Outcome.accepted(0);
    }

    private boolean isExchange(final ReferenceSession sender) {
        return state.logicVersion >= 2 && sender.hasAny(ReferenceSession.SYSTEM);
    }

    /** The exchange's takes the place of whatever there is. */
    private static void throttle(
        final ReferenceSession session, final boolean byExchange, final int limit, final long windowNs) {
        if (byExchange) {
            session.exchangesThrottle = ReferenceThrottle.next(
                session.exchangesThrottle == null ? session.throttle : session.exchangesThrottle, limit, windowNs);
            session.throttle = null;
        } else {
            session.throttle = ReferenceThrottle.next(session.throttle, limit, windowNs);
        }
    }

    /** Counts a new order, unless as many as may be have been counted within a window. */
    static boolean isThrottled(final ReferenceSession session, final long timeNs) {
        final List<ReferenceThrottle> throttles =
            Stream.of(session.throttle, session.exchangesThrottle).filter(Objects::nonNull).toList();
        if (throttles.stream().anyMatch(throttle -> throttle.isFull(timeNs))) {
            return true;
        }
        throttles.forEach(throttle -> throttle.counted().add(timeNs));
        return false;
    }

    Outcome setDeadMansSwitch(final ReferenceSession session, final CommandBytes c) {
        final long timeoutNs = c.i64(48);
        if (timeoutNs < 0) {
            return Outcome.rejected(Reason.INVALID_FIELD);
        }
        setSwitch(session, timeoutNs == 0 ? 0 : Sums.plus(state.timeNs, timeoutNs));
        state.answer("DeadMansSwitchSet").with("dueNs", timeoutNs == 0 ? 0 : session.deadMansDueNs);
        return Outcome.accepted(0);
    }

    private static void setSwitch(final ReferenceSession session, final long dueNs) {
        session.deadMansDueNs = dueNs == 0 ? NEVER : dueNs;
        session.deadMansSetting = dueNs;
        session.lease = 0;
    }

    void gatewayRemark(final CommandBytes c) {
        final long lease = c.i64(48);
        final ReferenceSession target = state.sessions.get(c.i32(72));
        final boolean matches = lease > 0 && target != null && c.i64(56) != 0 && c.i64(56) == target.deadMansSetting;
        if (matches && c.i64(64) > 0 && target.lease == 0) {
            target.lease = lease;
            target.leaseTimeoutNs = c.i64(64);
            renew(lease);
        } else if (matches && c.i64(64) == 0 && target.lease == lease) {
            setSwitch(target, target.deadMansDueNs);
        } else if (c.i32(72) == 0) {
            renew(lease);
        }
    }

    private void renew(final long lease) {
        state.sessions.values().stream().filter(session -> lease != 0 && session.lease == lease)
            .forEach(session -> session.deadMansDueNs = Sums.plus(state.timeNs, session.leaseTimeoutNs));
    }

    Outcome setClientIdWindow(final ReferenceSession session, final CommandBytes c) {
        if (c.i32(48) < 0 || c.i32(48) > MOST_NAMES) {
            return Outcome.rejected(Reason.INVALID_FIELD);
        }
        session.keepNames(c.i32(48));
        state.answer("CommandAccepted").with("commandTemplate", c.template());
        return Outcome.accepted(0);
    }

    void pullDeadMansSwitch(final ReferenceSession session) {
        setSwitch(session, 0);
        endOrders(session, EndReason.DEAD_MANS_SWITCH);
    }

    private void endOrders(final ReferenceSession session, final EndReason reason) {
        endings.cancelAll(List.copyOf(session.orders), reason);
        endings.tell();
    }

    void connectionClosed(final long connection, final int reason) {
        state.connections.remove(connection);
        state.sessions.values().stream().filter(session -> connection != 0 && session.connection == connection)
            .forEach(session -> disconnected(session, reason == TIMED_OUT && !session.heardInTerm));
    }

    private void disconnected(final ReferenceSession session, final boolean byColdStart) {
        session.connection = 0;
        if (session.disconnectPolicy == DisconnectPolicy.CANCEL && !byColdStart) {
            endOrders(session, EndReason.DISCONNECTED);
        } else if (session.disconnectPolicy != DisconnectPolicy.KEEP) {
            session.graceDueNs = Sums.plus(state.timeNs,
                byColdStart ? Math.max(session.graceNs, COLD_START_GRACE_NS) : session.graceNs);
        }
    }

    void endGrace(final ReferenceSession session) {
        session.graceDueNs = NEVER;
        endOrders(session, EndReason.DISCONNECTED);
    }
}
