package io.everbook.perpetuals;

import io.everbook.api.Command;
import io.everbook.api.EverbookException;
import io.everbook.api.TradingSession;
import io.everbook.perpetuals.wire.CommandType;
import io.everbook.protocol.ExtensionCommandDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class PriceFeedTest {
    private final List<String> sent = new ArrayList<>();
    private final List<EverbookException> failures = new ArrayList<>();
    private final PriceFeed feed =
        new PriceFeed(new Session(), Duration.ofNanos(10), Duration.ofNanos(25), failures::add);
    private long refusal = TradingSession.NOT_CONNECTED;
    private int room = Integer.MAX_VALUE;
    private long nowNs;

    @Test
    void shouldRepeatAPriceAtTheIntervalUntilItIsStale() {
        feed.source(3, () -> List.of(new PriceEntry(1, 500, 0, 100)));
        poll(100, 200);

        assertThat(sent).containsExactly("100: 3 [500]", "110: 3 [500]", "120: 3 [500]");
    }

    @Test
    void shouldSendNoBacklogAfterAnOutage() {
        feed.source(0, () -> List.of(new PriceEntry(1, nowNs, 0, nowNs)));
        room = 0;
        poll(100, 200);
        room = Integer.MAX_VALUE;
        poll(201, 202);

        assertThat(sent).containsExactly("201: 0 [181]", "202: 0 [202]");
    }

    @Test
    void shouldReachEverySourceThroughASmallWindowAndPastAFailingSource() {
        feed.source(0, () -> IntStream.rangeClosed(1, 8).mapToObj(id -> new PriceEntry(id, id, 0, nowNs)).toList())
            .source(1, () -> null).source(7, () -> List.of(new PriceEntry(1, 9, 0, nowNs)));
        for (int time = 100; time <= 120; time += 10) {
            room = 1;
            poll(time, time);
        }

        assertThat(sent).containsExactly("100: 0 [1, 2, 3, 4, 5, 6, 7]", "110: 0 [8]", "120: 7 [9]");
        assertThat(failures).singleElement().asString().contains("price source 1 failed");
    }

    @Test
    void shouldContinueWhenTheClockIsSetBackAndStopWhenTheSessionIsClosed() {
        feed.source(0, () -> List.of(new PriceEntry(1, 5, 0, nowNs)));
        room = 2;
        refusal = TradingSession.CLOSED;
        poll(900, 900);

        assertThatThrownBy(() -> poll(100, 110)).hasMessageContaining("session 9 is closed");
        assertThat(sent).containsExactly("900: 0 [5]", "100: 0 [5]");
        assertThatThrownBy(() -> feed.source(0, List::of)).hasMessageContaining("an unused number");
    }

    private void poll(final long fromNs, final long toNs) {
        LongStream.rangeClosed(fromNs, toNs).forEach(time -> {
            nowNs = time;
            feed.poll(time);
        });
    }

    private final class Session implements TradingSession {
        @Override
        public long submit(final Command<?> command) {
            if (room == 0) {
                return refusal;
            }
            room--;
            final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
            command.encode(buffer, 0, 1, session(), 1, nowNs);
            final ExtensionCommandDecoder prices =
                new ExtensionCommandDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
            sent.add(nowNs + ": " + prices.values(0) + " " + IntStream.range(0, (int) prices.values(1))
                .mapToObj(entry -> prices.values(CommandType.priceEntryIndex(entry) + 1)).toList());
            return sent.size();
        }

        @Override
        public int session() {
            return 9;
        }

        @Override
        public int poll() {
            return 0;
        }

        @Override
        public int unanswered() {
            return 0;
        }

        @Override
        public void close() {
        }
    }
}
