package io.everbook.site.service;

import io.everbook.api.EverbookException;
import io.everbook.embedded.CommandPipeline;
import io.everbook.embedded.EngineFactory;
import io.everbook.embedded.FollowerSettings;
import io.everbook.embedded.LogCommands;
import io.everbook.embedded.PolicyComplaints;
import io.everbook.embedded.Retainer;
import io.everbook.embedded.SnapshotFollower.Finished;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalReader;
import io.everbook.journal.JournalWriter;
import io.everbook.journal.RecordView;
import io.everbook.logging.Log;
import io.everbook.site.KnownSites;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.log.ServiceSnapshot;
import io.everbook.site.protocol.SiteIds;
import io.everbook.site.recovery.MissingRecords;
import io.everbook.site.state.DiskReserve;
import io.everbook.site.state.Roster;
import io.everbook.site.state.SiteDirectory;
import io.everbook.site.state.SiteParts;
import io.everbook.site.state.SiteState;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A site's engine together with its journal and snapshots.
 *
 * <p>Recovery loads the newest intact engine snapshot at or before the log snapshot, and replays the journal up to the
 * log snapshot (design rule 9). Commands from the log are then compared with the existing records, and appended after
 * the journal's end (rule 8). If the journal ends before the log snapshot, the missing records are copied from a peer
 * and validated against the snapshot's chain (rule 10). Used by one thread at a time: the service's thread, or a
 * standby's protocol thread.
 */
public final class SiteRecords implements AutoCloseable {
    private static final Log LOGGER = Log.of(SiteRecords.class);
    private static final int LONGEST_OF_LOG = 256;
    /** The follower deletes no snapshot; {@link SiteRetention} does. */
    private static final int KEEP_ALL = 0;

    private final MatchingEngine engine;
    private final JournalWriter journal;
    private final CommandPipeline pipeline;
    private final PolicyComplaints complaints =
        new PolicyComplaints(LOGGER::warn);
    private final LogCommands commands;
    private final SiteSnapshots engineSnapshots;
    private final SiteRetention retention;
    private final int partition;
    private final KnownSites known;
    private volatile boolean isClosed;

    private SiteRecords(
        final SiteConfig config, final JournalWriter journal, final EngineSnapshot start, final SiteParts parts,
        final SiteState state, final Path snapshots) {
        this.journal = journal;
        known = config.known();
        partition = config.engine().partition();
        final FollowerSettings settings = new FollowerSettings(journal.directory(), snapshots,
            engines(config, parts, state), config.quarantine()::contains, KEEP_ALL,
            parts.stopPoints(), LOGGER::warn);
        engineSnapshots = new SiteSnapshots(config, state, start, settings);
        commands = new LogCommands(new UnsafeBuffer(new byte[LONGEST_OF_LOG]), partition);
        engine = start.engine();
        engine.expectOrders(config.expectedOrders());
        retention = new SiteRetention(config, new Retainer(config.retention(), journal, snapshots, engine,
            LOGGER::warn), journal.directory(), snapshots);
        pipeline = new CommandPipeline(engine, start.chain(), journal, state.times().at(parts.stopPoints()),
            config.quarantine()::contains);
        journal.synced(start.finished().sequence());
    }

    /** Opens the journal and restores the engine to the given snapshot. */
    public static SiteRecords open(
        final SiteConfig config,
        final SiteDirectory directory,
        final SiteParts parts,
        final SiteState state,
        final ServiceSnapshot at) {
        final JournalWriter journal = journal(config, directory, parts);
        try {
            final ServiceSnapshot snapshot =
                at == ServiceSnapshot.END ? ServiceSnapshot.at(journal.lastSequence(), journal.chain()) : at;
            final List<SiteMember> peers = Roster.of(config, state.standing().generation()).others();
            new MissingRecords(config, peers, journal, directory.snapshots()).fill(snapshot);
            final EngineSnapshot start =
                EngineSnapshot.restore(directory.snapshots(), engines(config, parts, state), snapshot);
            final SiteRecords records =
                new SiteRecords(config, journal, start, parts, state, directory.snapshots());
            records.advanceTo(snapshot, directory.journal());
            return records;
        } catch (final Throwable ex) {
            CloseHelper.quietClose(journal);
            throw ex;
        }
    }

    private static EngineFactory engines(final SiteConfig config, final SiteParts parts, final SiteState state) {
        return parts.engines().apply(state.standing().generation().origin().applyTo(config.engine()));
    }

    /** Opens the site's journal for writing. */
    public static JournalWriter journal(final SiteConfig config, final SiteDirectory directory, final SiteParts parts) {
        return parts.journals().apply(
            JournalConfig.builder().directory(directory.journal()).cycle(config.journalCycle())
                .freeSpaceFloor(DiskReserve.FLOOR_BYTES).conclude());
    }

