package io.everbook.feed;

import io.everbook.embedded.Retention;
import io.everbook.engine.rules.Rule;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.FeedTradeBustedDecoder;
import io.everbook.protocol.FeedTradeDecoder;
import io.everbook.protocol.MissedTradeDecoder;
import io.everbook.protocol.MissedTradesRequestDecoder;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * MDT-1: the tape of a receiver that was away for longer than packets are held.
 */
class MissedTradesTest {
    private static final long STEP_NS = 100_000;
    private static final int SMALL_STORE = 1 << 15;
    private static final int ROUNDS_MAX = 50_000;

    @TempDir
    Path directory;

    private final long seed = Suite.seed();
    private final LossyNetwork network = new LossyNetwork(seed, 10, 10, 300_000);
    private final Tape tape = new Tape();
    private final Tape whole = new Tape();
    private MarketHours market;
    private JournalReader reader;
    private MarketDataPublisher publisher;
    private boolean olderPublisher;

    private void open(final Retention retention) {
        System.out.println("missed trades: seed " + seed);
        market = new MarketHours(directory, retention, seed);
        reader = market.reader();
        publisher = new MarketDataPublisher(reader, 1, SMALL_STORE, this::broadcast);
        tape.receiver = new MarketDataReceiver(1, FeedChannel.TOP, ReceiverTimes.DEFAULT, tape, this::request);
        whole.receiver = new MarketDataReceiver(1, FeedChannel.TOP, ReceiverTimes.DEFAULT, whole,
            (channel, buffer, offset, length) -> publisher.onRequest(buffer, offset, length, (of, answer, at, size) ->
                whole.receiver.onPacket(answer, at, size, 0)));
        whole.receiver.poll(0);
        settle();
    }

    @AfterEach
    void close() {
        reader.close();
        market.close();
    }

    private void broadcast(
        final FeedChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        if (channel == FeedChannel.TOP) {
            whole.receiver.onPacket(buffer, offset, length, 0);
            network.send(buffer, offset, length, tape.receiver::onPacket);
        }
    }

    private void request(final FeedChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        if (!olderPublisher || buffer.getShort(offset + 2) != MissedTradesRequestDecoder.TEMPLATE_ID) {
            network.send(buffer, offset, length, (request, at, size, nowNs) ->
                publisher.onRequest(request, at, size, network.way(tape.receiver::onPacket)));
        }
    }

    private void settle() {
        int rounds = 0;
        do {
            assertThat(rounds++).as("seed " + seed).isLessThan(ROUNDS_MAX);
            publisher.poll(Integer.MAX_VALUE);
            publisher.heartbeat();
            network.advance(STEP_NS);
            tape.receiver.poll(network.nowNs());
        } while (tape.receiver.state() != ReceiverState.FOLLOWING || tape.receiver.sequence() < market.sequence()
            || tape.fetches > tape.ends.size());
    }

    /** An hour at once, of which it may miss something too. */
    private void follow() {
        market.run(1);
        settle();
    }

    private void beAway(final int hours) {
        network.cut(true);
        for (int i = 0; i < hours; i++) {
            market.run(1);
            publisher.poll(Integer.MAX_VALUE);
            network.advance(STEP_NS);
        }
        network.cut(false);
    }

