package io.everbook.testkit.verify.simulation;

import io.everbook.api.Epoch;
import io.everbook.api.EventCursor;
import io.everbook.embedded.LogCommands;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.OutageView;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.PromotionBlocker;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.FeedRefusal;
import io.everbook.site.protocol.JournalEnd;
import io.everbook.site.protocol.LogPosition;
import io.everbook.site.protocol.Ports;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The production engine of a simulated site, the journal that it writes, and both ends of its feeds. */
final class SimulatedJournal implements Ports.Journal {
    private static final int RECORDS_PER_TICK = 40;
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final SimulatedProcess site;
    private final SimulatedDisk disk;
    private final EventCursor cursor = new EventCursor();
    private MatchingEngine engine;
    private StoredRecord last;
    private Beacon.Want want = Beacon.Want.NOTHING;
    private FeedRefusal refusal = FeedRefusal.NONE;
    private long limit;
    private int syncing;
    private int synced;

    SimulatedJournal(final SimulatedProcess site) {
        this.site = site;
        disk = site.disk;
        if (disk.journal.length > 0 && disk.deleted == 0) {
            site.shared.onFirstRecord(disk.journal.last.exchange());
        }
    }

    MatchingEngine engine() {
        return engine;
    }

    /** A background sync takes a random time. */
    void step() {
        if (syncing > synced && site.world.tick >= site.machine.syncStalledUntil
            && site.world.random.nextInt(3) > 0) {
            synced = syncing;
            disk.journalSynced = Math.max(disk.journalSynced, synced);
        }
    }

    /** Decides a command. The record is appended, or compared with the one that the journal already has. */
    StoredRecord decide(final long timeNs, final long position, final long connection, final byte[] command) {
        final UnsafeBuffer buffer = new UnsafeBuffer(command);
        final long sequence = engine.sequence() + 1;
        if (site.world.bug == InjectedBug.CANCEL_AFTER_COMMIT) {
            engine = ForgottenCommit.engineFor(command, site);
        }
        engine.apply(sequence, timeNs, connection, buffer, 0, command.length, site.world.events);
        final List<StoredRecord.Event> events = events();
        long checksum = (last.end().checksum() + timeNs + position) * MULTIPLIER + Arrays.hashCode(command);
        for (final StoredRecord.Event event : events) {
            checksum = checksum * MULTIPLIER + Arrays.hashCode(event.bytes());
        }
        final JournalEnd end = new JournalEnd(Epoch.generation(engine.epoch()), sequence, checksum,
            new LogPosition(Epoch.term(engine.epoch()), position));
        final boolean isFirst = sequence == 1 || end.generation() != last.end().generation();
        last = new StoredRecord(end, sequence == 1 ? checksum : last.exchange(), isFirst ? checksum : last.origin(),
            timeNs, connection, command, events);
        if (sequence > disk.journal.length) {
            disk.journal = disk.journal.append(last);
        }
        site.world.checks.require(Violation.Check.ONLY_COMMITTED, disk.journal.prefix(sequence).last.end().equals(end),
            () -> "the journal of " + site + " differs from its log at sequence " + sequence);
        site.shared.onRecord(engine, checksum, buffer, 0);
        return last;
    }