    /** Applies what the journal holds beyond the engine. */
    SiteRecords level() {
        pipeline.replay();
        return this;
    }

    /** Syncs the journal to disk. */
    public void force() {
        journal.force();
    }

    boolean isClosed() {
        return isClosed;
    }

    /** The id of the engine's partition. */
    public int partition() {
        return partition;
    }

    /** The engine, for use on the thread that processes commands. */
    public MatchingEngine engine() {
        return engine;
    }

    /** The encoder of the commands that the site itself originates. */
    public LogCommands commands() {
        return commands;
    }

    /** Applies one command of the log and journals its record. */
    public void process(
        final long timeNs,
        final long logPosition,
        final long connection,
        final DirectBuffer command,
        final int offset,
        final int length) {
        pipeline.process(timeNs, logPosition, connection, command, offset, length);
        complaints.look(engine);
    }

    /** The sequence of the last processed command. */
    public long sequence() {
        return pipeline.sequence();
    }

    /** Whether the journal holds more than the engine has applied. */
    boolean isReplaying() {
        return pipeline.isComparing();
    }

    /** The chained checksum up to {@link #sequence}. */
    public long chain() {
        return pipeline.chain();
    }

    /** The events of the last processed command. */
    public EventBuffer events() {
        return pipeline.events();
    }

    /**
     * Syncs the journal, starts an engine snapshot in the background, and returns the content of the log snapshot for
     * which the whole cluster is waiting.
     */
    public ServiceSnapshot snapshot(final long logPosition, final long nextConnection) {
        journal.force();
        final ServiceSnapshot snapshot = present(logPosition, nextConnection);
        final long timeNs = engine.timeNs();
        engineSnapshots.take(chain()).thenAccept(engineSnapshot -> finished(engineSnapshot, timeNs, true));
        return snapshot;
    }

    /**
     * Starts an engine snapshot in the background.
     *
     * @return what the log's snapshot is to hold, once the engine's is finished, or has failed.
     */
    public CompletableFuture<ServiceSnapshot> snapshotBeside(final long logPosition, final long nextConnection) {
        final ServiceSnapshot snapshot = present(logPosition, nextConnection);
        final long timeNs = engine.timeNs();
        return engineSnapshots.take(chain()).handle((engineSnapshot, failure) -> {
            if (failure != null) {
                return snapshot;
            }
            // A standby has no log, and so no connection numbers.
            finished(engineSnapshot, timeNs, nextConnection > 0);
            return snapshot.naming(engineSnapshot);
        });
    }

    private ServiceSnapshot present(final long logPosition, final long nextConnection) {
        final Finished newest = engineSnapshots.newest();
        return new ServiceSnapshot(sequence(), chain(), engine.epoch(), logPosition, newest.sequence(),
            newest.fullHash(), nextConnection);
    }

    /** The members of the generation to which the log has handed over. */
    public List<SiteMember> nextMembers() {
        final int bits = engine().outage().nextMembers();
        return known.ever().stream().filter(site -> (bits & SiteIds.bit(site.id())) != 0).toList();
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            CloseHelper.closeAll(engineSnapshots, pipeline, journal);
        }
    }

    /** A background thread has synced the journal. The data that the snapshot covers may now be deleted. */
    private void finished(final Finished snapshot, final long timeNs, final boolean isMember) {
        journal.synced(snapshot.sequence());
        retention.apply(timeNs, isMember);
    }

    private void advanceTo(final ServiceSnapshot snapshot, final Path directory) {
        if (snapshot == null) {
            return;
        }
        if (sequence() < snapshot.sequence()) {
            replay(snapshot.sequence(), directory);
        }
        if (chain() != snapshot.chain()) {
            throw new EverbookException("at sequence " + sequence() + " the log's snapshot has chain "
                + Long.toHexString(snapshot.chain()) + ", but this site has chain " + Long.toHexString(chain())
                + "; keep its directory as evidence and rebuild the site with --seed-from");
        }
    }

    private void replay(final long toSequence, final Path directory) {
        final RecordView record = new RecordView();
        try (JournalReader reader = JournalReader.open(directory)) {
            reader.seek(sequence() + 1);
            while (sequence() < toSequence && reader.next(record)) {
                process(record.timeNs(), record.logPosition(), record.connection(),
                    record.buffer(), record.commandOffset(), record.commandLength());
            }
        }
    }

    /** Opens a site's records once the service knows its starting snapshot. */
    @FunctionalInterface
    public interface Factory {
        /**
         * Opens the records.
         *
         * @param snapshot to start from, null to start from the log's beginning.
         */
        SiteRecords open(ServiceSnapshot snapshot);
    }
}
