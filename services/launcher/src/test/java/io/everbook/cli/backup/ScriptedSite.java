package io.everbook.cli.backup;

import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.Epoch;
import io.everbook.client.history.Lineage;
import io.everbook.embedded.CommandPipeline;
import io.everbook.embedded.EngineFile;
import io.everbook.embedded.LogCommands;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalReader;
import io.everbook.journal.JournalWriter;
import io.everbook.journal.RecordView;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.SyncedFile;
import io.everbook.site.protocol.History;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes a site's directory with the real engine and journal, but without a cluster, so a test sets every time. */
final class ScriptedSite implements AutoCloseable {
    private static final int PARTITION = 1;

    final Path directory;
    final MatchingEngine engine;
    LongSupplier clock;

    private final LogCommands commands =
        new LogCommands(new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]), PARTITION);
    private final JournalWriter journal;
    private final CommandPipeline pipeline;
    private long connection;
    private int commandNumber;

    /** Opens a new or a restored directory. */
    ScriptedSite(final Path directory, final EngineConfig config, final LongSupplier clock) {
        this.directory = directory;
        this.clock = clock;
        journal = JournalWriter.open(JournalConfig.builder().directory(directory.resolve("journal")).conclude());
        EngineFile.record(directory, config);
        engine = MatchingEngine.forLog(config);
        pipeline = new CommandPipeline(engine, 0, journal, StopPoints.NONE);
        while (pipeline.isComparing()) {
            pipeline.replay();
        }
    }

    /** Copies the records and the history of another site, as a standby does. */
    ScriptedSite replicate(final ScriptedSite leader) {
        try (JournalReader reader = JournalReader.open(leader.directory.resolve("journal"))) {
            reader.seek(engine.sequence() + 1);
            final RecordView record = new RecordView();
            while (reader.next(record)) {
                pipeline.process(record.timeNs(), record.logPosition(), record.connection(), record.buffer(),
                    record.commandOffset(), record.commandLength());
            }
        }
        commandNumber = leader.commandNumber;
        SyncedFile.write(directory.resolve("history"), leader.history().render());
        return this;
    }

    ScriptedSite promote(final int generation) {
        final Lineage.Link link =
            new Lineage.Link(generation, engine.sequence(), pipeline.chain(), clock.getAsLong(), false, false);
        SyncedFile.write(directory.resolve("history"), new History(
            new Generation(generation, 1, link.sequence(), link.checksum(), false, false, Attribution.NONE),
            history().lineage().extend(link)).render());
        return start();
    }

    /** Leads the generation of the directory, and accepts a client. */
    ScriptedSite start() {
        final History history = history();
        SyncedFile.write(directory.resolve("history"), history.render());
        if (history.number() > 0) {
            final DirectBuffer first = history.generation().command(PARTITION);
            pipeline.process(clock.getAsLong(), 0, 0, first, 0, first.capacity());
        }
        process(0, commands.termStarted(Epoch.of(history.number(), 0), 0));
        connection = engine.sequence();
        process(0, commands.opened(connection, 1));
        process(connection, commands.logon(1));
        return this;
    }

    ScriptedSite use(final int count) {
        for (int i = 0; i < count; i++) {
            commandNumber++;
            process(connection, new DefineInstrument().instrument(commandNumber)
                .encode(commands.buffer(), 0, PARTITION, 1, commandNumber, 0));
        }
        return this;
    }

    ScriptedSite idle() {
        process(0, commands.timeAdvanced());
        return this;
    }

    String id() {
        return Branches.id(new Point(engine.sequence(), pipeline.chain(), 0, 0));
    }

    History history() {
        return History.read(name -> SyncedFile.read(directory.resolve(name)), directory.toString());
    }

    private void process(final long from, final int length) {
        pipeline.process(clock.getAsLong(), 0, from, commands.buffer(), 0, length);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(pipeline, journal);
    }
}
