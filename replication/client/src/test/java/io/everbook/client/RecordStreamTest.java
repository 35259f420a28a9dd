package io.everbook.client;

import io.everbook.protocol.RecordHeaderDecoder;
import io.everbook.protocol.RecordHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class RecordStreamTest implements JournalListener {
    private static final int LENGTH = RecordHeaderEncoder.ENCODED_LENGTH + 2 * Long.BYTES;

    private final List<Long> told = new ArrayList<>();
    private final RecordStream stream = new RecordStream(this);

    @Test
    void shouldTellEachRecordOnceAndInOrderWhereverItComesFrom() {
        live(7, 8);
        stream.onCopied(records(3, 5), 0, LENGTH + 9);
        stream.onCopied(records(3, 5), LENGTH + 9, 2 * LENGTH - 9);
        assertThat(List.of(stream.gapFrom(), stream.gapTo())).containsExactly(6L, 6L);

        stream.onCopied(records(6, 7), 0, 2 * LENGTH);
        live(8, 9);
        assertThat(told).containsExactly(3L, 4L, 5L, 6L, 7L, 8L, 9L);
        assertThat(stream.hasGap()).isFalse();

        stream.onLive(10, records(0, 0), 0, 0);
        assertThat(stream.hasGap()).as("a record too long to come live").isTrue();
        assertThatThrownBy(() -> stream.onCopied(records(12, 12), 0, LENGTH)).hasMessageContaining("from sequence 10");
    }

    private void live(final int first, final int last) {
        stream.onLive(last, records(first, last), 0, (last - first + 1) * LENGTH);
    }

    private static UnsafeBuffer records(final int first, final int last) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[(last - first + 1) * LENGTH]);
        IntStream.rangeClosed(first, last).forEach(sequence ->
            new RecordHeaderEncoder().wrap(buffer, (sequence - first) * LENGTH).sequence(sequence).commandLength(3));
        return buffer;
    }

    @Override
    public void onRecord(final DirectBuffer buffer, final int offset, final int length) {
        told.add(new RecordHeaderDecoder().wrap(buffer, offset).sequence());
    }

    @Override
    public void onBeginning(final Path snapshot) {
    }

    @Override
    public void onLeader() {
    }

    @Override
    public void onTrouble(final String reason) {
    }
}
