package io.everbook.site.service;

import io.everbook.api.CancelOrder;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.client.compact.CompactRecords;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordLayout;
import io.everbook.journal.RecordView;
import io.everbook.protocol.CompactRecordsDecoder;
import io.everbook.protocol.LiveRecordsDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class RecordEgressTest {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH + LiveRecordsDecoder.BLOCK_LENGTH;
    private static final long RELEASED = 1;
    private static final long ASKING = 2;

    private final Map<Long, List<byte[]>> messages = Map.of(RELEASED, new ArrayList<>(), ASKING, new ArrayList<>());
    private final ByteArrayOutputStream journal = new ByteArrayOutputStream();
    private final CompactRecords entries = new CompactRecords();

    @BeforeEach
    void sendAJournal(@TempDir final Path directory) {
        final RecentRecords recent = new RecentRecords();
        final RecordEgress egress = new RecordEgress((connection, buffer, offset, length) -> {
            messages.get(connection).add(bytes(buffer, offset, length));
            return 1;
        });
        egress.follows(RELEASED, true);
        egress.follows(ASKING, true);
        egress.onCompactRequest(ASKING);
        egress.onCompactRequest(ASKING + 1);
        final long last = trade(directory);
        try (JournalReader reader = JournalReader.open(directory.resolve("journal"))) {
            for (final RecordView record = new RecordView(); reader.next(record);) {
                journal.writeBytes(bytes(record.buffer(), record.offset(), record.length()));
                recent.add(record.sequence(), record.buffer(), record.offset(),
                    record.length() - RecordLayout.CHECKSUM_LENGTH, record.checksum());
            }
        }
        egress.repeat(recent, last);
        egress.flush();
    }

    private static long trade(final Path directory) {
        try (EmbeddedExchange exchange =
            EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).conclude())) {
            final TradingSession operator = exchange.logon(1, new EventListener() { });
            Stream.of(new DefineParticipant().participant(2), new DefineSession().newSession(2).participant(2),
                new DefineInstrument().instrument(1).tickSize(1).lotSize(1)).forEach(operator::submit);
            final TradingSession trader = exchange.logon(2, new EventListener() { });
            for (int id = 1; id <= 150; id++) {
                trader.submit(new NewOrder().instrument(1).clientOrderId(1, id).side(id % 2 == 0 ? Side.BUY : Side.SELL)
                    .limit(100 + id % 3).quantity(id).memo(id % 10 == 0 ? new byte[id] : null));
                trader.submit(new CancelOrder().instrument(1).clientOrderId(1, id - 5));
            }
            return exchange.sequence();
        }
    }

    @Test
    void shouldSendTheSameRecordsInBothFormsAndTheCompactOneOnlyOnRequest() {
        final ByteArrayOutputStream plain = new ByteArrayOutputStream();
        final ByteArrayOutputStream expanded = new ByteArrayOutputStream();
        messages.get(RELEASED).forEach(message -> plain.write(message, HEADER, message.length - HEADER));
        messages.get(ASKING).forEach(message -> entries.unpack(new UnsafeBuffer(message), HEADER,
            message.length - HEADER, (buffer, offset, length) -> expanded.writeBytes(bytes(buffer, offset, length))));

        assertThat(plain.toByteArray()).isEqualTo(journal.toByteArray());
        assertThat(expanded.toByteArray()).isEqualTo(journal.toByteArray());
        assertThat(templates(RELEASED)).containsOnly(LiveRecordsDecoder.TEMPLATE_ID);
        assertThat(templates(ASKING)).containsOnly(CompactRecordsDecoder.TEMPLATE_ID);
        assertThat(messages.get(ASKING).stream().mapToInt(message -> message.length).sum())
            .isLessThan(journal.size() / 3);
    }

    @Test
    void shouldStayWithinItsBuffersWhateverBytesArrive() {
        final long seed = Suite.seed();
        final Random random = new Random(seed);
        for (int round = 0; round < 2_000; round++) {
            final byte[] message = messages.get(ASKING).get(0).clone();
            message[HEADER + random.nextInt(message.length - HEADER)] = (byte) random.nextInt();
            entries.unpack(new UnsafeBuffer(message), HEADER, random.nextInt(message.length - HEADER),
                (buffer, offset, length) -> assertThat(offset + length).as("seed %d", seed)
                    .isBetween(offset + 1, buffer.capacity()));
        }
    }

    private Stream<Integer> templates(final long connection) {
        return messages.get(connection).stream()
            .map(message -> new MessageHeaderDecoder().wrap(new UnsafeBuffer(message), 0).templateId());
    }

    private static byte[] bytes(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }
}
