package io.everbook.feed;

import io.everbook.journal.JournalReader;
import io.everbook.protocol.ExecutionReportDecoder;
import io.everbook.protocol.FeedChannel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Receivers whose source dies, and comes back.
 */
class SilentSourceTest {
    private static final long HEARTBEAT_NS = 100_000_000;
    private static final long SILENCE_NS = ReceiverTimes.SILENCE_DEFAULT_NS;

    @TempDir
    Path directory;

    private final List<byte[]> wire = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private FeedMarket market;
    private JournalReader reader;
    private MarketDataPublisher publisher;
    private MarketDataReceiver receiver;
    private long nowNs = 7 * HEARTBEAT_NS;
    private boolean dead;

    @BeforeEach
    void open() {
        market = new FeedMarket(directory, 5);
        market.run(50);
        reader = market.reader();
        publisher = new MarketDataPublisher(reader, 1, this::send);
        publisher.catchUp(Integer.MAX_VALUE);
        receiver = new MarketDataReceiver(1, FeedChannel.LEVELS, ReceiverTimes.DEFAULT, new MarketDataListener() {
            @Override
            public void onReceiverState(final ReceiverState before, final ReceiverState now, final String why) {
                told.add(before + " " + now + ": " + why);
            }
        }, (channel, buffer, offset, length) -> {
            if (!dead) {
                publisher.onRequest(buffer, offset, length, this::send);
            }
        });
    }

    @AfterEach
    void close() {
        reader.close();
        market.close();
    }

    private void send(final FeedChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        if (channel == FeedChannel.LEVELS) {
            keep(buffer, offset, length);
        }
    }

    private void keep(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        wire.add(bytes);
    }

    /** A heartbeat's interval: polls, then what has come. */
    private void pass() {
        nowNs += HEARTBEAT_NS;
        if (!dead) {
            publisher.poll(Integer.MAX_VALUE);
            publisher.heartbeat();
        }
        receiver.poll(nowNs);
        for (final byte[] bytes : List.copyOf(wire)) {
            receiver.onPacket(new UnsafeBuffer(bytes), 0, bytes.length, nowNs);
        }
        wire.clear();
    }

    private void pass(final long ns) {
        for (long passed = 0; passed < ns; passed += HEARTBEAT_NS) {
            pass();
        }
    }

    @Test
    void shouldSayThatItsSourceIsSilentAndFollowAgainWhenItIsHeard() {
        assertThat(receiver.lastHeardNs()).isEqualTo(Long.MIN_VALUE);
        pass(2 * SILENCE_NS);
        assertThat(receiver.state()).isEqualTo(ReceiverState.FOLLOWING);
        final long heardNs = nowNs;
        told.clear();

        dead = true;
        pass(SILENCE_NS);
        assertThat(receiver.state()).isEqualTo(ReceiverState.FOLLOWING);
        pass(3_600 * HEARTBEAT_NS);
        assertThat(receiver.state()).isEqualTo(ReceiverState.STALE);
        assertThat(receiver.lastHeardNs()).isEqualTo(heardNs);
        assertThat(told).containsExactly(
            "FOLLOWING STALE: its source has stopped sending: last message 600 ms ago, delivered through"
            + " sequence " + market.exchange().sequence());

        market.run(50);
        dead = false;
        pass(SILENCE_NS);
        assertThat(receiver.state()).isEqualTo(ReceiverState.FOLLOWING);
        assertThat(receiver.sequence()).isEqualTo(market.exchange().sequence());
        assertThat(told.get(1)).isEqualTo("STALE FOLLOWING: its source is sending again");
    }

    @Test
    void shouldNotTakeAPauseOfItsOwnForSilence() {
        pass(2 * SILENCE_NS);
        told.clear();
        nowNs += 10 * SILENCE_NS;
        pass();
        assertThat(told).isEmpty();
    }

    @Test
    void shouldSayThatNothingEverCame() {
        dead = true;
        pass(3 * SILENCE_NS);
        assertThat(receiver.state()).isEqualTo(ReceiverState.STALE);
        assertThat(told).containsExactly(
            "JOINING STALE: nothing has been received from its source since the start, 600 ms ago,"
                + " delivered through sequence 0");

        dead = false;
        pass(SILENCE_NS);
        assertThat(receiver.state()).isEqualTo(ReceiverState.FOLLOWING);
    }

    @Test
    void shouldSayThatADropCopyIsSilentAndGoOnWhenItIsHeard() {
        final List<Long> reports = new ArrayList<>();
        try (JournalReader own = market.reader()) {
            final DropCopyPublisher source = new DropCopyPublisher(own, this::keep);
            final DropCopyReceiver copy = new DropCopyReceiver(1, 0, 0, 0, HEARTBEAT_NS, SILENCE_NS,
                new DropCopyListener() {
                    @Override
                    public void onExecutionReport(final ExecutionReportDecoder report) {
                        reports.add(report.executionId());
                    }

                    @Override
                    public void onReceiverState(final ReceiverState before, final ReceiverState now, final String why) {
                        told.add(before + " " + now + ": " + why);
                    }
                }, (buffer, offset, length) -> {
                    if (!dead) {
                        source.onRequest(buffer, offset, length, 0);
                    }
                });
            pass(copy, source, SILENCE_NS);
            final int before = reports.size();
            assertThat(copy.state()).isEqualTo(ReceiverState.FOLLOWING);
            assertThat(copy.lastHeardNs()).isEqualTo(nowNs);

            dead = true;
            market.run(50);
            pass(copy, source, 3 * SILENCE_NS);
            assertThat(copy.state()).isEqualTo(ReceiverState.STALE);

            dead = false;
            pass(copy, source, 2 * SILENCE_NS);
            assertThat(copy.state()).isEqualTo(ReceiverState.FOLLOWING);
            assertThat(reports).hasSizeGreaterThan(before);
            assertThat(told).containsExactly("JOINING FOLLOWING: nothing is missing",
                "FOLLOWING STALE: its source has stopped sending: last message 600 ms ago",
                "STALE FOLLOWING: its source is sending again");
        }
    }

    private void pass(final DropCopyReceiver copy, final DropCopyPublisher source, final long ns) {
        for (long passed = 0; passed < ns; passed += HEARTBEAT_NS) {
            nowNs += HEARTBEAT_NS;
            copy.poll(nowNs);
            if (!dead) {
                source.poll(Integer.MAX_VALUE);
                source.heartbeat();
            }
            for (final byte[] bytes : List.copyOf(wire)) {
                copy.onMessage(new UnsafeBuffer(bytes), 0, bytes.length, nowNs);
            }
            wire.clear();
        }
    }
}
