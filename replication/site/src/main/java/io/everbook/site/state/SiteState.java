package io.everbook.site.state;

import io.everbook.engine.MatchingEngine;
import io.everbook.site.access.Keyring;
import io.everbook.site.access.LocalKey;
import io.everbook.site.access.Usage;
import io.everbook.site.generation.SafeMarkCommand;
import io.everbook.site.metrics.StatusMetrics;
import io.everbook.site.protocol.GenerationState;
import org.agrona.concurrent.SystemNanoClock;

import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The state that a site's service publishes to other threads without blocking.
 *
 * <p>A sequence lock keeps sequence, chain and epoch consistent: the version is odd during a write, and a reader
 * retries if it sees an odd or changed version. Values that change with every record are written without the full
 * barrier of a volatile write.
 */
public final class SiteState {
    private static final String STARTING = "starting";
    private static final int REMOTE_READS = 64;
    private static final int LOCAL_READS = 4096;

    private final GenerationState generationState = new GenerationState();
    private final AtomicLong version = new AtomicLong();
    private final AtomicLong logPosition = new AtomicLong();
    private final AtomicLong appliedPosition = new AtomicLong();
    private final AtomicLong appliedNs = new AtomicLong();
    private final AtomicLong lastWork = new AtomicLong();
    private final AtomicBoolean isWorkDue = new AtomicBoolean();
    private final AtomicBoolean isAwaited = new AtomicBoolean();
    private final FirstStart firstStart = new FirstStart();
    private final StatusMetrics metrics = new StatusMetrics();
    private final ClientReach clients = new ClientReach(metrics);
    private final StandbyReach standbyReach = new StandbyReach();
    private final DiskState disk = new DiskState(metrics);
    private final CommandTimes times = new CommandTimes();
    private final EngineReads reads;
    private final EngineReads localReads;
    private final LocalKey localKey = new LocalKey();
    private final Map<Integer, Usage> usages = new ConcurrentHashMap<>();
    private long sequence;
    private long chain;
    private long epoch;
    private final AtomicReference<SafeMarkCommand> mark = new AtomicReference<>();
    private volatile int leader = -1;
    private volatile Hashed hashed = new Hashed(0, 0);
    private volatile long snapshotSequence;
    private volatile int logicVersion = 1;
    private volatile int maxLogicVersion = 1;
    private volatile int maxConnections;
    private volatile boolean caughtUp;
    private volatile boolean fresh;
    private volatile long logStart;
    private volatile long logEndAtStart;
    private volatile Keyring keyring = Keyring.NONE;
    private volatile Map<Integer, String> participantNames = Map.of();
    private volatile String notReady = STARTING;
    private volatile String outage = "";
    private volatile String fork = "";
    private volatile String notServing = "";

    /** Creates the state of a site whose engine is never asleep. */
    public SiteState() {
        this(() -> { });
    }

    /** Creates the state. {@code wakeEngine} wakes the thread that applies the records. */
    public SiteState(final Runnable wakeEngine) {
        reads = new EngineReads(REMOTE_READS, SystemNanoClock.INSTANCE, wakeEngine);
        localReads = new EngineReads(LOCAL_READS, SystemNanoClock.INSTANCE, wakeEngine);
    }

    /** Publishes the three values atomically. Only one thread may write at a time. */
    public void update(final long newSequence, final long newChain, final long newEpoch) {
        final long next = version.getPlain() + 1;
        version.setRelease(next);
        VarHandle.storeStoreFence();
        sequence = newSequence;
        chain = newChain;
        epoch = newEpoch;
        version.setRelease(next + 1);
    }

    /** Publishes the leader's member id. */
    public void leader(final int member) {
        leader = member;
    }

    /** The member id of the last known leader. */
    public int leader() {
        return leader;
    }

    /** Publishes the log position that the service has applied. */
    public void logPosition(final long position) {
        logPosition.setRelease(position);
        appliedPosition.setRelease(position);
    }

    /** The log position that the service has applied. */
    public long logPosition() {
        return logPosition.getAcquire();
    }

