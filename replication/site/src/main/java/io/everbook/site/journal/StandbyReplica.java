package io.everbook.site.journal;

import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import io.everbook.journal.JournalWriter;
import io.everbook.site.SiteMember;
import io.everbook.site.access.Keyring;
import io.everbook.site.aeron.log.LogSnapshots;
import io.everbook.site.generation.SyncedFile;
import io.everbook.site.recovery.MissingRecords;
import io.everbook.site.replication.StandbyFeedReceiver;
import io.everbook.site.service.SiteRecords;
import io.everbook.site.service.SiteResources;
import io.everbook.site.service.SiteStateUpdater;
import io.everbook.site.state.ParticipantNames;
import io.everbook.site.state.SiteState;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/**
 * Applies a feed on a standby. It runs each command through the engine, compares the record's checksum with the
 * source's, and maintains snapshots and keys as a member does. Used by the protocol thread.
 */
final class StandbyReplica implements StandbyFeedReceiver.Sink {
    private final ParticipantNames names = new ParticipantNames();
    private final SiteResources resources;
    private final SiteState state;
    private final LogSnapshots snapshots;
    private final long limit;
    private SiteRecords records;
    private SiteStateUpdater updater;
    private Throwable failure;
    private boolean hasAgreed;
    private long logPosition;
    private long accessChanges = -1;

    /** Accepts no record after the limit, from which a member uses the log. */
    StandbyReplica(final SiteResources resources, final long limit) {
        this.resources = resources;
        this.limit = limit;
        state = resources.state;
        snapshots = new LogSnapshots(
            resources.config.snapshots(), resources.directory.cluster(), resources.directory.journal());
        open();
        if (records.sequence() == 0) {
            state.keyring(Keyring.UNKNOWN);
        }
    }

    SiteRecords records() {
        return records;
    }

    @Override
    public boolean onRecord(
        final long timeNs,
        final long position,
        final long connection,
        final long checksum,
        final DirectBuffer command,
        final int offset,
        final int length) {
        if (records.sequence() >= limit || state.standing().isEnding() || failure != null) {
            return false;
        }
        try {
            records.process(timeNs, position, connection, command, offset, length);
            compare(checksum);
        } catch (final Throwable ex) {
            failure = ex;
            return false;
        }
        logPosition = position;
        updater.onApplied(command, offset);
        if (state.caughtUp() && snapshots.isDue(timeNs)) {
            records.snapshotBeside(position, 0);
        }
        return true;
    }

    /** Aeron continues after a handler throws, so a record's exception is rethrown here (design rule 4). */
    void rethrow() {
        if (failure != null) {
            LangUtil.rethrowUnchecked(failure);
        }
    }

    /** Call it after each batch of records. */
    void applied() {
        updater.publish(logPosition);
    }

    /** Call it only when the standby has caught up. Before that, it would reinstate revoked keys. */
    void publishKeys() {
        names.update(records.engine(), state);
        if (accessChanges != records.engine().accessChanges() && records.sequence() > 0) {
            accessChanges = records.engine().accessChanges();
            state.keyring(state.keyring().next(records.engine().access()));
        }
    }

    /** Starts an empty journal after the newest snapshot of a site that has deleted its first records. */
    void beginBehind(final SiteMember peer) {
        records.close();
        try (JournalWriter journal = SiteRecords.journal(resources.config, resources.directory, resources.parts)) {
            new MissingRecords(resources.config, List.of(peer), journal, resources.directory.snapshots()).begin();
        }
        open();
    }

    /** The source may have been the wrong one: a record that agrees after the next start clears this site. */
    private void compare(final long checksum) throws IOException {
        if (records.chain() != checksum) {
            SyncedFile.write(resources.directory.differs(), records.sequence() + "\n");
            throw new EverbookException(Category.FATAL, "this standby has diverged from its source at sequence "
                + records.sequence() + ". Keep its directory as evidence, find the difference with everbook journal"
                + " diff, and restart the standby with an empty directory");
        }
        if (!hasAgreed) {
            hasAgreed = true;
            Files.deleteIfExists(resources.directory.differs());
        }
    }

    private void open() {
        records = resources.records();
        updater = new SiteStateUpdater(records, state);
        updater.publish(logPosition);
    }
}