    /** Appends records that are in no log. */
    void appendVoidRecords(final int count) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final byte[] command =
            SimulatedService.bytes(buffer, 0, new LogCommands(buffer, SimulatedService.PARTITION).timeAdvanced());
        for (int i = 0; i < count; i++) {
            decide(last.timeNs() + 1, end().logPosition().position(), 0, command);
        }
    }

    /** Prepares the replay of a generation's log. Like a real site, it halts if no peer has the records before it. */
    void rewindTo(final Generation generation) {
        if (disk.journal.length < generation.sequence()) {
            disk.journal = site.world.running().stream()
                .filter(peer -> site.world.network.connects(site.id, peer.id) && !peer.shared.state().isFinal())
                .map(peer -> peer.disk.journal.prefix(generation.sequence()))
                .filter(journal -> journal.last.end().checksum() == generation.chain()).findFirst()
                .orElseThrow(SimulatedMachine.Crash::new);
        }
        disk.journalSynced = Math.max(disk.journalSynced, (int) generation.sequence());
        restore(disk.journal.prefix(generation.sequence()));
        site.world.checks.require(Violation.Check.ONE_HISTORY, last.end().checksum() == generation.chain(),
            () -> site + " votes in generation " + generation.number() + " with the records of another history");
    }

    void feed(final Beacon standby) {
        final Beacon.Want asked = standby.want();
        final Chain<StoredRecord> journal = disk.journal;
        final int deleted = disk.deleted;
        if (journal.length >= Math.max(1, asked.behind())) {
            site.send(standby.site(), to -> to.journal.onFeed(asked, journal, deleted));
        }
    }

    @Override
    public JournalEnd end() {
        return disk.journal.last.end();
    }

    @Override
    public long checksum(final long sequence) {
        return sequence < disk.deleted ? 0 : disk.journal.prefix(sequence).last.end().checksum();
    }

    @Override
    public void sync() {
        site.machine.crashPoint();
        disk.journalSynced = disk.journal.length;
    }

    @Override
    public void startSync() {
        syncing = syncing > synced ? syncing : disk.journal.length;
    }

    @Override
    public long synced() {
        return synced;
    }

    @Override
    public void startCopying(final long upTo) {
        site.machine.crashPoint();
        limit = upTo;
        restore(disk.journal);
    }

    @Override
    public Beacon.Want openFeed(final int source) {
        refusal = FeedRefusal.NONE;
        want = source == Beacon.NONE ? Beacon.Want.NOTHING
            : new Beacon.Want(source, site.world.tick, end().sequence(), end().checksum());
        return want;
    }

    @Override
    public FeedRefusal refusal() {
        return refusal;
    }

    @Override
    public void copySnapshot(final int source) {
        final SimulatedProcess peer = site.world.machines.get(source).process;
        if (peer != null && site.world.network.connects(site.id, source) && !peer.shared.state().isFinal()) {
            disk.deleted = peer.disk.deleted;
            disk.journal = peer.disk.journal.prefix(disk.deleted);
            disk.journalSynced = disk.journal.length;
            restore(disk.journal);
        }
    }

    @Override
    public void stopCopying() {
        want = Beacon.Want.NOTHING;
    }

    @Override
    public List<OutageView.SessionEnd> sessions() {
        return engine.outage().sessions();
    }

    @Override
    public PromotionBlocker obstacle() {
        return PromotionBlocker.NONE;
    }

    private void onFeed(final Beacon.Want asked, final Chain<StoredRecord> source, final int deleted) {
        final int length = disk.journal.length;
        if (asked != want || refusal != FeedRefusal.NONE || site.machine.isJournalStalled() || source.length < length) {
            return;
        }
        if (length < deleted) {
            refusal = FeedRefusal.DELETED;
        } else if (source.prefix(length).last.end().checksum() != end().checksum()) {
            refusal = FeedRefusal.OTHER_CHAIN;
        } else {
            for (final StoredRecord record : source.prefix(Math.min(limit, length + RECORDS_PER_TICK)).after(length)) {
                if (!site.shared.isEnding()) {
                    decide(record.timeNs(), record.end().logPosition().position(), record.connection(),
                        record.command());
                    site.world.checks.require(Violation.Check.ONLY_COMMITTED, last.end().equals(record.end()),
                        () -> site + " differs from its source at sequence " + record.end().sequence());
                }
            }
        }
    }

    private void restore(final Chain<StoredRecord> journal) {
        if (engine == null || engine.sequence() > journal.length) {
            engine = MatchingEngine.forLog(Market.ENGINE);
        }
        for (final StoredRecord record : journal.after(engine.sequence())) {
            record.applyTo(engine, site.world.events);
        }
        last = journal.last;
        site.shared.onEngine(engine, last.end().checksum());
    }

    private List<StoredRecord.Event> events() {
        final EventBuffer from = site.world.events;
        final List<StoredRecord.Event> events = new ArrayList<>();
        cursor.wrap(from.buffer(), from.eventsOffset(), from.eventsLength());
        while (cursor.next()) {
            final long answers = !cursor.header().flags().terminal() ? 0 : from.buffer().getLong(cursor.offset()
                + MessageHeaderDecoder.ENCODED_LENGTH + CommandRejectedDecoder.commandNumberEncodingOffset());
            events.add(new StoredRecord.Event(cursor.header().session(), cursor.header().eventNumber(), answers,
                SimulatedService.bytes(from.buffer(), cursor.offset(), cursor.length())));
        }
        return events;
    }
}
