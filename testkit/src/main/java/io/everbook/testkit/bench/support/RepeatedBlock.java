package io.everbook.testkit.bench.support;

import io.everbook.protocol.AmendOrderDecoder;
import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NewOrderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Repeats the script's command block endlessly, with new client order ids in each repetition. */
public final class RepeatedBlock {
    private final UnsafeBuffer[] block = Script.block().stream().map(RepeatedBlock::offHeap)
        .toArray(UnsafeBuffer[]::new);
    private final int[] names = Arrays.stream(block).mapToInt(RepeatedBlock::nameOffset).toArray();
    private long played;

    /** Starts at the first command of the block. */
    public RepeatedBlock() {
    }

    /** {@return an off-heap copy of some bytes} */
    public static UnsafeBuffer offHeap(final byte... bytes) {
        final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(bytes.length));
        buffer.putBytes(0, bytes);
        return buffer;
    }

    /** {@return the next command, which stays valid until the block repeats} */
    public UnsafeBuffer next() {
        final int place = (int) (played % block.length);
        final UnsafeBuffer command = block[place];
        Script.renumber(command, played);
        rename(command, names[place]);
        played++;
        return command;
    }

    /** The repetition goes into the upper half of the id's first eight bytes, above the session. */
    private void rename(final UnsafeBuffer command, final int name) {
        if (name > 0) {
            command.putInt(name + Integer.BYTES, (int) (played / block.length), ByteOrder.LITTLE_ENDIAN);
        }
    }

    /** Returns the offset of a command's client order id, or 0 if it has none. */
    private static int nameOffset(final DirectBuffer command) {
        return switch (new MessageHeaderDecoder().wrap(command, 0).templateId()) {
            case NewOrderDecoder.TEMPLATE_ID ->
                MessageHeaderDecoder.ENCODED_LENGTH + NewOrderDecoder.clientOrderIdEncodingOffset();
            case CancelOrderDecoder.TEMPLATE_ID ->
                MessageHeaderDecoder.ENCODED_LENGTH + CancelOrderDecoder.clientOrderIdEncodingOffset();
            case AmendOrderDecoder.TEMPLATE_ID ->
                MessageHeaderDecoder.ENCODED_LENGTH + AmendOrderDecoder.clientOrderIdEncodingOffset();
            default -> 0;
        };
    }
}
