package io.everbook.site.service;

import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.ScheduleInstrumentState;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.Genesis;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.LogonEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.site.LoneLeader;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Design rule 6: one timer of the cluster's for the engine's next due time, set again by whoever comes to lead.
 */
class DueTimerTest {
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
    @TempDir
    private Path directory;
    private LoneLeader site;
    private long number;

    @BeforeEach
    void lead() {
        site = new LoneLeader(directory, Genesis.OPERATOR_PARTICIPANT, StopPoints.NONE);
        new LogonEncoder().wrapAndApplyHeader(command, 0, new MessageHeaderEncoder())
            .header().session(Genesis.OPERATOR_SESSION).partition(1);
        site.bring(command, 0, MessageHeaderEncoder.ENCODED_LENGTH + LogonEncoder.BLOCK_LENGTH);
        send(new DefineInstrument().instrument(1));
        send(new DefineInstrument().instrument(2));
    }

    @AfterEach
    void end() {
        site.close();
        assertThat(site.halts).isEmpty();
    }

    @Test
    void shouldSetATimerForWhatIsDueFirstAndTheNextWhenItFires() {
        assertThat(site.timers).isEmpty();
        schedule(1, 5_000);
        schedule(2, 3_000);
        schedule(1, 7_000);
        assertThat(site.timers).containsExactly(5_000L, 3_000L);
        site.egress.clear();

        site.fire(3_000);
        assertThat(site.egress).as("messages of the state's change").hasSize(1);
        assertThat(site.timers).endsWith(7_000L).hasSize(3);

        site.fire(7_000);
        site.fire(7_001);
        assertThat(site.egress).hasSize(2);
        assertThat(site.timers).hasSize(3);
    }

    /** Under another id: a site that heard of one which it hasn't set takes the next of that for one that has fired. */
    @Test
    void shouldSetAnotherInANewTerm() {
        schedule(1, 5_000);
        site.beginTerm();

        assertThat(site.timers).containsExactly(5_000L, 5_000L);
        assertThat(site.timerIds).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"publication is not connected", "publication is closed"})
    void shouldNotFailASiteThatStopsWhileWorkIsDue(final String error) {
        schedule(1, 5_000);
        site.closeConsensusModule(error);
        schedule(2, 3_000);
        site.beginTerm();

        assertThat(site.halts).isEmpty();
    }

    private void schedule(final int instrument, final long atNs) {
        send(new ScheduleInstrumentState().instrument(instrument).state(InstrumentState.HALTED).atNs(atNs));
    }

    private void send(final Command<?> next) {
        site.bring(command, 0, next.encode(command, 0, 1, Genesis.OPERATOR_SESSION, ++number, 0));
    }
}
