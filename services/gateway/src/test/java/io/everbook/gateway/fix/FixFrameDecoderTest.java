package io.everbook.gateway.fix;

import io.everbook.testing.Suite;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

class FixFrameDecoderTest {
    private static final String FIRST = message(1, Map.of());
    private static final String SECOND = message(2, Map.of());

    @Test
    void shouldFindTheNextMessagesAfterAnyTruncationOrWrongLength() {
        for (final int chunk : new int[] {1, 7, 100_000}) {
            final String whole = message(40, Map.of());
            for (int length = 0; length < whole.length(); length++) {
                assertThat(decode(whole.substring(0, length) + FIRST + SECOND, chunk)).as("cut at %d", length)
                    .containsExactly(FIRST, SECOND);
            }
            for (int length = 20; length < 200; length++) {
                assertThat(decode(message(3, Map.of("9", "" + length)) + FIRST + SECOND, chunk)).as("9=%d", length)
                    .containsExactly(FIRST, SECOND);
            }
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldSkipOversizedMessagesHoweverTheyArrive() {
        final long seed = Suite.seed();
        final Random random = new Random(seed);
        final String largest = message(FixFrameDecoder.BODY_MAX - 10, Map.of());
        for (int i = 0; i < 100; i++) {
            final int size = FixFrameDecoder.BODY_MAX - 9 + random.nextInt(i % 2 == 0 ? 3 : 30_000);
            final int chunk = 1 + random.nextInt(i % 3 == 0 ? 30 : 50_000);
            final int wrong = size + 10 + (1 + random.nextInt(60)) * (random.nextBoolean() ? 1 : -1);
            final String stream = largest + message(size, Map.of()) + FIRST + message(size, Map.of("9", "" + wrong));
            assertThat(decode(stream + SECOND, chunk))
                .as("seed %d: size %d, BodyLength %d, chunks of %d", seed, size, wrong, chunk)
                .containsExactly(largest, "oversized", FIRST, SECOND);
        }
    }

    private static String message(final int size, final Map<String, String> framing) {
        return SessionScript.frame("35=1|112=" + "x".repeat(size) + '|', framing);
    }

    private static List<String> decode(final String stream, final int chunk) {
        final EmbeddedChannel channel = new EmbeddedChannel(new FixFrameDecoder());
        final byte[] bytes = stream.getBytes(ISO_8859_1);
        for (int at = 0; at < bytes.length; at += chunk) {
            channel.writeInbound(Unpooled.copiedBuffer(bytes, at, Math.min(chunk, bytes.length - at)));
        }
        final List<String> found = new ArrayList<>();
        for (FixFrameDecoder.Frame frame = channel.readInbound(); frame != null; frame = channel.readInbound()) {
            if (frame.kind() != FixFrameDecoder.Kind.GARBLED) {
                found.add(frame.kind() == FixFrameDecoder.Kind.MESSAGE ? frame.text() : "oversized");
            }
        }
        channel.finishAndReleaseAll();
        return found;
    }
}
