package io.everbook.gateway.fix;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelId;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class OutputMeterTest {
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(OutputMeter.STALL_S);

    private final Channel port = new EmbeddedChannel();
    private final Deque<ChannelPromise> unread = new ArrayDeque<>();
    private final Channel channel = connect();
    private final OutputMeter meter = new OutputMeter(channel);

    @Test
    void shouldDistinguishASlowReaderFromAStalledOne() {
        long nowNs = System.nanoTime() + 5 * STALL_NS;
        assertThat(meter.isStalled(nowNs)).isFalse();
        write(2 << 20);
        for (int slice = 0; slice < 20; slice++) {
            unread.removeFirst().setSuccess();
            nowNs += STALL_NS;
            assertThat(meter.isStalled(nowNs)).isFalse();
        }

        assertThat(meter.isStalled(nowNs + STALL_NS)).isFalse();
        assertThat(meter.isStalled(nowNs + STALL_NS + 1)).isTrue();
    }

    @Test
    void shouldShareTheMemoryForLargeMessagesAndFreeItWhenAConnectionFails() {
        final OutputMeter other = new OutputMeter(connect());
        write(64 << 20);
        assertThat(meter.isOverrun()).isFalse();
        assertThat(other.hasRoomForLargeMessage()).isFalse();

        unread.forEach(slice -> slice.setFailure(new IOException("closed")));
        assertThat(other.hasRoomForLargeMessage()).isTrue();
    }

    @Test
    void shouldNoticeSmallMessagesThatPileUp() {
        IntStream.range(0, 5_000).forEach(i -> write(1_000));

        assertThat(meter.isOverrun()).isTrue();
    }

    private void write(final int length) {
        channel.write(Unpooled.wrappedBuffer(new byte[length]));
    }

    private Channel connect() {
        final ChannelOutboundHandlerAdapter socket = new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(final ChannelHandlerContext context, final Object bytes, final ChannelPromise promise) {
                ReferenceCountUtil.release(bytes);
                unread.add(promise);
            }
        };
        return new EmbeddedChannel(port, DefaultChannelId.newInstance(), true, false, socket);
    }
}
