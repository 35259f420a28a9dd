package io.everbook.exchange;

import io.everbook.embedded.CommandPipeline;
import io.everbook.embedded.LogCommands;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalReader;
import io.everbook.journal.JournalWriter;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;

/** An engine with its journal, whose log the test writes. */
final class ScriptedJournal implements AutoCloseable {
    final MatchingEngine engine = MatchingEngine.forLog(
        EngineConfig.builder().maxOrders(4096).logicVersion(MatchingEngine.LOGIC_VERSION).conclude());
    final LogCommands commands = new LogCommands(new UnsafeBuffer(new byte[256]), 1);
    final JournalReader reader;

    private final JournalWriter writer;
    private final CommandPipeline pipeline;
    private final long timeNs;

    /** Journals with the same time and the same log are equal. */
    ScriptedJournal(final Path directory, final long timeNs) {
        this.timeNs = timeNs;
        writer = JournalWriter.open(JournalConfig.builder().directory(directory).conclude());
        pipeline = new CommandPipeline(engine, 0, writer, StopPoints.NONE);
        log(commands.timeAdvanced());
        reader = JournalReader.open(directory);
    }

    /** Decides the command that {@link #commands} has just encoded. */
    void log(final int length) {
        decide(0, commands.buffer(), length);
    }

    void decide(final long connection, final DirectBuffer command, final int length) {
        pipeline.process(timeNs, 0, connection, command, 0, length);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(reader, pipeline, writer);
    }
}