    /** Notes a duty cycle of the service, and the log position of its last entry, which may have left no record. */
    public void applied(final long position, final long nowNs) {
        appliedPosition.setRelease(position);
        appliedNs.setRelease(nowNs);
    }

    /** The log position up to which the service has nothing left to do. */
    public long appliedPosition() {
        return appliedPosition.getAcquire();
    }

    /** The time of the service's last duty cycle, by the monotonic clock. */
    public long appliedNs() {
        return appliedNs.getAcquire();
    }

    /** Notes the sequence of a record that is more than a site's report. */
    public void lastWork(final long sequence) {
        lastWork.setRelease(sequence);
    }

    /** The sequence of the last record that is not a site's report. */
    public long lastWork() {
        return lastWork.getAcquire();
    }

    /** Notes whether the engine has left work to the next record. */
    public void workDue(final boolean isDue) {
        isWorkDue.setRelease(isDue);
    }

    /** Whether the service has set a timer that is due at once. */
    public boolean isWorkDue() {
        return isWorkDue.getAcquire();
    }

    /** Notes the hash of a snapshot that this site has computed, to be reported and compared; safe for any thread. */
    public void hashed(final long atSequence, final long fullHash) {
        hashed = new Hashed(atSequence, fullHash);
    }

    /** The latest hash that this site reports, and compares with the reports of others. */
    public Hashed hashed() {
        return hashed;
    }

    /** Publishes the sequence of the newest engine snapshot. */
    public void snapshotSequence(final long newest) {
        snapshotSequence = newest;
    }

    /** The sequence of the newest engine snapshot, or 0 if there is none. */
    public long snapshotSequence() {
        return snapshotSequence;
    }

    /** Publishes the logic version in force and the newest supported one. */
    public void logicVersions(final int present, final int newest) {
        if (logicVersion != present || maxLogicVersion != newest) {
            logicVersion = present;
            maxLogicVersion = newest;
        }
    }

    /** The logic version in force. */
    public int logicVersion() {
        return logicVersion;
    }

    /** The newest logic version that this site supports. */
    public int maxLogicVersion() {
        return maxLogicVersion;
    }

    /** Publishes whether the site has caught up. */
    public void caughtUp(final boolean holdsAll) {
        caughtUp = holdsAll;
    }

    /** Whether, since its start, the site has held all that the leader then had. */
    public boolean caughtUp() {
        return caughtUp;
    }

    /** Publishes whether the site started without data. */
    public void fresh(final boolean hadNothing) {
        fresh = hadNothing;
    }

    /** Whether the site's directory held nothing of a cluster when it started. */
    public boolean fresh() {
        return fresh;
    }

    /** Publishes the extent of the log at start-up. */
    public void log(final LogExtent atStart) {
        logStart = atStart.start();
        logEndAtStart = atStart.end();
    }

    /** Where the site's log ended when it started. */
    public long logEndAtStart() {
        return logEndAtStart;
    }

    /** Publishes the first position that the log still holds. */
    public void logStart(final long position) {
        logStart = position;
    }

    /** Where the log in the site's archive begins. */
    public long logStart() {
        return logStart;
    }

    /** Publishes why the site is not ready. */
    public void notReady(final String reason) {
        notReady = reason;
    }

    /** Why the site is not ready; empty: it is. */
    public String notReady() {
        final String forked = fork;
        final String fault = forked.isEmpty() ? notServing : forked;
        final String reason = fault.isEmpty() ? notReady : fault;
        return reason.isEmpty() ? firstStart.reason() : reason;
    }

    /** Publishes why this site does not serve although it leads, or an empty string. */
    public void notServing(final String reason) {
        notServing = reason;
    }

    /** The wait of a new exchange for its members. */
    public FirstStart firstStart() {
        return firstStart;
    }

    /** Sets the report of a fork, which takes precedence over other reasons not to be ready. Empty if there is none. */
    public void fork(final String report) {
        fork = report;
    }

    public ClientReach clients() {
        return clients;
    }

