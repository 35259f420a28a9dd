package io.everbook.feed;

import io.everbook.orders.OrderChange;
import io.everbook.orders.OrderTracker;
import io.everbook.protocol.ExecType;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.SessionDefinedDecoder;
import io.everbook.protocol.Side;
import org.agrona.collections.Int2IntHashMap;

import static io.everbook.feed.KnownOrders.ACCOUNT;
import static io.everbook.feed.KnownOrders.EXECUTED;
import static io.everbook.feed.KnownOrders.LEAVES;
import static io.everbook.feed.KnownOrders.NONE;
import static io.everbook.feed.KnownOrders.NO_QUANTITY;
import static io.everbook.feed.KnownOrders.SIDE;
import static io.everbook.feed.KnownOrders.SINCE;

/**
 * Tracks session owners and order states for drop copy, from events and, for earlier history, from a snapshot. It is
 * not thread-safe.
 */
final class OwnerDirectory extends OrderTracker {
    /** The value for a session that no record has defined so far. */
    static final int UNKNOWN = 0;

    /** The session that owns the orders of extensions. */
    static final int OPERATOR_SESSION = 1;

    private final Int2IntHashMap participants = new Int2IntHashMap(UNKNOWN);
    private final KnownOrders orders = new KnownOrders();

    int participant(final int session) {
        return participants.get(session);
    }

    int account(final long orderId) {
        final int row = orders.find(orderId);
        return row == NONE ? KnownOrders.NO_ACCOUNT : (int) orders.get(row, ACCOUNT);
    }

    /** Returns the participant for which an extension requested an order, or 0. */
    int holder(final long orderId) {
        final int row = orders.find(orderId);
        return row == NONE ? 0 : (int) orders.get(row, KnownOrders.HOLDER);
    }

    void holder(final long orderId, final int participant) {
        orders.set(orders.find(orderId), KnownOrders.HOLDER, participant);
    }

    Side side(final long orderId) {
        final int row = orders.find(orderId);
        return row == NONE ? Side.NULL_VAL : side((int) orders.get(row, SIDE));
    }

    static Side side(final int value) {
        return value == Side.BUY.value() ? Side.BUY : value == Side.SELL.value() ? Side.SELL : Side.NULL_VAL;
    }

    /** The open quantity after an event of a record. */
    long leaves(final long orderId, final long sequence) {
        return quantity(orders.find(orderId), LEAVES, sequence);
    }

    /** The quantity that has executed after an event of a record. */
    long executed(final long orderId, final long sequence) {
        return quantity(orders.find(orderId), EXECUTED, sequence);
    }

    private long quantity(final int row, final int word, final long sequence) {
        return row == NONE || orders.get(row, SINCE) > sequence ? NO_QUANTITY : orders.get(row, word);
    }

    /**
     * Undoes the order changes of a record and all later ones.
     *
     * @return false if that is impossible, so that the directory must be rebuilt.
     */
    boolean goBackBefore(final long sequence) {
        return orders.goBackBefore(sequence);
    }

    void forgetOrders() {
        orders.clear();
    }

    void session(final int session, final int participant) {
        participants.put(session, participant);
    }

    /** Adds an order as of a record that has not been read yet. Its quantities may differ before that record. */
    void order(
        final long orderId, final int account, final int side, final long leaves, final long executed, final long at) {
        final int row = orders.add(orderId);
        orders.set(row, ACCOUNT, account);
        orders.set(row, SINCE, at + 1);
        set(row, (short) side, leaves, executed);
    }

    @Override
    public void onSessionDefined(final SessionDefinedDecoder event) {
        session(event.newSession(), event.participant());
    }

    @Override
    public void onLogonAccepted(final LogonAcceptedDecoder event) {
        session(event.header().session(), event.participant());
    }

    @Override
    protected void onChange(final OrderChange change) {
        if (change.kind() == ExecType.TRIGGERED) {
            return;
        }
        final long sequence = change.header().sequence();
        final int row = orders.change(change.orderId(), sequence);
        set(row, change.side().value(), change.leavesOr(NO_QUANTITY),
            change.executedOr(quantity(row, EXECUTED, sequence)));
        orders.set(row, SINCE, 0);
        if (change.kind() == ExecType.NEW) {
            // An event of version 1 names no account.
            orders.set(row, ACCOUNT, Math.max(0, change.accepted().account()));
            orders.set(row, KnownOrders.HOLDER, change.holder());
        } else if (change.isClosing()) {
            orders.end(change.orderId(), row);
        }
    }

    @Override
    protected void onUnchanged(final OrderChange change) {
        onChange(change);
    }

    private void set(final int row, final short side, final long leaves, final long executed) {
        orders.set(row, SIDE, side);
        orders.set(row, LEAVES, leaves);
        orders.set(row, EXECUTED, executed);
    }
}
