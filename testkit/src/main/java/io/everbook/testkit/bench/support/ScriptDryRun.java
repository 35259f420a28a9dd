package io.everbook.testkit.bench.support;

import io.everbook.api.EverbookException;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * Runs the script through a private engine to find the size of each command's events. The echo baseline responds with
 * the same sizes.
 */
public final class ScriptDryRun {
    private static final int REPETITIONS = 2;
    private final MatchingEngine engine = MatchingEngine.create(Script.ENGINE);
    private final EventBuffer events = new EventBuffer();
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[0]);
    private final ExchangeResponses responses = new ExchangeResponses();
    private long eventCount;

    /** Creates a dry run with an empty engine. */
    public ScriptDryRun() {
    }

    /**
     * Runs a block.
     *
     * @param block the encoded commands.
     * @return the total size of each command's events in bytes.
     */
    public int[] answerLengths(final List<byte[]> block) {
        Script.begin(this::apply);
        final int[] first = play(block, 0);
        for (int i = 1; i < REPETITIONS; i++) {
            if (!Arrays.equals(first, play(block, i))) {
                throw new EverbookException("the responses to the block differ between repetitions");
            }
        }
        return first;
    }

    /** {@return the number of events in one repetition} */
    public long eventCount() {
        return eventCount;
    }

    private int[] play(final List<byte[]> block, final int repetition) {
        final int[] lengths = new int[block.size()];
        eventCount = 0;
        for (int i = 0; i < lengths.length; i++) {
            final byte[] bytes = block.get(i);
            Script.renumber(new UnsafeBuffer(bytes), (long) repetition * lengths.length + i);
            lengths[i] = apply(Script.TRADER_CONNECTION, bytes);
            requireOneAnswer(bytes);
            eventCount += events.count();
        }
        return lengths;
    }

    private void requireOneAnswer(final byte... bytes) {
        final int count = responses.completed(events.buffer(), events.eventsOffset(), events.eventsLength());
        if (count != 1) {
            throw new EverbookException("a command has " + count + " responses instead of one: "
                + HexFormat.of().formatHex(bytes));
        }
    }

    private int apply(final long connection, final byte... bytes) {
        command.wrap(bytes);
        engine.apply(engine.sequence() + 1, 0, connection, command, 0, bytes.length, events);
        return events.eventsLength();
    }
}