    public StandbyReach standbyReach() {
        return standbyReach;
    }

    /** Publishes new keys and applies their quotas. */
    public void keyring(final Keyring next) {
        final Keyring earlier = keyring;
        keyring = next;
        next.forEachChangedSince(earlier, participant -> {
            final Usage usage = usages.get(participant);
            if (usage != null) {
                usage.follow(next);
            }
        });
    }

    /** {@return the keys in force} */
    public Keyring keyring() {
        return keyring;
    }

    /** Publishes the participants' names, which the caller must not change afterwards. */
    public void participantNames(final Map<Integer, String> names) {
        participantNames = names;
    }

    /** {@return the participants' names by id} */
    public Map<Integer, String> participantNames() {
        return participantNames;
    }

    /** How much of its quota a participant has used. */
    public Usage usage(final int participant) {
        return usages.computeIfAbsent(participant, Usage::new);
    }

    /** Publishes what the site is waiting for during an outage. */
    public void outage(final String waitingFor) {
        outage = waitingFor;
    }

    /** What a member waits for before it elects; empty: for no standby. */
    public String outage() {
        return outage;
    }

    /** The site's generation and its role in it. */
    public GenerationState standing() {
        return generationState;
    }

    /** Clears the state of the log and its connections when the site stops being a member. */
    public void leftItsLog() {
        leader = -1;
        caughtUp = false;
        notReady = STARTING;
        outage = "";
        clients.sample(List.of(), 0);
        usages.clear();
        log(LogExtent.NOTHING);
    }

    /** The latency histograms of commands. */
    public CommandTimes times() {
        return times;
    }

    /** The queries that wait for the engine's thread. */
    public EngineReads reads() {
        return reads;
    }

    /** Those of the application in this process, which remote requesters cannot crowd out. */
    public EngineReads localReads() {
        return localReads;
    }

    /** Runs the reads that are due, on the engine's thread, and returns the amount of work. */
    public int pollReads(final MatchingEngine engine) {
        return reads.poll(engine) + localReads.poll(engine);
    }

    /** The key of the application in this process. */
    public LocalKey localKey() {
        return localKey;
    }

    /** Notes whether the application in this process waits for a record. */
    public void isAwaited(final boolean waits) {
        isAwaited.setRelease(waits);
    }

    /** Whether a new record has to wake the application's thread. */
    public boolean isAwaited() {
        return isAwaited.getAcquire();
    }

    /** Publishes the connection limit in force. */
    public void maxConnections(final int inForce) {
        maxConnections = inForce;
    }

    /** The engine's limit in force; 0 until there is an engine. */
    public int maxConnections() {
        return maxConnections;
    }

    public StatusMetrics figures() {
        return metrics;
    }

    /** The free space of this site and of the members. */
    public DiskState disk() {
        return disk;
    }

    /** Reads sequence, checksum and epoch consistently, from any thread. */
    public Moment read() {
        while (true) {
            final long before = version.getAcquire();
            final Moment moment = new Moment(sequence, chain, epoch);
            VarHandle.acquireFence();
            if ((before & 1) == 0 && before == version.getPlain()) {
                return moment;
            }
            Thread.onSpinWait();
        }
    }

    /**
     * A snapshot's hash.
     *
     * @param sequence of the newest snapshot, 0 before the first.
     * @param fullHash of the engine's state at it.
     */
    public record Hashed(long sequence, long fullHash) {
    }

    /**
     * One moment of a site.
     *
     * @param sequence of the newest record, 0 before the first.
     * @param chain    its checksum.
     * @param epoch    of the newest term.
     */
    public record Moment(long sequence, long chain, long epoch) {
    }

    /** Passes a safe mark to the thread that keeps the site's connection to the leader, replacing an unsent one. */
    public void offerMark(final SafeMarkCommand next) {
        mark.set(next);
    }

    /** Removes and returns the unsent safe mark, or returns null. */
    public SafeMarkCommand takeMark() {
        return mark.getAndSet(null);
    }
}
