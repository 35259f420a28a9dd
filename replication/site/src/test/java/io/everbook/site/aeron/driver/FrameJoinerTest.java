package io.everbook.site.aeron.driver;

import io.aeron.protocol.DataHeaderFlyweight;
import io.everbook.testing.Suite;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.InetSocketAddress;
import java.nio.ByteOrder;
import java.util.Random;

import static org.assertj.core.api.Assertions.assertThat;

class FrameJoinerTest {
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final InetSocketAddress LEADER = new InetSocketAddress("127.0.0.1", 1);

    private final Random random = new Random(Suite.seed());
    private final FrameJoiner joiner = new FrameJoiner();

    @Test
    void shouldJoinInterleavedAndRepeatedHalvesInEitherOrder() {
        final UnsafeBuffer one = frame(1_408);
        final UnsafeBuffer other = frame(1_408);

        assertThat(add(true, one, LEADER)).isNull();
        assertThat(add(true, one, LEADER)).isNull();
        assertThat(add(false, other, LEADER)).isNull();
        assertThat(add(false, one, LEADER)).isEqualByComparingTo(one);
        assertThat(add(true, other, LEADER)).isEqualByComparingTo(other);
    }

    @Test
    void shouldNotJoinHalvesFromDifferentSockets() {
        final UnsafeBuffer frame = frame(1_216);

        assertThat(add(true, frame, LEADER)).isNull();
        assertThat(add(false, frame, new InetSocketAddress("127.0.0.1", 2))).isNull();
        assertThat(add(false, frame, LEADER)).isEqualByComparingTo(frame);
    }

    @ParameterizedTest
    @CsvSource({"1440, 1440", "1216, 1408", "1408, 1216", "1408, -1", "1408, 2147483647"})
    void shouldIgnoreHalvesWithAnImpossibleLength(final int length, final int claimed) {
        final UnsafeBuffer frame = frame(length);
        frame.putInt(0, claimed, ByteOrder.LITTLE_ENDIAN);

        assertThat(add(true, frame, LEADER)).isNull();
        assertThat(add(false, frame, LEADER)).isNull();
    }

    private UnsafeBuffer frame(final int length) {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[length]);
        random.nextBytes(frame.byteArray());
        frame.putInt(0, length, ByteOrder.LITTLE_ENDIAN);
        return frame;
    }

    private DirectBuffer add(final boolean isHead, final UnsafeBuffer frame, final InetSocketAddress source) {
        final int from = isHead ? HEADER : LinkPacket.HEAD_LENGTH;
        final int length = (isHead ? LinkPacket.HEAD_LENGTH : frame.capacity()) - from;
        final UnsafeBuffer packet = new UnsafeBuffer(new byte[LinkPacket.BODY + HEADER + length]);
        packet.putBytes(LinkPacket.BODY, frame, 0, HEADER);
        packet.putBytes(LinkPacket.BODY + HEADER, frame, from, length);
        return joiner.add(isHead, packet, packet.capacity(), source);
    }
}
