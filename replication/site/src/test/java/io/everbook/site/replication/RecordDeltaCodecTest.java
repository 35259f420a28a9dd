package io.everbook.site.replication;

import io.everbook.api.Command;
import io.everbook.api.NewOrder;
import io.everbook.journal.RecordLayout;
import io.everbook.journal.RecordView;
import io.everbook.protocol.RecordHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class RecordDeltaCodecTest {
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[64 * RecordDeltaCodec.ROOM]);
    private final RecordDeltaCodec packer = new RecordDeltaCodec();
    private final RecordDeltaCodec unpacker = new RecordDeltaCodec();

    @Test
    void shouldGiveBackEveryRecordWhateverCameBefore() {
        for (int seed = 0; seed < 300; seed++) {
            final Random random = new Random(seed);
            final List<RecordView> records = Stream.generate(() -> any(random)).limit(1 + seed / 10).toList();

            assertThat(unpack(pack(records))).as("seed %d", seed).isEqualTo(
                records.stream().map(record -> words(record.timeNs(), record.logPosition(), record.connection(),
                    record.checksum(), record.buffer(), record.commandOffset(), record.commandLength())).toList());
        }
    }

    @Test
    void shouldLeaveLessThanAThirdOfOrders() {
        final Random random = new Random(1);
        final UnsafeBuffer order = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
        final List<RecordView> records = LongStream.range(0, 30).mapToObj(n -> record(random, n, order.byteArray(),
            new NewOrder().instrument(1).clientOrderId(0, n).limit(10_000 + random.nextInt(99)).quantity(1 + n)
                .encode(order, 0, 1, 2 + random.nextInt(9), n, 1_000_000_000L + 50_000 * n))).toList();

        assertThat(pack(records)).isLessThan(records.stream().mapToInt(each -> 34 + each.commandLength()).sum() / 3);
    }

    @Test
    void shouldFitTheLongestRecordIntoAPacket() {
        assertThat(StandbyFeedSender.BLOCK_END + RecordDeltaCodec.ROOM).isLessThanOrEqualTo(StandbyFeedSender.FILLED);
    }

    @Test
    void shouldRefuseARecordThatIsCutOff() {
        final int length = pack(List.of(any(new Random(3))));

        assertThat(unpacker.take(message, 0, length - 1)).isEqualTo(RecordDeltaCodec.MALFORMED);
    }

    /** Behind a record that the packet before had no room for. */
    private int pack(final List<RecordView> records) {
        int at = 0;
        packer.put(any(new Random(records.size())), message, 0);
        packer.clear();
        for (final RecordView record : records) {
            at = packer.put(record, message, at);
        }
        return at;
    }

    private List<String> unpack(final int length) {
        final List<String> records = new ArrayList<>();
        unpacker.clear();
        for (int at = 0; at != length;) {
            at = unpacker.take(message, at, length);
            assertThat(at).isPositive();
            unpacker.give((time, position, connection, sum, command, offset, bytes) ->
                records.add(words(time, position, connection, sum, command, offset, bytes)));
        }
        return records;
    }

    private static String words(final long time, final long position, final long connection, final long sum,
        final DirectBuffer command, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        command.getBytes(offset, bytes);
        return List.of(time, position, connection, sum) + HexFormat.of().formatHex(bytes);
    }

    /** Mostly zeros, as commands are; of any length. */
    private static RecordView any(final Random random) {
        final byte[] command = new byte[random.nextBoolean() ? random.nextInt(40)
            : RecordLayout.MAX_COMMAND_LENGTH - random.nextInt(3) * random.nextInt(500)];
        for (int i = 0; i < command.length; i++) {
            command[i] = (byte) (random.nextInt(4) == 0 ? random.nextInt() : 0);
        }
        return record(random, random.nextLong() >> random.nextInt(Long.SIZE), command, command.length);
    }

    private static RecordView record(final Random random, final long n, final byte[] command, final int length) {
        final byte[] bytes = new byte[RecordLayout.length(length, 0) + RecordLayout.CHECKSUM_LENGTH];
        random.nextBytes(bytes);
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        new RecordHeaderEncoder().wrap(buffer, 0).timeNs(50_000 * n).logPosition(160 * n).connection(n % 7)
            .commandLength(length).eventsLength(0);
        buffer.putBytes(RecordLayout.HEADER_LENGTH, command, 0, length);
        final RecordView record = new RecordView();
        record.wrap(buffer, 0, bytes.length);
        return record;
    }
}
