package io.everbook.testkit.bench.journal;

import io.everbook.embedded.CommandPipeline;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalWriter;
import io.everbook.testkit.bench.support.RepeatedBlock;
import io.everbook.testkit.bench.support.Script;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;

/**
 * Runs the benchmark script through an engine into a journal on one thread, without any transport for commands or
 * events.
 */
final class JournaledScript implements AutoCloseable {
    private static final long START_NS = 1_772_357_400_000_000_000L;
    private static final long STEP_NS = 1_000;

    private final RepeatedBlock block = new RepeatedBlock();
    private final JournalWriter journal;
    private final CommandPipeline pipeline;

    /** Creates a journal and applies the commands that precede the repeated block. */
    JournaledScript(final Path directory) {
        this(directory, StopPoints.NONE);
    }

    /**
     * Creates a journal and applies the commands that precede the repeated block.
     *
     * @param stopPoints called before and after each append.
     */
    JournaledScript(final Path directory, final StopPoints stopPoints) {
        journal = JournalWriter.open(config(directory));
        pipeline = new CommandPipeline(MatchingEngine.create(Script.ENGINE), 0, journal, stopPoints);
        Script.begin((connection, command) -> process(connection, RepeatedBlock.offHeap(command)));
    }

    static JournalConfig config(final Path directory) {
        return JournalConfig.builder().directory(directory).conclude();
    }

    /** Applies the next commands. */
    void play(final long commands) {
        for (long i = 0; i < commands; i++) {
            process(Script.TRADER_CONNECTION, block.next());
        }
    }

    private void process(final long connection, final UnsafeBuffer command) {
        pipeline.process(
            START_NS + pipeline.sequence() * STEP_NS, 0, connection, command, 0, command.capacity());
    }

    /** The sequence of the last command taken, those at the beginning included. */
    long sequence() {
        return pipeline.sequence();
    }

    /** Syncs the journal to disk. */
    void force() {
        journal.force();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(pipeline, journal);
    }
}
