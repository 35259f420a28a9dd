package io.everbook.api;

import io.everbook.api.internal.CallGuard;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * The base class of all commands that a session can submit. A command is a mutable, reusable object that encodes itself
 * as one SBE message.
 *
 * <p>The session fills in the partition, session id, command number and send time; the caller sets the other fields.
 * Prices are integers in the instrument's price units and must be multiples of its tick size. Quantities are integers
 * in its quantity units and must be multiples of its lot size. For example, with a tick size of 5, the prices 2000 and
 * 2005 are valid and 2001 is not. Times are in nanoseconds since the Unix epoch.
 *
 * <p>Setters check only that a value can be encoded. The engine validates the command, and reports a violation as a
 * reject reason.
 *
 * <p>Commands are not thread safe, so give each thread its own. If two threads submit the same object at once, one
 * may get an {@link EverbookException}, and then has no effect. If another thread changes a command during its
 * submission, the exchange decides one mixture of the old and the new values. Encoding does not allocate memory.
 *
 * @param <C> the command's own type, for fluent setters.
 */
public abstract class Command<C extends Command<C>> {
    /** The maximum length of a command in this schema version, in bytes, including the message header. */
    public static final int MAX_ENCODED_LENGTH = 512;

    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final VarHandle ENCODING = encodingHandle();

    private final boolean hasEncoders;
    /** The thread that uses the command's encoders, which point into that thread's buffer. */
    private volatile Thread encoding;
    private int instrument;
    private long validUntilNs;
    private byte[] memo;

    /** Only this package defines commands. The build generates the simple ones from the schema. */
    Command() {
        this(true);
    }

    Command(final boolean hasEncoders) {
        this.hasEncoders = hasEncoders;
    }

    private static VarHandle encodingHandle() {
        try {
            return MethodHandles.lookup().findVarHandle(Command.class, "encoding", Thread.class);
        } catch (final ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * Sets the instrument to which the command applies.
     *
     * @param instrument the instrument id, or 0, the default, if the command applies to no instrument or to all.
     * @return this.
     */
    public final C instrument(final int instrument) {
        this.instrument = instrument;
        return self();
    }

    /**
     * Sets the last engine time at which the command may be sequenced. After that time it is rejected with STALE (rule
     * SEQ-4).
     *
     * @param validUntilNs the deadline in nanoseconds since the Unix epoch, or 0, the default, for no deadline.
     * @return this.
     */
    public final C validUntilNs(final long validUntilNs) {
        this.validUntilNs = validUntilNs;
        return self();
    }

    /**
     * Attaches application data that is stored in the command's journal record (rule MEM-1), such as a customer's own
     * reference for an order. {@link Memos} reads the data. Memos are allowed on trading commands from logic version 5
     * on; in any other case the command is rejected with MESSAGE_TOO_LONG.
     *
     * @param memo the data, which is not copied, or null, the default, for no memo.
     * @return this.
     * @throws EverbookException if the command and the memo together exceed {@link #MAX_ENCODED_LENGTH}.
     */
    public final C memo(final byte[] memo) {
        final int room = MAX_ENCODED_LENGTH - HEADER_LENGTH - blockLength() - Memos.HEADER_LENGTH;
        if (memo != null && memo.length > room) {
            throw new EverbookException("this command's memo can have at most " + room + " bytes, but has "
                + memo.length);
        }
        this.memo = memo;
        return self();
    }

    /**
     * Encodes the command with its message header.
     *
     * @param buffer the destination, with room for {@link #MAX_ENCODED_LENGTH} bytes from the offset.
     * @param offset the offset at which to write the message header.
     * @param partition the engine's partition.
     * @param session the sending session.
     * @param commandNumber the command's number within its session.
     * @param sendTimeNs the time on the sender's clock, for information only.
     * @return the encoded length in bytes.
     */
    public final int encode(
        final MutableDirectBuffer buffer,
        final int offset,
        final int partition,
        final int session,
        final long commandNumber,
        final long sendTimeNs) {
        final Thread other = claim();
        if (other != null) {
            throw CallGuard.inUse("this " + getClass().getSimpleName(), other);
        }
        try {
            final int length = HEADER_LENGTH + encodeBlock(buffer, offset);
            putWord(buffer, offset, CommandHeaderEncoder.sendTimeNsEncodingOffset(), sendTimeNs);
            putWord(buffer, offset, CommandHeaderEncoder.commandNumberEncodingOffset(), commandNumber);
            putWord(buffer, offset, CommandHeaderEncoder.sessionEncodingOffset(),
                Integer.toUnsignedLong(session) | (long) (char) partition << Integer.SIZE);
            putWord(
                buffer, offset, CommandHeaderEncoder.instrumentEncodingOffset(), Integer.toUnsignedLong(instrument));
            putWord(buffer, offset, CommandHeaderEncoder.validUntilNsEncodingOffset(), validUntilNs);
            final byte[] attached = memo;
            return attached == null ? length : length + Memos.put(buffer, offset + length, attached);
        } finally {
            ENCODING.setRelease(this, (Thread) null);
        }
    }

    /** Returns another thread that is encoding. Without encoders a race does no harm, so the check is not atomic. */
    private Thread claim() {
        if (hasEncoders) {
            return (Thread) ENCODING.compareAndExchange(this, (Thread) null, Thread.currentThread());
        }
        final Thread other = (Thread) ENCODING.getOpaque(this);
        if (other == null) {
            ENCODING.setOpaque(this, Thread.currentThread());
        }
        return other;
    }

    /** Writes the message header and every byte after the command header, and returns the length of the block. */
    int encodeBlock(final MutableDirectBuffer buffer, final int offset) {
        // Every block consists of whole words. Agrona's setMemory would clear a short one byte by byte.
        for (int at = blockLength(); at >= 0; at -= Long.BYTES) {
            buffer.putLong(offset + at, 0);
        }
        encodeBody(buffer, offset);
        return blockLength();
    }

    /** The most frequent commands write whole words, which is faster than clearing them and using a flyweight. */
    static void putWord(final MutableDirectBuffer buffer, final int offset, final int field, final long word) {
        buffer.putLong(offset + HEADER_LENGTH + field, word, ByteOrder.LITTLE_ENDIAN);
    }

    static void putMessageHeader(
        final MutableDirectBuffer buffer, final int offset, final int templateId, final int blockLength) {
        putWord(buffer, offset, -HEADER_LENGTH, (long) MessageHeaderEncoder.SCHEMA_VERSION << 48
            | (long) MessageHeaderEncoder.SCHEMA_ID << 32 | templateId << 16 | blockLength);
    }

    /** {@return the SBE template id of the encoded message} */
    public abstract int templateId();

    abstract int blockLength();

    abstract void encodeBody(MutableDirectBuffer buffer, int offset);

    abstract C self();
}
