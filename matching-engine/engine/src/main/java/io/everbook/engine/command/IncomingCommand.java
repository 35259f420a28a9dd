package io.everbook.engine.command;

import io.everbook.api.CommandDigest;
import io.everbook.engine.session.Session;
import io.everbook.engine.table.LittleEndian;
import io.everbook.protocol.AmendOrderDecoder;
import io.everbook.protocol.AmendSpecialOrderDecoder;
import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.NewOrderListDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.Reason;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/**
 * The command being applied: its bytes, its header fields and the results of the checks so far. It never reads beyond
 * the given length.
 */
public final class IncomingCommand {
    /**
     * The maximum length in bytes, including the message header. A longer command arrives truncated to 8 bytes more,
     * and is refused.
     */
    public static final int MAX_LENGTH = 1024;

    /** The length of the message header and the command header. A shorter command is refused without being read. */
    public static final int HEADERS_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.ENCODED_LENGTH;

    private static final int UINT_16 = 0xFFFF;

    /** Holds a copy of a command that arrives on the heap, so that all commands are read from off-heap memory. */
    private final UnsafeBuffer copy =
        new UnsafeBuffer(BufferUtil.allocateDirectAligned(MAX_LENGTH + Long.BYTES, Long.BYTES));
    private DirectBuffer buffer;
    private long block;
    /** The message header: block length, template id, schema id and version, 16 bits each, the lowest first. */
    private long header;
    private int offset;
    private int length;
    private long connection;
    private int templateId;
    private int sessionId;
    private long number;
    private Session session;
    private Reason fault;
    private long orderId;

    /** Wraps the next command. Throws if the length exceeds the buffer. */
    public void wrap(final long connection, final DirectBuffer buffer, final int offset, final int length) {
        this.connection = connection;
        if (this.buffer != buffer) {
            this.buffer = buffer;
        }
        this.offset = offset;
        this.length = length;
        buffer.boundsCheck(offset, length);
        block = MessageHeaderDecoder.ENCODED_LENGTH
            + (buffer.byteArray() == null ? buffer.addressOffset() + offset : copied());
        session = null;
    }

    private long copied() {
        copy.putBytes(0, buffer, offset, length);
        return copy.addressOffset();
    }

    /** {@return whether this is the log's own command of a template; it need not have been checked} */
    public boolean isFromLog(final int template) {
        return connection == 0 && length >= MessageHeaderDecoder.ENCODED_LENGTH
            && buffer.getShort(offset + MessageHeaderDecoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN)
            == template;
    }

    /** Reads the message header. The caller has checked that the command is long enough. */
    public void readMessageHeader() {
        header = longAt(-MessageHeaderDecoder.ENCODED_LENGTH);
    }

    /**
     * {@return whether this is a complete plain order, cancel or amend of this schema} If so, the message header has
     * been read.
     */
    public boolean isPlain() {
        if (length < HEADERS_LENGTH) {
            return false;
        }
        readMessageHeader();
        return header == Templates.plainHeader((int) header >>> Short.SIZE)
            && length == MessageHeaderDecoder.ENCODED_LENGTH + blockLength();
    }

    /** Reads the fields of the headers. The caller has checked that they are readable. */
    public void readHeader(final Session sender) {
        templateId = (int) header >>> Short.SIZE;
        sessionId = senderId();
        number = longAt(CommandHeaderDecoder.commandNumberEncodingOffset());
        session = sender;
        orderId = 0;
    }

    /** Leaves the headers out, which cannot be read. */
    public void skipHeader() {
        templateId = 0;
        sessionId = 0;
        number = 0;
        orderId = 0;
    }

    /** {@return the schema that the message header names} */
    public int schemaId() {
        return (int) (header >>> 2 * Short.SIZE) & UINT_16;
    }

    /** {@return the block length in the message header, which is not validated} */
    public int blockLength() {
        return (int) header & UINT_16;
    }

    /** The session that the header names, whether the header was read or not. */
    public int senderId() {
        return intAt(CommandHeaderDecoder.sessionEncodingOffset());
    }

    /** {@return the partition that it is meant for} */
    public int partition() {
        return LittleEndian.getUnsignedShort(block + CommandHeaderDecoder.partitionEncodingOffset());
    }

    /** {@return the last engine time at which it may be decided; 0: any} */
    public long validUntilNs() {
        return longAt(CommandHeaderDecoder.validUntilNsEncodingOffset());
    }

    /** {@return the caller's buffer, valid while the command is applied} */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** The schema version that it was encoded with. */
    public int version() {
        return (int) (header >>> 3 * Short.SIZE);
    }

