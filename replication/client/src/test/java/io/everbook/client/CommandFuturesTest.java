package io.everbook.client;

import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.api.EncodedCommand;
import io.everbook.api.InDoubtException;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.api.NotTakenException;
import io.everbook.api.SetClientIdWindow;
import io.everbook.api.TradingSession;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.EventHeaderEncoder;
import io.everbook.protocol.MassCancelDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.SetClientIdWindowDecoder;
import io.everbook.protocol.Side;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.assertj.core.api.Assertions.assertThat;

class CommandFuturesTest {
    private static final int WINDOW = SetClientIdWindowDecoder.TEMPLATE_ID;
    private static final int ORDER = NewOrderDecoder.TEMPLATE_ID;

    private final ClientConfig config = ScriptedClient.config().lossListener(loss -> { });
    private final ScriptedClient script =
        new ScriptedClient(new ScriptedExchange(), config, new RecordingListener());
    private final CommandFutures futures = new CommandFutures(script.client, config);

    @BeforeEach
    void logOn() {
        script.client.agent().tap(futures);
        script.logOn();
    }

    @Test
    void shouldSetTheClientIdWindowOnceBeforeTheFirstOrder() {
        submit(new MassCancel());
        order();
        final CompletableFuture<CommandOutcome> last = order();
        roundTrip();

        assertThat(templates()).containsExactly(MassCancelDecoder.TEMPLATE_ID, WINDOW, ORDER, ORDER);
        assertThat(last.getNow(null).commandNumber()).isEqualTo(4);
        assertThat(script.exchange.testRequests).isZero();
    }

    @Test
    void shouldKeepTheApplicationsOwnWindow() {
        submit(new SetClientIdWindow().orders(0));
        order();
        roundTrip();

        assertThat(templates()).containsExactly(WINDOW, ORDER);
    }

    @Test
    void shouldSendOneTestRequestIfTheLastRecordEndsWithAnotherSessionsEvent() {
        script.link.losesEgress = CommandFuturesTest::clearLastOfRecord;
        final CompletableFuture<CommandOutcome> first = order();
        final CompletableFuture<CommandOutcome> second = order();
        roundTrip();
        assertThat(first).isCompleted();
        assertThat(second).isNotDone();

        step();
        roundTrip();
        assertThat(second).isCompleted();
        assertThat(script.exchange.testRequests).isEqualTo(1);
    }

    @Test
    void shouldWaitForMissedEventsThatATestResponseReveals() {
        script.link.losesEgress = CommandFuturesTest::clearLastOfRecord;
        final CompletableFuture<CommandOutcome> order = order();
        roundTrip();
        Arrays.fill(script.inquiries.sites, ScriptedInquiries.Behaviour.SILENT);
        script.link.egressOpen = false;
        script.exchange.sequence--;
        script.exchange.trade();
        script.link.egressOpen = true;
        roundTrip();
        assertThat(order).isNotDone();

        Arrays.fill(script.inquiries.sites, ScriptedInquiries.Behaviour.ANSWERS);
        script.run(500);
        step();
        assertThat(order).isCompleted();
    }

    @Test
    void shouldNotCompleteFromARecordThatAPromotionLost() {
        script.link.losesEgress = CommandFuturesTest::clearLastOfRecord;
        final CompletableFuture<CommandOutcome> order = order();
        roundTrip();
        script.link.lose("the sites are gone");
        script.exchange.promote(0, 0);
        script.exchange.sequence = 100;
        script.run(100);
        step();
        roundTrip();

        assertThat(order.getNow(null).sequence()).isGreaterThan(100);
        order();
        roundTrip();
        assertThat(templates()).as("the window was lost too").endsWith(WINDOW, ORDER);
    }

    @Test
    void shouldDistinguishASentCommandFromAnUnsentOneAfterTheTimeout() {
        final CompletableFuture<CommandOutcome> sent = order();
        step();
        script.link.killLeader();
        final CompletableFuture<CommandOutcome> unsent = order();
        script.tick(9_999);
        step();
        assertThat(List.of(sent, unsent)).noneMatch(CompletableFuture::isDone);

        script.tick(1);
        step();
        assertThat(failure(sent)).isInstanceOf(InDoubtException.class).hasMessageContaining("command 2");
        assertThat(((NotTakenException) failure(unsent)).code()).isEqualTo(TradingSession.NOT_CONNECTED);

        script.link.electLeader();
        script.run(100);
        final CompletableFuture<CommandOutcome> later = order();
        roundTrip();
        assertThat(later.getNow(null).commandNumber()).isEqualTo(3);
        assertThat(templates()).containsExactly(WINDOW, ORDER, ORDER);
    }

    @Test
    void shouldNameTheLastConnectionsFailureWhileItConnectsAgain() {
        script.link.lose("failed authentication");
        script.poll(1);
        final CompletableFuture<CommandOutcome> order = order();
        script.tick(10_000);
        futures.send(config.nanoClock().nanoTime());

        assertThat(failure(order)).hasMessageContaining("CONNECTING (failed authentication)");
    }

    @Test
    void shouldFailOnlyTheCommandWhoseResponseHasAnUnknownValue() {
        final CompletableFuture<CommandOutcome> first = order();
        step();
        script.link.sequenceAll();
        final int side = MessageHeaderDecoder.ENCODED_LENGTH + OrderAcceptedDecoder.sideEncodingOffset();
        script.link.egress.getLast()[side] = 9;
        final CompletableFuture<CommandOutcome> second = order();
        roundTrip();

        assertThat(failure(first)).isInstanceOf(InDoubtException.class).hasMessageContaining("upgrade the client");
        assertThat(second).isCompleted();
    }

    @Test
    void shouldRefuseACommandAtOnceWhenTheQueueIsFull() {
        for (int i = 0; i < AsyncClient.QUEUE_CAPACITY; i++) {
            assertThat(order().isDone()).isFalse();
        }

        assertThat(((NotTakenException) failure(order())).code()).isEqualTo(TradingSession.BACK_PRESSURED);
    }

    private static boolean clearLastOfRecord(final byte[] event) {
        final UnsafeBuffer buffer = new UnsafeBuffer(event);
        final boolean terminal =
            new EventHeaderDecoder().wrap(buffer, MessageHeaderDecoder.ENCODED_LENGTH).flags().terminal();
        new EventHeaderEncoder().wrap(buffer, MessageHeaderDecoder.ENCODED_LENGTH).flags().clear().terminal(terminal);
        return false;
    }

    private static Throwable failure(final CompletableFuture<?> future) {
        return future.handle((outcome, failure) -> failure).getNow(null);
    }

    private List<Integer> templates() {
        return script.exchange.commands.stream()
            .map(command -> new MessageHeaderDecoder().wrap(new UnsafeBuffer(command), 0).templateId()).toList();
    }

    private CompletableFuture<CommandOutcome> order() {
        return submit(new NewOrder().side(Side.BUY).limit(100).quantity(1));
    }

    private CompletableFuture<CommandOutcome> submit(final Command<?> command) {
        final CompletableFuture<CommandOutcome> future = new CompletableFuture<>();
        futures.add(new EncodedCommand(command, 1, ScriptedExchange.SESSION), future);
        return future;
    }

    private void roundTrip() {
        step();
        script.link.sequenceAll();
        step();
    }

    private void step() {
        futures.send(config.nanoClock().nanoTime());
        script.poll(1);
        futures.complete(config.nanoClock().nanoTime());
    }
}
