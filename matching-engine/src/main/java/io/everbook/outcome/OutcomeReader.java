package io.everbook.outcome;

import io.everbook.api.JvmFlags;
import io.everbook.api.internal.CallGuard;
import io.everbook.protocol.OrderAnswerDecoder;
import io.everbook.protocol.OutcomeAnswerDecoder;
import io.everbook.protocol.TradeAnswerDecoder;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.nio.file.Path;

/**
 * Queries the outcome of a command, the status of an order, or a trade (OUT-1). It reads the files of an
 * {@link OutcomeStore} that runs in any process on the same machine.
 *
 * <p>Each query names a sequence that the store must have reached. The response is LAGGING if the store is behind that
 * sequence, does not exist, or is being rebuilt and has not yet reached the sequence at which the journal ended when
 * the rebuild began. Use {@link #await} to wait. Each response states the sequence at which it is valid.
 *
 * <p>A command that no record has decided is PENDING. It is NEVER_SEQUENCED only if the query names the logon under
 * which it was sent, and a later logon from another connection fenced that logon before the command was sequenced.
 *
 * <p>The reader needs write access to the store's files, which contain locks. It does not allocate per query. A
 * returned decoder is valid until the next query of the same kind. One thread at a time may use the reader, and any
 * thread may close it. A concurrent call, or one after {@link #close}, throws and has no effect.
 */
public final class OutcomeReader implements AutoCloseable {
    private final CallGuard guard;
    private final StoreView view;
    private final OutcomeLookup outcomes;
    private final OrderLookup orders;
    private final TradeLookup trades;
    private final IdleStrategy idle = new BackoffIdleStrategy();

    private OutcomeReader(final StoreView view) {
        this.view = view;
        guard = CallGuard.ofFiles("the outcome reader", view);
        outcomes = new OutcomeLookup(view);
        orders = new OrderLookup(view);
        trades = new TradeLookup(view);
    }

    /**
     * Opens a store for reading. The store need not exist yet, and may be deleted or rebuilt while the reader is open.
     *
     * @param directory the directory of the store.
     * @return the reader, which the caller must close.
     */
    public static OutcomeReader open(final Path directory) {
        JvmFlags.require();
        ValueClasses.load();
        return new OutcomeReader(new StoreView(directory));
    }

    /**
     * Checks whether the store has reached a sequence.
     *
     * @param sequence the required sequence.
     * @return whether queries that require this sequence can be served.
     */
    public boolean isReached(final long sequence) {
        guard.enter();
        try {
            return view.isReached(sequence);
        } finally {
            guard.leave();
        }
    }

    /** {@return the last applied sequence, or 0 while the store does not exist or is being rebuilt} */
    public long sequence() {
        guard.enter();
        try {
            return view.isReached(0) ? view.sequence() : 0;
        } finally {
            guard.leave();
        }
    }

    /**
     * Blocks until the store has reached a sequence.
     *
     * @param sequence the required sequence.
     * @param timeoutNs the timeout in nanoseconds.
     * @return whether the sequence was reached.
     */
    public boolean await(final long sequence, final long timeoutNs) {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        while (!isReached(sequence)) {
            if (System.nanoTime() - deadlineNs >= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            idle.idle();
        }
        idle.reset();
        return true;
    }

    /**
     * Looks up the outcome of a command.
     *
     * @param session the session that sent the command.
     * @param commandNumber the command's number within the session.
     * @param logonSequence the sequence of the LogonAccepted under which it was sent, or 0 if that is unknown.
     * @param requiredSequence the sequence that the store must have reached, or 0 for any.
     * @return the response.
     */
    public OutcomeAnswerDecoder outcome(
        final int session, final long commandNumber, final long logonSequence, final long requiredSequence) {
        return outcome(Lookup.ANYONE, 0, session, commandNumber, logonSequence, requiredSequence);
    }

    OutcomeAnswerDecoder outcome(
        final int participant,
        final long correlationId,
        final int session,
        final long commandNumber,
        final long logonSequence,
        final long requiredSequence) {
        guard.enter();
        try {
            return outcomes.answer(
                participant, correlationId, session, commandNumber, logonSequence, requiredSequence);
        } finally {
            guard.leave();
        }
    }

    /**
     * Looks up the status of an order.
     *
     * @param orderId the exchange order id.
     * @param requiredSequence the sequence that the store must have reached, or 0 for any.
     * @return the response.
     */
    public OrderAnswerDecoder order(final long orderId, final long requiredSequence) {
        return order(Lookup.ANYONE, 0, orderId, 0, 0, 0, requiredSequence);
    }

    /**
     * Looks up the status of a session's latest order with a given client order id.
     *
     * @param session the session that owns the order.
     * @param clientOrderIdHigh the first eight bytes of the client order id.
     * @param clientOrderIdLow the last eight bytes of the client order id.
     * @param requiredSequence the sequence that the store must have reached, or 0 for any.
     * @return the response.
     */
    public OrderAnswerDecoder order(
        final int session, final long clientOrderIdHigh, final long clientOrderIdLow, final long requiredSequence) {
        return order(Lookup.ANYONE, 0, 0, session, clientOrderIdHigh, clientOrderIdLow, requiredSequence);
    }

    OrderAnswerDecoder order(
        final int participant,
        final long correlationId,
        final long orderId,
        final int session,
        final long clientOrderIdHigh,
        final long clientOrderIdLow,
        final long requiredSequence) {
        guard.enter();
        try {
            return orders.answer(
                participant, correlationId, orderId, session, clientOrderIdHigh, clientOrderIdLow, requiredSequence);
        } finally {
            guard.leave();
        }
    }

    /**
     * Looks up a trade.
     *
     * @param instrument the instrument id.
     * @param tradeId the trade's id within the instrument.
     * @param requiredSequence the sequence that the store must have reached, or 0 for any.
     * @return the response.
     */
    public TradeAnswerDecoder trade(final int instrument, final long tradeId, final long requiredSequence) {
        return trade(Lookup.ANYONE, 0, instrument, tradeId, requiredSequence);
    }

    TradeAnswerDecoder trade(
        final int participant,
        final long correlationId,
        final int instrument,
        final long tradeId,
        final long requiredSequence) {
        guard.enter();
        try {
            return trades.answer(participant, correlationId, instrument, tradeId, requiredSequence);
        } finally {
            guard.leave();
        }
    }

    /** Closes the store's files. Decoders that were returned earlier remain readable. */
    @Override
    public void close() {
        guard.close();
    }
}
