package io.everbook.gateway.binary;

import io.everbook.gateway.state.ExchangeView;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.EventHeaderEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;

class EventStoreTest {
    private static final int LENGTH = 120;
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;

    @TempDir
    private Path directory;

    @Test
    void shouldReplayFromEveryKeptNumberAndRefuseTheOverwrittenOnes() {
        try (EventStore store = open()) {
            LongStream.rangeClosed(1, 10_000).forEach(number -> {
                add(store, 2, number, number);
                add(store, 3, number, number);
            });
            final long first = store.firstKept(2, 1);

            assertThat(first).as("a megabyte holds about 7,500 events").isBetween(6_000L, 6_500L);
            assertThat(store.replay(2, first - 1, (buffer, offset, length) -> { })).isFalse();
            for (long from = first; from <= 10_000; from += 37) {
                final List<Long> numbers = new ArrayList<>();
                assertThat(store.replay(2, from, (buffer, offset, length) ->
                    numbers.add(new EventHeaderDecoder().wrap(buffer, offset + BLOCK).eventNumber()))).isTrue();
                assertThat(numbers).isEqualTo(LongStream.range(from, Math.min(10_001, from + 128)).boxed().toList());
                assertThat(store.firstKept(2, from)).isEqualTo(from);
            }
        }
    }

    @Test
    void shouldFindTheEndOfAGenerationOnlyIfItHasReadIt() {
        try (EventStore store = open()) {
            store.onGeneration(4, 1);
            store.onGeneration(9, 700);
            LongStream.rangeClosed(1, 1_000).forEach(number -> add(store, 2, number, 2 * number));
            LongStream.rangeClosed(50, 60).forEach(number -> add(store, 3, number, 2_000 + number));

            assertThat(store.firstAfter(2, 4)).isEqualTo(350);
            assertThat(store.firstAfter(2, 5)).as("another branch").isEqualTo(EventStore.NONE);
            assertThat(store.firstAfter(3, 4)).as("earlier events are missing").isEqualTo(EventStore.NONE);
        }
    }

    private EventStore open() {
        return new EventStore(new ExchangeView(Map.of(), 1), directory, 1);
    }

    private static void add(final EventStore store, final int session, final long number, final long sequence) {
        final UnsafeBuffer event = new UnsafeBuffer(new byte[LENGTH]);
        new EventHeaderEncoder().wrap(event, BLOCK).session(session).eventNumber(number).sequence(sequence);
        store.add(session, number, event, 0, LENGTH);
    }
}
