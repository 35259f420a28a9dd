package io.everbook.client;

import io.everbook.api.CommandBatchWriter;
import io.everbook.api.TradingSession;
import io.everbook.api.internal.Feature;
import io.everbook.protocol.LeaderMovingEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static io.everbook.client.ScriptedClient.config;
import static io.everbook.client.ScriptedClient.loggedOn;
import static io.everbook.client.ScriptedClient.numbers;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Commands are batched on request, under load and when they are resent.
 */
class BatchingTest {
    private static final int ORDER_LENGTH = 88;

    @Test
    void shouldSendEachCommandAtOnceUnlessToldOtherwise() {
        final ScriptedClient c = loggedOn().submit(3);

        assertThat(c.link.ingress).extracting(message -> message.length)
            .containsExactly(ORDER_LENGTH, ORDER_LENGTH, ORDER_LENGTH);
    }

    @Test
    void shouldSendWithTheNextPollWhatWasSubmittedSinceTheLast() {
        final ScriptedClient c = batching(new RecordingListener()).submit(10);
        assertThat(c.link.ingress).isEmpty();
        c.poll(1);

        assertThat(c.link.ingress).hasSize(1);
        c.run(1);
        assertThat(c.listener.answered).isEqualTo(numbers(1, 10));
        assertThat(c.client.counter(ClientCounter.RESENDS)).isZero();
    }

    @Test
    void shouldSendALoneCommandAsItIsBeforeCompactBatches() {
        final ScriptedClient c = batchingPlainly().submit(1).poll(1);

        assertThat(c.link.ingress).extracting(message -> message.length).containsExactly(ORDER_LENGTH);
        assertThat(c.run(1).listener.answered).containsExactly(1L);
    }

    @Test
    void shouldSendAPacketThatIsFullAtOnce() {
        final ScriptedClient c = batchingPlainly().submit(ScriptedExchange.WINDOW);
        assertThat(c.link.ingress).hasSize(1);
        c.poll(1);

        assertThat(c.submit()).isEqualTo(TradingSession.WINDOW_FULL);
        assertThat(c.link.ingress).hasSize(2).allMatch(message -> message.length <= CommandBatchWriter.MAX_LENGTH);
        assertThat(c.run(1).listener.answered).isEqualTo(numbers(1, ScriptedExchange.WINDOW));
    }

    @Test
    void shouldSendWhatTheListenerSubmitsWithinTheSamePoll() {
        final ScriptedClient[] reacting = new ScriptedClient[1];
        final ScriptedClient c = batching(new RecordingListener() {
            @Override
            public void onOrderAccepted(final OrderAcceptedDecoder event) {
                super.onOrderAccepted(event);
                if (event.commandNumber() <= 3) {
                    reacting[0].submit(2);
                }
            }
        });
        reacting[0] = c;
        c.submit(3).poll(1).link.sequenceAll();
        c.poll(1);

        assertThat(c.link.ingress).hasSize(1);
        assertThat(c.run(1).listener.answered).isEqualTo(numbers(1, 9));
    }

    @Test
    void shouldWaitOutBackPressureInTheWindow() {
        final ScriptedClient c = batching(new RecordingListener());
        c.link.backPressured = true;
        c.submit(5).poll(3).submit(5).poll(3);
        assertThat(c.link.ingress).isEmpty();
        c.link.backPressured = false;

        assertThat(c.run(1).listener.answered).isEqualTo(numbers(1, 10));
        assertThat(c.client.counter(ClientCounter.RESENDS)).isZero();
    }

    @Test
    void shouldKeepWhatIsSubmittedWhileTheLeadershipMoves() {
        final ScriptedClient c = batching(new RecordingListener());
        c.link.egress.add(leaderMoving());
        c.tick(1).submit(2).tick(1);
        assertThat(c.link.ingress).isEmpty();
        c.link.killLeader();
        c.tick(100);
        c.link.electLeader();

        assertThat(c.run(5).listener.answered).isEqualTo(numbers(1, 2));
        assertThat(c.client.counter(ClientCounter.RESENDS)).isZero();
    }