    @Test
    @Rule("MDT-1")
    @Tag(Suite.MEDIUM)
    void shouldFetchTheTradesThatWereToldWhileItWasAway() {
        open(null);
        for (int i = 0; i < 3; i++) {
            follow();
            beAway(12);
            settle();
        }
        assertThat(tape.receiver.counts().snapshots()).isGreaterThan(1);
        assertThat(tape.missed).hasSizeGreaterThan(300);
        assertThat(tape.ends).hasSize(tape.fetches).allMatch(end -> end.endsWith("null"));
        assertThat(tape.all()).as("seed " + seed).isEqualTo(whole.all());
        assertThat(tape.missed).anyMatch(line -> line.contains("busted"))
            .anyMatch(line -> line.endsWith("NULL_VAL")).isSortedAccordingTo(Comparator.comparing(line ->
                line.substring(0, line.indexOf(' '))));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldSayWhatTheJournalHoldsNoMoreAndFetchTheRest() {
        open(new Retention(TimeUnit.HOURS.toNanos(3), 1));
        follow();
        tape.forgetFetches();
        beAway(8);
        for (final int told = whole.live.size(); whole.live.size() == told;) {
            beAway(1); // some hours have no trade, and one must be among the last
        }
        market.snapshot();
        final long asked = tape.receiver.sequence() + 1;
        settle();

        final long first = reader.firstSequence();
        assertThat(first).isGreaterThan(asked);
        assertThat(tape.ends).containsExactly(first + " to " + (tape.to) + ": the trades before sequence " + first
            + ": the journal begins there");
        assertThat(tape.missed).isNotEmpty().isEqualTo(whole.live.stream().filter(line ->
            line.compareTo(line(first, "")) >= 0 && line.compareTo(line(tape.to + 1, "")) < 0).toList());
    }

    @Test
    void shouldSayThatItAskedInVainWhereThePublisherDoesNotKnowTheQuestion() {
        open(null);
        follow();
        tape.forgetFetches();
        olderPublisher = true;
        beAway(6);
        settle();

        assertThat(tape.missed).isEmpty();
        assertThat(tape.ends).hasSize(1).allMatch(end -> end.contains("no publisher returned the trades"));
    }

    @Test
    void shouldFetchWhatWasToldBeforeItStartedAndRefuseWhatIsStillToCome() {
        open(null);
        for (int round = 0; round < 10 && whole.live.size() <= 100; round++) {
            market.run(6);
            settle();
        }
        tape.forgetFetches();
        tape.fetches++;
        tape.receiver.fetchTrades(1, market.sequence());
        settle();

        assertThat(tape.missed).hasSizeGreaterThan(100).isEqualTo(whole.live);
        assertThatThrownBy(() -> tape.receiver.fetchTrades(1, market.sequence() + 1))
            .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("sequences 1 to " + market.sequence());
    }

    private static String line(final long sequence, final String what) {
        return String.format("%09d %s", sequence, what);
    }

    /** Trades and busts, live ones and those fetched, in lines that sort by record. */
    private static final class Tape implements MarketDataListener {
        private final List<String> live = new ArrayList<>();
        private final List<String> event = new ArrayList<>();
        private final List<String> missed = new ArrayList<>();
        private final List<String> ends = new ArrayList<>();
        private MarketDataReceiver receiver;
        private int fetches;
        private long to;

        private void forgetFetches() {
            fetches = 0;
            missed.clear();
            ends.clear();
        }

        private List<String> all() {
            final List<String> all = new ArrayList<>(live);
            all.addAll(missed);
            all.sort(null);
            return all;
        }

        @Override
        public void onTrade(final FollowedInstrument instrument, final FeedTradeDecoder message) {
            event.add(trade(instrument.facts().id(), message.tradeId(), message.price(), message.quantity(),
                message.aggressorSide()));
        }

        @Override
        public void onTradeBusted(final FollowedInstrument instrument, final FeedTradeBustedDecoder message) {
            event.add("busted " + message.correctedPrice() + ' ' + trade(instrument.facts().id(), message.tradeId(),
                message.price(), message.quantity(), Side.NULL_VAL));
        }

        @Override
        public void onEndOfEvent(final long sequence, final long timeNs) {
            event.forEach(what -> live.add(line(sequence, what)));
            event.clear();
        }

        /** What was told of a record that the snapshot cuts short. */
        @Override
        public void onBooksReset() {
            onEndOfEvent(receiver.sequence(), 0);
        }

        @Override
        public void onTradesMissed(final long fromSequence, final long toSequence) {
            fetches++;
            to = toSequence;
            receiver.fetchTrades(fromSequence, toSequence);
        }

        @Override
        public void onMissedTrade(final MissedTradeDecoder message) {
            missed.add(line(message.sequence(), (message.busted() == 1 ? "busted " + message.correctedPrice() + ' '
                : "") + trade(message.instrument(), message.tradeId(), message.price(), message.quantity(),
                message.aggressorSide())));
        }

        @Override
        public void onMissedTradesEnd(final long fromSequence, final long toSequence, final String missing) {
            ends.add(fromSequence + " to " + toSequence + ": " + missing);
        }

        private static String trade(
            final int instrument, final long id, final long price, final long quantity, final Side aggressor) {
            return instrument + " " + id + ' ' + price + ' ' + quantity + ' ' + aggressor;
        }
    }
}