    /** {@return where in the buffer the block begins, the command's header first} */
    public int bodyOffset() {
        return offset + MessageHeaderDecoder.ENCODED_LENGTH;
    }

    /** {@return its bytes, message header included} */
    public int length() {
        return length;
    }

    /** {@return the connection that sent the command, or 0 if the log generated it} */
    public long connection() {
        return connection;
    }

    /** {@return its template; 0 where the headers cannot be read} */
    public int templateId() {
        return templateId;
    }

    /** {@return the session that it names, which may not exist; 0 where the headers cannot be read} */
    public int sessionId() {
        return sessionId;
    }

    /** {@return the command number, as sent by the client} */
    public long number() {
        return number;
    }

    /** {@return the instrument that its header names; 0: none} */
    public int instrument() {
        return intAt(CommandHeaderDecoder.instrumentEncodingOffset());
    }

    /** Returns the session that the header names, or null if it is unknown or while due work is running. */
    public Session session() {
        return session;
    }

    /** Returns the reason why the command is malformed, or NONE. */
    public Reason fault() {
        return fault;
    }

    /** Stores the reason why the command is malformed, until the command is decided. */
    public void fault(final Reason fault) {
        this.fault = fault;
    }

    /** The order that it created or named, as kept with its result. */
    public long orderId() {
        return orderId;
    }

    /** Keeps the order that it created or named, for its result. */
    public void orderId(final long orderId) {
        this.orderId = orderId;
    }

    /** {@return a hash of all bytes, which distinguishes a repeat from a different command} */
    public long digest() {
        return CommandDigest.of(block - MessageHeaderDecoder.ENCODED_LENGTH, length);
    }

    /** {@return the template, instrument and fields, which do not depend on the sender or the time} */
    public long[] content() {
        final long[] words = new long[1 + (length - HEADERS_LENGTH) / Long.BYTES];
        words[0] = (long) instrument() << Integer.SIZE | templateId;
        for (int i = 1; i < words.length; i++) {
            words[i] = longAt(CommandHeaderDecoder.ENCODED_LENGTH + (i - 1) * Long.BYTES);
        }
        return words;
    }

    /** {@return the exchange order id that a cancel or an amend names; 0: none} */
    public long namedOrderId() {
        return namesOrder() ? longAt(CancelOrderDecoder.orderIdEncodingOffset()) : 0;
    }

    /** {@return the upper half of the client order id (for a list, that of the first leg), or 0 if there is none} */
    public long namedClientIdHigh() {
        return namesClientId() ? longAt(clientIdOffset()) : 0;
    }

    /** {@return the lower half of the same id} */
    public long namedClientIdLow() {
        return namesClientId() ? longAt(clientIdOffset() + Long.BYTES) : 0;
    }

    private boolean namesOrder() {
        return hasWholeBlock()
            && (templateId == CancelOrderDecoder.TEMPLATE_ID
            || templateId == AmendOrderDecoder.TEMPLATE_ID
            || templateId == AmendSpecialOrderDecoder.TEMPLATE_ID);
    }

    /** Whether the command enters, amends or cancels one order or list, and is long enough to hold the id. */
    public boolean namesClientId() {
        return namesOrder() || hasWholeBlock() && (isNewOrder() || templateId == NewOrderListDecoder.TEMPLATE_ID);
    }

    private boolean isNewOrder() {
        return templateId == NewOrderDecoder.TEMPLATE_ID || templateId == NewSpecialOrderDecoder.TEMPLATE_ID
            || templateId == CancelReplaceDecoder.TEMPLATE_ID;
    }

    private boolean hasWholeBlock() {
        return fault == Reason.NONE || fault == Reason.INVALID_FIELD;
    }

    private int clientIdOffset() {
        if (templateId == NewOrderListDecoder.TEMPLATE_ID) {
            return NewOrderListDecoder.leg1EncodingOffset();
        }
        return isNewOrder() ? NewOrderDecoder.clientOrderIdEncodingOffset()
            : CancelOrderDecoder.clientOrderIdEncodingOffset();
    }

    /** An int64 of the block, which the caller knows to be there. */
    public long longAt(final int blockOffset) {
        return LittleEndian.getLong(block + blockOffset);
    }

    /** An int32 of the block, which the caller knows to be there. */
    int intAt(final int blockOffset) {
        return LittleEndian.getInt(block + blockOffset);
    }

    /** A uint8 of the block, which the caller knows to be there. */
    int byteAt(final int blockOffset) {
        return LittleEndian.getUnsignedByte(block + blockOffset);
    }
}
