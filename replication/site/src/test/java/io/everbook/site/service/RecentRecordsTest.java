package io.everbook.site.service;

import io.everbook.journal.RecordLayout;
import io.everbook.journal.RecordView;
import io.everbook.protocol.LiveRecordsEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;

class RecentRecordsTest {
    private static final int LENGTH = 1_000;
    private static final int LAST = 2_000;

    private final RecentRecords recent = new RecentRecords();

    @Test
    void shouldReturnExactlyTheRecordsThatAreNotOverwritten() {
        add(1, LAST);

        for (long sequence = 0; sequence <= LAST + 1; sequence++) {
            final RecordView record = recent.find(sequence);
            assertThat(record != null).as("has record " + sequence)
                .isEqualTo(sequence <= LAST && sequence > LAST - RecentRecords.CAPACITY / LENGTH);
            for (int at = 0; record != null && at < LENGTH; at += Long.BYTES) {
                assertThat(record.buffer().getLong(record.offset() + at)).isEqualTo(sequence);
            }
        }
    }

    @Test
    void shouldRepeatABoundedRunOfTheNewestRecordsToASubscriber() {
        add(1, LAST);
        assertThat(repeated(LAST)).isEqualTo(LongStream.rangeClosed(LAST - 131, LAST).boxed().toList());

        add(LAST + 2, LAST + 3);
        assertThat(repeated(LAST + 3)).containsExactly(LAST + 2L, LAST + 3L);
    }

    private List<Long> repeated(final long last) {
        final List<Long> sequences = new ArrayList<>();
        final int header = MessageHeaderEncoder.ENCODED_LENGTH + LiveRecordsEncoder.BLOCK_LENGTH;
        final RecordEgress egress = new RecordEgress((connection, buffer, offset, length) -> {
            for (int at = header; at < length; at += LENGTH) {
                sequences.add(buffer.getLong(offset + at));
            }
            return 1;
        });
        egress.follows(1, true);
        egress.repeat(recent, last);
        egress.flush();
        return sequences;
    }

    /** Every word of a record is its sequence. */
    private void add(final long first, final long last) {
        final UnsafeBuffer record = new UnsafeBuffer(new byte[LENGTH]);
        for (long sequence = first; sequence <= last; sequence++) {
            for (int at = 0; at < LENGTH; at += Long.BYTES) {
                record.putLong(at, sequence);
            }
            recent.add(sequence, record, 0, LENGTH - RecordLayout.CHECKSUM_LENGTH, sequence);
        }
    }
}
