package io.everbook.gateway.fix;

import io.everbook.gateway.transport.Listeners;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.AttributeKey;
import org.agrona.collections.MutableLong;

import java.util.concurrent.TimeUnit;

/**
 * Measures how a subscriber takes what is written to its socket. Large messages are written in slices, so that a slow
 * reader can be distinguished from a stalled one. It is used by the gateway's thread.
 */
final class OutputMeter extends ChannelOutboundHandlerAdapter {
    static final long STALL_S = 10;

    private static final int SLICE_BYTES = 32 * 1_024;
    /** The kernel reports progress in steps of a third of this buffer, which would otherwise grow to megabytes. */
    private static final int SOCKET_BUFFER_BYTES = 256 * 1_024;
    private static final long LARGE_BYTES_MAX = 64 << 20;
    private static final AttributeKey<MutableLong> LARGE_BYTES = AttributeKey.valueOf(OutputMeter.class, "large");

    /** The size of the unfinished large writes of all subscribers at this port. */
    private final MutableLong largeBytes;
    private long smallBytes;
    private int largeWrites;
    private long progressNs = System.nanoTime();
    private boolean hasProgressed;

    OutputMeter(final Channel channel) {
        channel.parent().attr(LARGE_BYTES).setIfAbsent(new MutableLong());
        largeBytes = channel.parent().attr(LARGE_BYTES).get();
        channel.config().setOption(ChannelOption.SO_SNDBUF, SOCKET_BUFFER_BYTES);
        channel.pipeline().addLast(this);
    }

    @Override
    public void write(final ChannelHandlerContext context, final Object message, final ChannelPromise promise) {
        final ByteBuf bytes = (ByteBuf) message;
        final int length = bytes.readableBytes();
        count(length, 1);
        while (bytes.readableBytes() > SLICE_BYTES) {
            context.write(bytes.readRetainedSlice(SLICE_BYTES)).addListener(done -> hasProgressed = true);
        }
        context.write(bytes, promise.unvoid()).addListener(done -> {
            hasProgressed = true;
            count(length, -1);
        });
    }

    private void count(final long length, final int sign) {
        if (length > Listeners.UNSENT_MAX) {
            largeBytes.addAndGet(sign * length);
            largeWrites += sign;
        } else {
            smallBytes += sign * length;
        }
    }

    /** Subscribers take turns with large messages, so that their memory does not grow with their number. */
    boolean hasRoomForLargeMessage() {
        return largeWrites == 0 && largeBytes.get() < LARGE_BYTES_MAX;
    }

    /** Session messages are not paced, so a client could pile them up by sending requests faster than it reads. */
    boolean isOverrun() {
        return smallBytes > 4L * Listeners.UNSENT_MAX || largeWrites > 4;
    }

    /** Must be called regularly. */
    boolean isStalled(final long nowNs) {
        if (hasProgressed || smallBytes == 0 && largeWrites == 0) {
            hasProgressed = false;
            progressNs = nowNs;
        }
        return nowNs - progressNs > TimeUnit.SECONDS.toNanos(STALL_S);
    }
}
