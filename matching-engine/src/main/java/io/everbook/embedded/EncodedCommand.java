package io.everbook.embedded;

import io.everbook.api.ClientOrderId;
import io.everbook.api.Command;
import io.everbook.engine.Lookahead;
import io.everbook.protocol.ClientOrderIdEncoder;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.NewOrderEncoder;
import io.everbook.protocol.NewSpecialOrderEncoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.UUID;

/**
 * An encoded copy of a submitted command, which lets the sender reuse the original. It is encoded on the sender's
 * thread, and numbered and read on the exchange's thread.
 */
final class EncodedCommand {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final String CHOSEN_ID = "auto-";
    private static final int NONE = -1;

    private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
    private final int templateId;
    private final int length;

    EncodedCommand(final Command<?> command, final int partition, final int session) {
        templateId = command.templateId();
        length = command.encode(bytes, 0, partition, session, 0, 0);
    }

    int templateId() {
        return templateId;
    }

    void addTo(final Lookahead lookahead) {
        lookahead.add(bytes, 0, length);
    }

    /**
     * Encodes the command with its number. A new order without a client order id gets one derived from that number.
     *
     * @return the length in bytes.
     */
    int encode(final MutableDirectBuffer buffer, final long commandNumber, final long sendTimeNs) {
        buffer.putBytes(0, bytes, 0, length);
        new CommandHeaderEncoder().wrap(buffer, HEADER).commandNumber(commandNumber).sendTimeNs(sendTimeNs);
        final int field = clientOrderIdOffset();
        if (field != NONE && bytes.getLong(field) == 0 && bytes.getLong(field + Long.BYTES) == 0) {
            final UUID id = ClientOrderId.parse(CHOSEN_ID + Long.toString(commandNumber, Character.MAX_RADIX));
            new ClientOrderIdEncoder().wrap(buffer, field)
                .high(id.getMostSignificantBits()).low(id.getLeastSignificantBits());
        }
        return length;
    }

    private int clientOrderIdOffset() {
        return switch (templateId) {
            case NewOrderEncoder.TEMPLATE_ID -> HEADER + NewOrderEncoder.clientOrderIdEncodingOffset();
            case NewSpecialOrderEncoder.TEMPLATE_ID -> HEADER + NewSpecialOrderEncoder.clientOrderIdEncodingOffset();
            default -> NONE;
        };
    }
}
