package io.everbook.embedded;

import io.everbook.api.Command;
import io.everbook.api.EverbookException;
import io.everbook.api.TradingSession;
import io.everbook.api.internal.CallGuard;
import io.everbook.engine.Lookahead;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.LongSupplier;

/**
 * Commands of any sessions of one embedded exchange, which {@link #submit} decides in order. The results, events and
 * journal records are those of submitting each command alone. A batch is faster, because the exchange loads the orders
 * of several commands at once, and reads the clock once for up to 64 commands.
 *
 * <p>A batch is not a transaction: each command is accepted or rejected by itself. It is reusable and does not
 * allocate. {@link EmbeddedExchange#newBatch} creates it. One thread at a time may use it, and only a thread that may
 * use the exchange may submit it. A concurrent call of {@link #add} or {@link #submit} throws and has no effect.
 */
public final class CommandBatch {
    /** The largest capacity of a batch. */
    public static final int MAX_CAPACITY = 1 << 16;
    /** The {@link #result} of a command for which {@link TradingSession#submit} would have thrown. It had no effect. */
    public static final long FAILED = -6;

    private final CallGuard guard = CallGuard.of("the batch");
    private final ExchangeOperations operations;
    private final int partition;
    /** Holds each command after a word with its length. */
    private final UnsafeBuffer buffer;
    private final EmbeddedSession[] senders;
    private final long[] results;
    private int size;
    private int end;
    private int submitted;

    CommandBatch(final ExchangeOperations operations, final int partition, final int capacity) {
        if (capacity < 1 || capacity > MAX_CAPACITY) {
            throw new EverbookException(
                "the capacity of a batch must be from 1 to " + MAX_CAPACITY + ", but is " + capacity);
        }
        this.operations = operations;
        this.partition = partition;
        buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(capacity * (Long.BYTES + Command.MAX_ENCODED_LENGTH)));
        senders = new EmbeddedSession[capacity];
        results = new long[capacity];
    }

    /**
     * Copies a command into the batch. The caller may then change the command and add it again.
     *
     * @param session the sender, as {@link EmbeddedExchange#logon} returned it.
     * @param command the command.
     * @return the command's place in the batch, from 0, for {@link #result}.
     * @throws EverbookException if the batch is full or being submitted, or the session is not of this exchange.
     */
    public int add(final TradingSession session, final Command<?> command) {
        operations.requireOutside();
        if (!(session instanceof EmbeddedSession sender) || !sender.belongsTo(operations)) {
            throw new EverbookException("a batch takes only sessions that are logged on to its own exchange");
        }
        guard.enter();
        try {
            return append(sender, command);
        } finally {
            guard.leave();
        }
    }

    private int append(final EmbeddedSession sender, final Command<?> command) {
        if (isFull()) {
            throw new EverbookException("the batch is full with " + size + " commands: submit it first");
        }
        final int offset = end + Long.BYTES;
        final int length = command.encode(buffer, offset, partition, sender.session(), 0, 0);
        buffer.putInt(end, length);
        end = after(offset, length);
        senders[size] = sender;
        return size++;
    }

    /** {@return the number of commands that were added since the last {@link #submit}} */
    public int size() {
        return size;
    }

    /** {@return whether the batch must be submitted before another command can be added} */
    public boolean isFull() {
        return size == senders.length;
    }

    /**
     * Decides the commands in order, and empties the batch. A command that is refused, for example for lack of disk
     * space, does not affect the following ones. If a listener throws, or a command names a policy that is not
     * installed, the other commands are still decided, and the exception is thrown afterwards. If the exchange fails or
     * is closed, the commands that are left count as {@link TradingSession#CLOSED}.
     *
     * @return the number of commands that were refused, which is usually 0. {@link #result} identifies them.
     * @throws EverbookException in the same cases as {@link TradingSession#submit}.
     */
    public int submit() {
        guard.enter();
        try {
            return operations.submit(this);
        } finally {
            guard.leave();
        }
    }

    /**
     * Returns what {@link TradingSession#submit} would have returned for a command of the last submission.
     *
     * @param place the command's place, as {@link #add} returned it.
     * @return the command number, {@link TradingSession#CLOSED}, {@link TradingSession#NO_SPACE} or {@link #FAILED}.
     * @throws IndexOutOfBoundsException if the last submission had no such command.
     */
    public long result(final int place) {
        return results[Objects.checkIndex(place, submitted)];
    }

    /** Begins a submission. */
    void begin() {
        submitted = size;
        size = 0;
        end = 0;
        Arrays.fill(results, 0, submitted, TradingSession.CLOSED);
    }

    /** Decides the submitted commands, and returns how many were refused. */
    int decide(final Lookahead lookahead, final LongSupplier clock) {
        int refused = 0;
        int entry = 0;
        for (int from = 0; from < submitted; from += Lookahead.COMMANDS) {
            final int to = Math.min(from + Lookahead.COMMANDS, submitted);
            loadAhead(lookahead, entry, to - from);
            final long timeNs = clock.getAsLong();
            for (int place = from; place < to; place++) {
                final int offset = entry + Long.BYTES;
                final int length = buffer.getInt(entry);
                final long result = operations.decide(senders[place], timeNs, buffer, offset, length);
                results[place] = result;
                refused += result < 0 && result != FAILED ? 1 : 0;
                entry = after(offset, length);
            }
        }
        return refused;
    }

    private void loadAhead(final Lookahead lookahead, final int first, final int count) {
        int entry = first;
        for (int i = 0; i < count; i++) {
            final int length = buffer.getInt(entry);
            lookahead.add(buffer, entry + Long.BYTES, length);
            entry = after(entry + Long.BYTES, length);
        }
        lookahead.load();
    }

    private static int after(final int offset, final int length) {
        return offset + BitUtil.align(length, Long.BYTES);
    }
}
