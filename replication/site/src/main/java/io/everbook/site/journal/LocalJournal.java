package io.everbook.site.journal;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.everbook.api.Epoch;
import io.everbook.engine.OutageView;
import io.everbook.journal.JournalForce;
import io.everbook.journal.JournalReader;
import io.everbook.journal.JournalWriter;
import io.everbook.journal.RecordView;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.driver.AcceleratedClock;
import io.everbook.site.generation.PromotionBlocker;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.FeedRefusal;
import io.everbook.site.protocol.JournalEnd;
import io.everbook.site.protocol.LogPosition;
import io.everbook.site.protocol.Ports;
import io.everbook.site.replication.ReplicationAgent;
import io.everbook.site.replication.StandbyFeedReceiver;
import io.everbook.site.service.SiteRecords;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.SiteState;
import org.agrona.CloseHelper;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The state machine's view of the site's journal, and the receiving end of its feeds. Used by the protocol thread. */
public final class LocalJournal implements Ports.Journal, AutoCloseable {
    private static final int FRAGMENT_LIMIT = 32;
    /** One packet can stand for milliseconds of matching, and this thread also runs the protocol. */
    private static final long TURN_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** A lost packet is requested again after a hundred times this. Any sooner would congest a long link. */
    private static final long NAK_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final SiteResources site;
    private final SiteState state;
    private final Aeron aeron;
    private final JournalSyncer syncer;
    private final Checksums checksums;
    private JournalEnd end = JournalEnd.EMPTY;
    private StandbyReplica replica;
    private StandbyFeedReceiver receiver;
    private Subscription subscription;
    private long appliedNs = System.nanoTime() - QUIET_NS;
    private long lagNs;

    /** Reads both ends of the journal, without restoring an engine. */
    public LocalJournal(final SiteResources site, final Aeron aeron) {
        this.site = site;
        this.aeron = aeron;
        state = site.state;
        syncer = new JournalSyncer(site.directory.journal(), () -> end().sequence());
        checksums = new Checksums(site.directory.journal());
        if (site.directory.hasJournal()) {
            readEnds();
        }
    }

    /** Applies the records that the feed has delivered. */
    public int poll(final long nowNs) {
        checksums.closeIfIdle(nowNs);
        if (replica == null) {
            return 0;
        }
        final long before = replica.records().sequence();
        int workCount = 0;
        while (subscription.poll(receiver, 1) > 0) {
            if (++workCount == FRAGMENT_LIMIT || System.nanoTime() - nowNs > TURN_NS) {
                break;
            }
        }
        replica.rethrow();
        if (replica.records().sequence() != before) {
            replica.applied();
            appliedNs = nowNs;
            lagNs = ageNs();
        }
        return workCount + state.pollReads(replica.records().engine());
    }

    /** Publishes a standby's readiness and lag for its status. */
    public void report(final int source, final Beacon furthest, final boolean isCaughtUp, final String notReady) {
        final long behind = furthest == null ? 0 : Math.max(0, furthest.sequence() - end.sequence());
        if (isCaughtUp || furthest != null && behind == 0) {
            replica.publishKeys();
        }
        state.caughtUp(isCaughtUp);
        state.notReady(notReady);
        state.figures().replace(PeerStatus.STANDBY, Map.of("Source", (long) source, "LagCommands", behind,
            "LagBytes", behind == 0 ? 0
                : Math.max(0, furthest.position().logPosition().position() - end.logPosition().position()),
            "LagMs", TimeUnit.NANOSECONDS.toMillis(
                System.nanoTime() - appliedNs < QUIET_NS ? lagNs : notReady.isEmpty() && behind == 0 ? 0 : ageNs())));
    }

    /** The engine is behind the journal while it replays the log. */
    @Override
    public JournalEnd end() {
        final SiteState.Moment now = state.read();
        if (now.sequence() > end.sequence()) {
            end = new JournalEnd(Epoch.generation(now.epoch()), now.sequence(), now.chain(),
                new LogPosition(Epoch.term(now.epoch()), state.logPosition()));
        }
        return end;
    }

    @Override
    public long checksum(final long sequence) {
        return checksums.of(sequence);
    }

    @Override
    public void sync() {
        if (replica != null) {
            replica.records().force();
        } else if (end().sequence() > 0) {
            JournalForce.all(site.directory.journal());
        }
    }

    @Override
    public void startSync() {
        syncer.start();
    }

    @Override
    public long synced() {
        return syncer.forced();
    }

    @Override
    public void startCopying(final long limit) {
        replica = new StandbyReplica(site, limit);
        receiver = new StandbyFeedReceiver(replica);
        subscription = aeron.addSubscription("aeron:udp?nak-delay=" + AcceleratedClock.driverNs(NAK_DELAY_NS)
            + "|endpoint=" + site.config.self().consensus(), ReplicationAgent.RECORDS);
    }

    @Override
    public Beacon.Want openFeed(final int source) {
        return receiver.open(source, replica.records().sequence(), replica.records().chain());
    }

    @Override
    public FeedRefusal refusal() {
        return receiver.refusal();
    }

    @Override
    public void copySnapshot(final int source) {
        replica.beginBehind(SiteMember.find(site.config.known().ever(), source));
    }

    @Override
    public void stopCopying() {
        replica = null;
        state.figures().replace(PeerStatus.STANDBY, Map.of());
        state.caughtUp(false);
        CloseHelper.quietClose(subscription);
    }

    @Override
    public List<OutageView.SessionEnd> sessions() {
        return replica.records().engine().outage().sessions();
    }

    @Override
    public PromotionBlocker obstacle() {
        if (site.config.quarantine().contains(end.sequence() + 1)) {
            return PromotionBlocker.QUARANTINED;
        }
        return Files.exists(site.directory.differs()) ? PromotionBlocker.DIFFERS : PromotionBlocker.NONE;
    }

    @Override
    public void close() {
        checksums.close();
    }

    /** The writer is opened first, because it cuts off what a power cut has torn. */
    private void readEnds() {
        try (JournalWriter writer = SiteRecords.journal(site.config, site.directory, site.parts);
            JournalReader reader = JournalReader.open(site.directory.journal())) {
            final RecordView record = new RecordView();
            if (reader.next(record)) {
                if (record.sequence() == 1) {
                    state.standing().onFirstRecord(record.checksum());
                }
                reader.seek(writer.lastSequence());
                reader.next(record);
                end = new JournalEnd(Epoch.generation(record.epoch()), record.sequence(), record.checksum(),
                    new LogPosition(Epoch.term(record.epoch()), record.logPosition()));
            }
        }
    }

    private long ageNs() {
        return end.sequence() == 0 ? 0 : Math.max(0, site.clock.wallNs() - replica.records().engine().timeNs());
    }
}
