package io.everbook.client;

import io.everbook.api.Bytes32;
import io.everbook.api.CancelWithdrawal;
import io.everbook.api.Epoch;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.ResumeChannel;
import io.everbook.api.Withdrawal;
import io.everbook.client.history.Lineage;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.LostCommandDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NewOrderDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * What a session makes of a promotion.
 */
class LossTest {
    private final List<Loss> losses = new ArrayList<>();
    private final ScriptedExchange exchange = new ScriptedExchange();

    @ParameterizedTest
    @EnumSource(InDoubt.class)
    void shouldTellWhatIsLostAndKeepTheNumbersOfWhatWasNeverSequenced(final InDoubt inDoubt) {
        final ScriptedClient c = client(telling().inDoubt(inDoubt)).submit(5).run(1).submit(2);
        c.listener.events.clear();
        promote(c, 3, 3);

        assertThat(losses).containsExactly(new Loss(ScriptedExchange.SESSION, 4, 4, 5, 4, 5));
        assertThat(exchange.commands.stream().skip(3).map(bytes -> (int) bytes[2])).containsExactly(
            LostCommandDecoder.TEMPLATE_ID, LostCommandDecoder.TEMPLATE_ID, NewOrderDecoder.TEMPLATE_ID,
            NewOrderDecoder.TEMPLATE_ID);
        assertThat(c.listener.events).containsExactly(4L, 5L, 6L, 7L);
        assertThat(Stream.of(3, 4, 5, 6).map(c.client::fate))
            .containsExactly(CommandFate.ANSWERED, CommandFate.LOST, CommandFate.LOST, CommandFate.ANSWERED);
        assertThat(c.submit()).isEqualTo(8);
    }

    @Test
    void shouldTellALostFillThoughTheNewGenerationHasAsManyEvents() {
        final ScriptedClient c = client(telling()).submit(1).run(1);
        exchange.trade();
        c.run(1);
        exchange.promote(1, 1);
        exchange.trade();
        c.link.lose("promotion");
        c.run(100);

        assertThat(losses).extracting(Loss::commands, Loss::firstEvent, Loss::events)
            .containsExactly(tuple(0L, 2L, 1L));
        assertThat(c.listener.events).containsExactly(1L, 2L, 2L);
    }

    @Test
    void shouldSendStandInsAgainThatALostConnectionTookAlong() {
        final ScriptedClient c = justToldOfALoss();
        c.link.lose("failover");
        c.run(100);

        assertThat(losses).hasSize(1);
        assertThat(exchange.commands).hasSize(5);
        assertThat(c.client.state()).isEqualTo(ClientState.LOGGED_ON);
    }

    @Test
    void shouldNotReportACommandAgainIfTheNextGenerationBeginsBeforeItsStandIn() {
        final ScriptedClient c = justToldOfALoss();
        promote(c, 3, 3);

        assertThat(losses).extracting(Loss::firstCommand, Loss::lastCommand).containsExactly(tuple(4L, 5L));
        assertThat(exchange.commands).hasSize(5);
    }

    @Test
    void shouldTellNothingWhereAllWasKept() {
        final ScriptedClient c = client(telling()).submit(2).run(1).submit(1);
        promote(c, 2, 2);

        assertThat(losses).isEmpty();
        assertThat(c.listener.answered).containsExactly(1L, 2L, 3L);
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1", ", 1"})
    void shouldResendARequestOrAResumeAsStaleUnlessTheMigrationWasPlanned(final Boolean isPlanned, final long until) {
        final RequestWithdrawal request =
            new RequestWithdrawal().terms(new Withdrawal(new UUID(0, 1), 5, 1, 100, 0, 1, Bytes32.ZERO));
        final ScriptedClient c = client(telling().inDoubt(InDoubt.ASK_BY_RESEND));
        c.client.submit(request);
        c.link.losesEgress = message -> true;
        c.run(1);
        c.link.losesEgress = message -> false;
        List.of(request, new CancelWithdrawal(), new ResumeChannel()).forEach(c.client::submit);
        exchange.promote(1, 1);
        exchange.lineage = isPlanned == null ? null
            : Lineage.FIRST.extend(new Lineage.Link(Epoch.generation(exchange.epoch), 2, 0, 0, isPlanned, false));
        c.link.lose("new generation");
        c.run(100);

        assertThat(exchange.commands).map(bytes -> new CommandHeaderDecoder()
            .wrap(new UnsafeBuffer(bytes), MessageHeaderDecoder.ENCODED_LENGTH).validUntilNs())
            .containsExactly(0L, until, 0L, until);
        assertThat(c.client.counter(ClientCounter.REPEATS_ANSWERED)).as("the kept request is unchanged").isOne();
    }

    @Test
    void shouldTellAProcessThatResumesWithItsEpoch() {
        final ScriptedClient before = client(telling()).submit(5).run(1);
        before.close();
        exchange.promote(3, 3);
        exchange.trade();
        final ScriptedClient after = client(telling().epoch(before.client.epoch()).resumeFromEvent(6)).run(100);

        assertThat(losses).extracting(Loss::firstEvent, Loss::lastEvent).containsExactly(tuple(4L, 5L));
        assertThat(after.listener.events).containsExactly(4L);
    }

    @Test
    void shouldNotGoOnWithoutKnowingWhatWasKept() {
        final ScriptedClient c = client(telling()).submit(2).run(1);
        exchange.promote(2, 2);
        exchange.kept = null;
        c.link.lose("promotion");
        assertThat(c.run(100).client.state()).isEqualTo(ClientState.LOGGING_ON);

        exchange.kept = new long[] {-1, 0, 0};
        assertThat(c.run(1_000).client.state()).isEqualTo(ClientState.DIVERGED);
        assertThat(losses).isEmpty();
    }

    private ClientConfig telling() {
        return ScriptedClient.config().lossListener(losses::add);
    }

    private ScriptedClient client(final ClientConfig config) {
        return new ScriptedClient(exchange, config, new RecordingListener()).logOn();
    }

    private void promote(final ScriptedClient c, final int commands, final int events) {
        exchange.promote(commands, events);
        c.link.lose("promotion");
        c.run(100);
    }

    private ScriptedClient justToldOfALoss() {
        final ScriptedClient c = client(telling()).submit(5).run(1);
        exchange.promote(3, 3);
        c.link.lose("promotion");
        for (int ms = 0; ms < 100 && losses.isEmpty(); ms++) {
            c.link.sequenceAll();
            c.tick(1);
        }
        return c;
    }
}
