package io.everbook.engine.fuzz;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.reference.PlayedWorld;
import io.everbook.engine.reference.Snapshot;
import io.everbook.protocol.AlreadyDecidedDecoder;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.Set;
import java.util.SplittableRandom;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Commands to an engine in the midst of its life, without the reference: no exception, and what is refused or rejected
 * leaves the business hash as it was. The fuzzer's input is one command, and then {@value #NEIGHBOURS} that differ from
 * the one before by a byte: a new engine for each would take most of the time, and ten million commands are to take
 * minutes.
 */
class DecoderFuzzTest {
    private static final int RANDOM_INPUTS = 2_000;
    private static final int NEIGHBOURS = 15;
    private static final long ALL_COMMANDS = 10_000_000;
    private static final Set<Integer> REFUSALS = Set.of(
        CommandRejectedDecoder.TEMPLATE_ID, CommandRefusedDecoder.TEMPLATE_ID, AlreadyDecidedDecoder.TEMPLATE_ID);
    private static final PlayedWorld WORLD = new PlayedWorld(5);
    private static final Snapshot START = Snapshot.of(WORLD.engine());

    private static MatchingEngine engine = MatchingEngine.restore(WORLD.config(), START.source());

    private final EventBuffer events = new EventBuffer();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    @FuzzTest(maxDuration = "2h", maxExecutions = ALL_COMMANDS / (1 + NEIGHBOURS))
    void shouldDecideAnyBytes(final byte[] data) {
        final FuzzInput input = new FuzzInput(data);
        final int kind = input.u8();
        final byte[] command = (kind & 1) == 0 ? input.bytes(data.length) : input.changedOneOf(WORLD.commands());
        final long connection = (kind & 2) == 0 ? WORLD.address(command) : input.u8() % 8;
        final SplittableRandom random = new SplittableRandom(Arrays.hashCode(data));
        boolean changed = decide(connection, command);
        for (int i = 0; i < NEIGHBOURS && command.length > 0; i++) {
            command[random.nextInt(command.length)] = (byte) random.nextInt();
            changed |= decide(connection, command);
        }
        if (changed) {
            engine = MatchingEngine.restore(WORLD.config(), START.source());
        }
    }

    /** Whether it was decided; it has its session's next number then. */
    private boolean decide(final long connection, final byte[] command) {
        final long hash = engine.businessHash();
        engine.apply(
            engine.sequence() + 1, engine.timeNs(), connection, new UnsafeBuffer(command), 0, command.length, events);
        final int answer =
            events.count() == 0 ? 0 : header.wrap(events.buffer(), events.eventsOffset()).templateId();
        if (REFUSALS.contains(answer)) {
            assertThat(engine.businessHash()).isEqualTo(hash);
        }
        final boolean decided = answer != CommandRefusedDecoder.TEMPLATE_ID;
        if (decided) {
            PlayedWorld.giveNextNumber(command);
        }
        return decided;
    }

    @Test
    void shouldDecideSeededRandomBytes() {
        final SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < RANDOM_INPUTS; i++) {
            final byte[] data = new byte[random.nextInt(200)];
            random.nextBytes(data);
            shouldDecideAnyBytes(data);
        }
    }
}