    @Test
    void shouldSendWhatIsLeftWhenItIsClosed() {
        final ScriptedClient c = batching(new RecordingListener()).submit(2);
        final List<byte[]> sent = new ArrayList<>();
        c.link.onDisconnect = () -> sent.addAll(c.link.ingress);
        c.close();

        assertThat(sent).hasSize(1);
    }

    @Test
    void shouldSendAgainInAsFewMessagesAsHoldThem() {
        final ScriptedClient c = loggedOn().submit(10);
        c.link.killLeader();
        c.tick(1);
        c.link.electLeader();
        c.tick(1);
        c.link.sequenceAll();
        c.tick(1);

        assertThat(c.link.ingress).hasSize(1);
        assertThat(c.client.counter(ClientCounter.RESENDS)).isEqualTo(10);
        assertThat(c.run(5).listener.answered).isEqualTo(numbers(1, 10));
    }

    @Test
    void shouldSendCompactBatchesOnlyAfterReceivingOneOnTheSameConnection() {
        final ScriptedClient c = batchingPlainly();
        c.link.logicVersion = Feature.COMPACT_BATCHES.since();
        assertThat(c.submit(10).poll(1).link.ingress.getFirst()).hasSizeGreaterThan(10 * ORDER_LENGTH);
        assertThat(c.run(1).submit(10).poll(1).link.ingress.getFirst()).hasSizeLessThan(2 * ORDER_LENGTH);

        c.link.lose("a promotion has lost the upgrade");
        c.link.logicVersion = Feature.COMPACT_BATCHES.since() - 1;

        assertThat(c.run(500).listener.answered).isEqualTo(numbers(1, 20));
    }

    @Test
    void shouldBatchUnderLoadButSendTheFirstCommandImmediately() {
        final ScriptedClient c = underLoad(config()).submit(10);

        assertThat(c.link.ingress).hasSize(1);
        assertThat(c.poll(1).link.ingress).hasSize(2);
        assertThat(c.run(1).client.unanswered()).isZero();
    }

    @Test
    void shouldSendImmediatelyOnceTheLoadOrThePollingHasStopped() {
        assertThat(underLoad(config()).tick(20).submit(10).link.ingress).hasSize(10);
        assertThat(underLoad(config()).pause(1).submit(10).link.ingress).hasSize(10);
    }

    @Test
    void shouldNeverBatchIfBatchingIsSwitchedOff() {
        assertThat(underLoad(config().batching(false)).submit(10).link.ingress).hasSize(10);
    }

    private static ScriptedClient underLoad(final ClientConfig config) {
        final ScriptedClient c =
            new ScriptedClient(new ScriptedExchange(), config, new RecordingListener()).logOn();
        for (int millis = 0; millis < 15; millis++) {
            c.submit(10).run(1);
        }
        return c;
    }

    private static ScriptedClient batching(final RecordingListener listener) {
        return new ScriptedClient(
            new ScriptedExchange(), config().batching(true), listener).logOn();
    }

    /** Logs on at a logic version without compact batches, where a command has a fixed length. */
    private static ScriptedClient batchingPlainly() {
        final ScriptedClient c = new ScriptedClient(
            new ScriptedExchange(), config().batching(true), new RecordingListener());
        c.link.logicVersion = Feature.COMPACT_BATCHES.since() - 1;
        return c.logOn();
    }

    private static byte[] leaderMoving() {
        final UnsafeBuffer message = new UnsafeBuffer(
            new byte[MessageHeaderEncoder.ENCODED_LENGTH + LeaderMovingEncoder.BLOCK_LENGTH]);
        new LeaderMovingEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder()).target(2);
        return message.byteArray();
    }
}
