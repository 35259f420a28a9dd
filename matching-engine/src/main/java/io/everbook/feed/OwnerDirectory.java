package io.everbook.feed;

import io.everbook.api.EventListener;
import io.everbook.api.extension.ExtensionIds;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.MatchPreventedDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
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
final class OwnerDirectory implements EventListener {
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
        return quantity(orderId, LEAVES, sequence);
    }

    /** The quantity that has executed after an event of a record. */
    long executed(final long orderId, final long sequence) {
        return quantity(orderId, EXECUTED, sequence);
    }

    private long quantity(final long orderId, final int word, final long sequence) {
        final int row = orders.find(orderId);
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

    /** An event of version 1 names no account. */
    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        final int row = change(event.header(), event.orderId());
        orders.set(row, ACCOUNT, Math.max(0, event.account()));
        if (ExtensionIds.isRequested(event.header().session(), event.clientOrderId().high())) {
            orders.set(row, KnownOrders.HOLDER, event.pad1());
        }
        set(row, event.sideRaw(), event.quantity(), 0);
    }

    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        final int row = change(event.header(), event.orderId());
        set(row, event.sideRaw(), event.leavesQuantity(), event.executedQuantity());
        endIfOver(event.orderId(), row);
    }

    /** What has executed stays as it is, if that was known. */
    @Override
    public void onMatchPrevented(final MatchPreventedDecoder event) {
        final long executed = executed(event.orderId(), event.header().sequence());
        final int row = change(event.header(), event.orderId());
        set(row, event.sideRaw(), event.leavesQuantity(), executed);
        endIfOver(event.orderId(), row);
    }

    @Override
    public void onOrderAmended(final OrderAmendedDecoder event) {
        set(change(event.header(), event.orderId()), event.sideRaw(), event.leavesQuantity(),
            event.quantity() - event.leavesQuantity());
    }

    @Override
    public void onOrderCancelled(final OrderCancelledDecoder event) {
        ended(event.header(), event.orderId(), event.sideRaw(), event.executedQuantity());
    }

    @Override
    public void onOrderExpired(final OrderExpiredDecoder event) {
        ended(event.header(), event.orderId(), event.sideRaw(), event.executedQuantity());
    }

    private void ended(final EventHeaderDecoder header, final long orderId, final short side, final long executed) {
        final int row = change(header, orderId);
        set(row, side, 0, executed);
        endIfOver(orderId, row);
    }

    private void endIfOver(final long orderId, final int row) {
        if (orders.get(row, LEAVES) == 0) {
            orders.end(orderId, row);
        }
    }

    private int change(final EventHeaderDecoder header, final long orderId) {
        final int row = orders.change(orderId, header.sequence());
        orders.set(row, SINCE, 0);
        return row;
    }

    private void set(final int row, final short side, final long leaves, final long executed) {
        orders.set(row, SIDE, side);
        orders.set(row, LEAVES, leaves);
        orders.set(row, EXECUTED, executed);
    }
}
