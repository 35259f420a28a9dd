package io.everbook.client.compact;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class CompactBatchTest {
    private static final String HEADER = "0000520142450200";

    private final CompactBatch sender = new CompactBatch();
    private final CompactBatch receiver = new CompactBatch();

    @Test
    void shouldKeepTheFormatThatIsStoredInRaftLogs() {
        add(HexFormat.of().parseHex("0102000000000000" + "05"));
        add(HexFormat.of().parseHex("07"));
        add(HexFormat.of().parseHex("0102000000000000" + "06"));

        assertThat(HexFormat.of().formatHex(encoded())).isEqualTo(HEADER + "00090012010205" + "0001000107" + "011003");
    }

    @Test
    void shouldRestoreAnyMessages() {
        for (int seed = 0; seed < 500; seed++) {
            final List<String> sent = fill(new Random(seed));

            assertThat(decode(receiver, encoded())).as("seed %d", seed).isNotEmpty().isEqualTo(sent);
        }
    }

    /** Sites have decoded different batches since their starts, and must still agree on a damaged one. */
    @Test
    void shouldDecodeDamagedBytesIndependentlyOfEarlierBatches() {
        for (int seed = 0; seed < 2_000; seed++) {
            final Random random = new Random(seed);
            fill(random);
            final byte[] damaged = Arrays.copyOf(encoded(), sender.encodedLength() - random.nextInt(3));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(random.nextBoolean() ? 9 : 256);

            assertThat(decode(receiver, damaged)).as("seed %d", seed).isEqualTo(decode(sender, damaged));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"00", "0100", "00000000", "00ffff00", "00010400", "00010001", "00010009010203040506070809"})
    void shouldRefuseAMalformedItem(final String item) {
        assertThat(decode(receiver, HexFormat.of().parseHex(HEADER + item))).isEmpty();
    }

    @Test
    void shouldRefuseABatchThatExpandsBeyondItsLimits() {
        final String small = HEADER + "00010000";
        final String large = HEADER + "000004" + "00".repeat(64);
        final String largeCopy = "01" + "00".repeat(64);

        assertThat(decode(receiver, HexFormat.of().parseHex(small + "0100".repeat(63)))).hasSize(64);
        assertThat(decode(receiver, HexFormat.of().parseHex(small + "0100".repeat(64)))).isEmpty();
        assertThat(decode(receiver, HexFormat.of().parseHex(large + largeCopy.repeat(7)))).hasSize(8);
        assertThat(decode(receiver, HexFormat.of().parseHex(large + largeCopy.repeat(8)))).isEmpty();
    }

    @Test
    void shouldHoldTheLongestMessageEvenIfItHasNoZeros() {
        assertThat(add(HexFormat.of().parseHex("ff".repeat(CompactBatch.MAX_MESSAGE_LENGTH)))).isTrue();
    }

    /** Adds messages, most of which resemble an earlier one, until one does not fit. */
    private List<String> fill(final Random random) {
        final List<String> sent = new ArrayList<>();
        sender.clear();
        while (true) {
            final byte[] message = sent.isEmpty() || random.nextInt(5) == 0
                ? new byte[1 + random.nextInt(random.nextInt(10) == 0 ? CompactBatch.MAX_MESSAGE_LENGTH : 130)]
                : HexFormat.of().parseHex(sent.get(random.nextInt(sent.size())));
            random.ints(random.nextInt(8), 0, message.length).forEach(at -> message[at] = (byte) random.nextInt());
            if (!add(message)) {
                return sent;
            }
            sent.add(HexFormat.of().formatHex(message));
        }
    }

    private boolean add(final byte[] message) {
        return sender.add(new UnsafeBuffer(message), 0, message.length);
    }

    private byte[] encoded() {
        final byte[] bytes = new byte[sender.encodedLength()];
        sender.encoded().getBytes(0, bytes);
        return bytes;
    }

    private static List<String> decode(final CompactBatch batch, final byte[] bytes) {
        assertThat(batch.decode(new UnsafeBuffer(bytes), 0, bytes.length)).isEqualTo(batch.count() > 0);
        return IntStream.range(0, batch.count()).mapToObj(index -> {
            final byte[] message = new byte[batch.length(index)];
            batch.messages().getBytes(batch.offset(index), message);
            return HexFormat.of().formatHex(message);
        }).toList();
    }
}
