package io.everbook.api;

import io.everbook.api.internal.Internal;
import io.everbook.protocol.ClientOrderIdEncoder;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.NewOrderEncoder;
import io.everbook.protocol.NewSpecialOrderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.UUID;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * An encoded copy of a submitted command, which lets the sender reuse the original. It is created on the sender's
 * thread, and numbered and read on the thread that submits it.
 *
 * @hidden
 */
@Internal
public final class EncodedCommand extends Command<EncodedCommand> {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final String CHOSEN_ID = "auto-";
    private static final int NONE = -1;

    private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[MAX_ENCODED_LENGTH]);
    private final byte[] array = bytes.byteArray();
    private int templateId;
    private long number;

    /**
     * Copies a command.
     *
     * @param command the original.
     * @param partition the partition that {@link #bytes} names.
     * @param session the session that {@link #bytes} names.
     */
    public EncodedCommand(final Command<?> command, final int partition, final int session) {
        templateId = command.templateId();
        bytes.wrap(bytes.byteArray(), 0, command.encode(bytes, 0, partition, session, 0, 0));
        final CommandHeaderDecoder header = new CommandHeaderDecoder().wrap(bytes, HEADER);
        instrument(header.instrument()).validUntilNs(header.validUntilNs());
    }

    /** Creates an empty command, which {@link #copy} fills any number of times. */
    public EncodedCommand() {
        super(false);
    }

    /**
     * Takes a message that another program has encoded, without allocating. Encoding replaces its session, partition,
     * number and send time.
     *
     * @param message holds a whole command, whose form the caller has checked.
     * @param offset the offset of its message header.
     * @param length its length in bytes.
     */
    public void copy(final DirectBuffer message, final int offset, final int length) {
        bytes.wrap(array, 0, length);
        bytes.putBytes(0, message, offset, length);
        templateId = bytes.getChar(MessageHeaderEncoder.templateIdEncodingOffset(), LITTLE_ENDIAN);
        instrument(bytes.getInt(HEADER + CommandHeaderDecoder.instrumentEncodingOffset(), LITTLE_ENDIAN));
        validUntilNs(bytes.getLong(HEADER + CommandHeaderDecoder.validUntilNsEncodingOffset(), LITTLE_ENDIAN));
    }

    /** {@return the message without its command number, which fills the buffer} */
    public DirectBuffer bytes() {
        return bytes;
    }

    /**
     * {@return this command, in which a new order without a client order id has one that is derived from the number}
     *
     * @param commandNumber the number with which the command is about to be encoded.
     */
    public EncodedCommand numbered(final long commandNumber) {
        number = commandNumber;
        return this;
    }

    @Override
    public int templateId() {
        return templateId;
    }

    /** Includes the memo. */
    @Override
    int blockLength() {
        return bytes.capacity() - HEADER;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        buffer.putBytes(offset, bytes, 0, bytes.capacity());
        final int field = clientOrderIdOffset();
        if (number != 0 && field != NONE && bytes.getLong(field) == 0 && bytes.getLong(field + Long.BYTES) == 0) {
            final UUID id = ClientOrderId.parse(CHOSEN_ID + Long.toString(number, Character.MAX_RADIX));
            new ClientOrderIdEncoder().wrap(buffer, offset + field)
                .high(id.getMostSignificantBits()).low(id.getLeastSignificantBits());
        }
    }

    @Override
    EncodedCommand self() {
        return this;
    }

    private int clientOrderIdOffset() {
        return switch (templateId) {
            case NewOrderEncoder.TEMPLATE_ID -> HEADER + NewOrderEncoder.clientOrderIdEncodingOffset();
            case NewSpecialOrderEncoder.TEMPLATE_ID -> HEADER + NewSpecialOrderEncoder.clientOrderIdEncodingOffset();
            default -> NONE;
        };
    }
}
