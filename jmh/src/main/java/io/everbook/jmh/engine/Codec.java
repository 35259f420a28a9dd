package io.everbook.jmh.engine;

import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.jmh.Defaults;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExecutedEncoder;
import io.everbook.protocol.Side;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;

import java.nio.ByteBuffer;

/** Measures the throughput of command encoding and event decoding. */
public class Codec extends Defaults implements EventListener {
    private static final int ROOM = 512;

    private final UnsafeBuffer command = new UnsafeBuffer(ByteBuffer.allocateDirect(ROOM));
    private final UnsafeBuffer event = new UnsafeBuffer(ByteBuffer.allocateDirect(ROOM));
    private final NewOrder order = new NewOrder();
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final int eventLength;
    private long number;
    private long traded;

    /** Encodes the event. */
    public Codec() {
        new OrderExecutedEncoder().wrapAndApplyHeader(event, 0, new MessageHeaderEncoder()).price(100).quantity(3);
        eventLength = MessageHeaderEncoder.ENCODED_LENGTH + OrderExecutedEncoder.BLOCK_LENGTH;
    }

    /**
     * Encodes a limit order.
     *
     * @return its length in bytes.
     */
    @Benchmark
    public int encode() {
        number++;
        return order.instrument(7).clientOrderId(0, number).side(Side.BUY).limit(100 + (number & 7)).quantity(10)
            .encode(command, 0, 1, 2, number, 0);
    }

    /**
     * Hands an execution to a listener that reads it.
     *
     * @return the total traded so far.
     */
    @Benchmark
    public long decode() {
        dispatcher.dispatchAll(event, 0, eventLength, this);
        return traded;
    }

    @Override
    public void onOrderExecuted(final OrderExecutedDecoder execution) {
        traded += execution.price() * execution.quantity();
    }
}
