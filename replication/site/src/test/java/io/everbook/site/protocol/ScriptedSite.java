package io.everbook.site.protocol;

import io.everbook.api.Command;
import io.everbook.api.Epoch;
import io.everbook.embedded.LogCommands;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.OutageView;
import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteReportEncoder;
import io.everbook.protocol.StandbyAction;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.ControlCommand;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.PromotionBlocker;
import io.everbook.site.generation.SafeMarkCommand;
import io.everbook.site.protocol.SiteProtocol.State;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One site's state machine with a real engine, whose peers, log, disk and clocks a test sets by hand. Unlike the
 * simulator, it can show one rule in isolation. Sites 0 to 2 are the first members, and site 3 is a standby.
 */
final class ScriptedSite implements Ports.Observer {
    static final long MS = 1_000_000;
    static final int STANDBY = 3;
    /** The length of the journal of a site that is not empty. */
    static final int RECORDS = 20;
    /** The length of a record's command in the log. */
    static final int RECORD_LENGTH = 10;
    static final History FIRST = History.FIRST.withExchangeId(checksum(1));
    /** The result of {@link #msUntil} for a condition that does not come about. */
    static final long NEVER = -1;

    private static final long TICK_MS = 100;
    private static final long PATIENCE_MS = 70_000;
    private static final int SITES_CONNECTION = 1;
    private static final int OPERATOR_CONNECTION = 2;

    final int self;
    final MatchingEngine engine;
    final Map<Integer, ScriptedPeer> responding = new TreeMap<>();
    long nowNs = 1_003_000 * MS;
    GenerationState shared;
    Peers peers;
    SiteProtocol protocol;

    // The settings.
    List<Integer> firstMembers = List.of(0, 1, 2);
    boolean acceptsLostTail;
    boolean haltsOnColdStart;
    boolean awaitsAllMembers = true;
    int seededGeneration;

    // What the ports return.
    final Map<String, String> files = new TreeMap<>();
    final List<SiteIds> offered = new ArrayList<>();
    final List<String> revoked = new ArrayList<>();
    SiteIds list = new SiteIds(new SiteIds.Version(0, 0), List.of(0, 1, 2, STANDBY), true);
    Set<Integer> unknownSites = Set.of();
    long wallOffsetNs = 5_000_000 * MS;
    long logOffsetNs = wallOffsetNs;
    boolean isCopy;
    boolean hasLostUnsyncedLog;
    boolean hasLog;
    int logGeneration;
    long deleted;
    /** How many of the engine's records the journal does not show yet. */
    long unjournaled;
    /** Whether an embedded exchange wrote the journal, whose records then have no position in a log. */
    boolean wasEmbedded;
    long synced;
    FeedRefusal refusal = FeedRefusal.NONE;
    PromotionBlocker obstacle = PromotionBlocker.NONE;
    boolean isCompatible = true;
    boolean isSeeding;
    boolean isCaughtUp = true;
    int leader = Beacon.NONE;
    long commitPosition;
    /** The term of the log's last entry, and of its commit position. */
    long term;

    // What the state machine has told the ports.
    final List<String> calls = new ArrayList<>();
    final List<String> events = new ArrayList<>();
    final List<SafeMarkCommand> marks = new ArrayList<>();
    ControlCommand proposed;
    boolean isLeaderKnown;
    Ports.Candidacy candidacy;
    long correctionNs;
    String reason = "";
    String waitingFor = "";
    boolean isOutage;
    String fork = "";
    String notReady = "";
    Beacon furthest;
    Runnable onClose = () -> { };

    private final LogCommands commands = new LogCommands(new UnsafeBuffer(new byte[1_024]), 1);
    private final EventBuffer output = new EventBuffer();
    private History stored = History.FIRST;
    private long operatorCommands;

    ScriptedSite(final int self, final int logicVersion) {
        this.self = self;
        engine = MatchingEngine.forLog(EngineConfig.builder().partition(1).spotRisk().maxOrders(64).maxParticipants(4)
            .maxSessions(4).maxConnections(8).maxInstruments(1).maxAccounts(4).logicVersion(logicVersion).conclude()
            .amongSites());
    }

    static ScriptedSite empty(final int id) {
        return new ScriptedSite(id, MatchingEngine.LOGIC_VERSION);
    }

    /** A stopped site that has taken part in the first generation. */
    static ScriptedSite stopped(final int id) {
        final ScriptedSite site = empty(id).append(RECORDS).store(FIRST);
        site.hasLog = id < STANDBY;
        return site;
    }

    static long checksum(final long sequence) {
        return sequence == 0 ? 0 : 0x1000 + sequence;
    }

    /** A position whose term is unknown. */
    static LogPosition at(final long position) {
        return new LogPosition(0, position);
    }

    static History moved(final History parent, final int founder, final int members, final long sequence) {
        return parent.extend(Generation.planned(
            Epoch.generationAfter(parent.number(), founder), members, sequence, checksum(sequence)), 0, List.of());
    }

    static History promoted(
        final History parent, final int founder, final int members, final long sequence, final long timeNs) {
        return parent.extend(new Generation(Epoch.generationAfter(parent.number(), founder), members, sequence,
            checksum(sequence), false, false, Attribution.NONE), timeNs, List.of());
    }

    ScriptedSite with(final Consumer<ScriptedSite> change) {
        change.accept(this);
        return this;
    }

    ScriptedSite listing(final Integer... ids) {
        list = new SiteIds(list.version(), List.of(ids), List.of(ids).contains(self));
        return this;
    }

    /** Puts a history on the disk of the stopped site. */
    ScriptedSite store(final History history) {
        history.write(files::put);
        logGeneration = history.number();
        stored = history;
        return this;
    }

    /** Starts a new process on the same disk. */
    ScriptedSite start() {
        shared = new GenerationState();
        peers = new Peers();
        if (sequence() > 0 && deleted == 0) {
            shared.onFirstRecord(checksum(1));
        }
        protocol = new SiteProtocol(new ProtocolSettings(self, firstMembers, 0, List::of, acceptsLostTail,
            haltsOnColdStart, awaitsAllMembers, seededGeneration, "dir"),
            new Ports(new Clock(), new Disk(), new Journal(), new Log(), new Lists(), this), shared, peers, nowNs);
        shared.onEngine(engine, checksum(sequence()));
        return this;
    }

    /** Lets a site respond. At first it has the history and the records of this one, and knows no leader. */
    ScriptedPeer peer(final int id) {
        return responding.computeIfAbsent(
            id, key -> new ScriptedPeer(id, shared == null ? stored : shared.history(), sequence()));
    }

    ScriptedSite hearing(final int... ids) {
        IntStream.of(ids).forEach(this::peer);
        return this;
    }

    /** The sites send no more beacons. Their last ones stay recent for a moment. */
    ScriptedSite silence(final int... ids) {
        IntStream.of(ids).forEach(responding::remove);
        return this;
    }

    /** Starts the site in a healthy exchange, and runs it until it takes requests. */
    ScriptedSite serve(final int leaderId) {
        start();
        list.ids().stream().filter(id -> id != self).forEach(this::peer);
        return elect(leaderId).run(200).jump(2_000);
    }

    /** All sites that respond follow that leader, or none. */
    ScriptedSite elect(final int leaderId) {
        leader = leaderId;
        responding.forEach((id, peer) -> peer.follows(leaderId).hops += id >= STANDBY && leaderId >= 0 ? 1 : 0);
        return this;
    }

    /** Takes one step after that time, with fresh beacons from the sites that respond. */
    ScriptedSite jump(final long ms) {
        nowNs += ms * MS;
        responding.values().forEach(peer -> peers.put(
            peer.beacon(), peer.isListed, nowNs - peer.delayNs, peer.echoes ? nowNs - peer.delayNs : 0, nowNs));
        protocol.poll(nowNs);
        return this;
    }

    ScriptedSite step() {
        return jump(TICK_MS);
    }

    ScriptedSite run(final long ms) {
        for (long passed = 0; passed < ms; passed += TICK_MS) {
            step();
        }
        return this;
    }

    /** Takes a step every 100 ms until a condition holds, and returns the time that this took. */
    long msUntil(final BooleanSupplier condition) {
        for (long passed = 0; passed <= PATIENCE_MS; passed += TICK_MS) {
            if (condition.getAsBoolean()) {
                return passed;
            }
            step();
        }
        return NEVER;
    }

    long msUntil(final State wanted) {
        return msUntil(() -> state() == wanted);
    }

    State state() {
        return shared.state();
    }

    Beacon beacon() {
        return protocol.beacon();
    }

    Trust trust() {
        return beacon().recovery().trust();
    }

    int generation() {
        return shared.history().number();
    }

    long sequence() {
        return engine.sequence();
    }

    /** Whether the state machine has made a call since this was last asked about it. */
    boolean took(final String call) {
        return calls.removeIf(call::equals);
    }

    CompletableFuture<AdminRequest.Response> ask(final StandbyAction action, final int sites, final boolean isForced) {
        return ask(new AdminRequest(action, sites, isForced, false, new Attribution("alice", "drill")), false);
    }

    CompletableFuture<AdminRequest.Response> ask(final AdminRequest request, final boolean needsTwoPersons) {
        final CompletableFuture<AdminRequest.Response> response = new CompletableFuture<>();
        shared.requests().add(new AdminRequest.Taken(request, nowNs, needsTwoPersons,
            () -> !revoked.contains(request.mandate().person()), response));
        return response;
    }

    /** Runs until a request has been refused, and returns the reason. */
    String refusal(final CompletableFuture<AdminRequest.Response> response) {
        return text(response, false);
    }

    /** Runs until a request has been carried out, and returns its report. */
    String report(final CompletableFuture<AdminRequest.Response> response) {
        return text(response, true);
    }

    /** Appends records without meaning, up to a sequence. */
    ScriptedSite append(final long upTo) {
        if (sequence() == 0) {
            apply(0, commands.termStarted(Epoch.of(0, 1), 0));
            apply(0, commands.opened(SITES_CONNECTION, Genesis.SITES));
            apply(0, commands.opened(OPERATOR_CONNECTION, Genesis.OPERATOR_PARTICIPANT));
            apply(OPERATOR_CONNECTION, commands.logon(Genesis.OPERATOR_SESSION));
        }
        while (sequence() < upTo) {
            apply(0, commands.timeAdvanced());
        }
        return this;
    }

    /** Appends the first record of the site's generation. */
    ScriptedSite appendStart() {
        return appendStart(shared == null ? stored : shared.history());
    }

    ScriptedSite appendStart(final History history) {
        return apply(0, history.generation().command(1));
    }

    ScriptedSite appendHolder(final int id) {
        final long namedAt = engine.outage().heirNamedAt();
        return appendDecree(new ControlCommand(0, DecreeKind.FORCE_HEIR, id, 0, namedAt, Attribution.NONE, false));
    }

    ScriptedSite appendHandOver(final int founder, final int members) {
        return appendDecree(new ControlCommand(0, DecreeKind.HAND_OVER, founder, members, 0, Attribution.NONE, false));
    }

    ScriptedSite appendDecree(final ControlCommand decree) {
        return apply(SITES_CONNECTION, decree.command(1, Epoch.generation(engine.epoch()), self));
    }

    ScriptedSite appendMark(final long sequence) {
        return apply(SITES_CONNECTION,
            new SafeMarkCommand(Epoch.generation(engine.epoch()), sequence, engine.outage().heir()).command(1));
    }

    /** Appends the report with which the only member of a new exchange raises the logic version. */
    ScriptedSite appendReport() {
        new SiteReportEncoder().wrapAndApplyHeader(commands.buffer(), 0, new MessageHeaderEncoder())
            .member(0).members(1).maxLogicVersion(MatchingEngine.LOGIC_VERSION)
            .header().partition(1).reserved2(MatchingEngine.LOGIC_VERSION);
        return apply(SITES_CONNECTION, MessageHeaderEncoder.ENCODED_LENGTH + SiteReportEncoder.BLOCK_LENGTH);
    }

    ScriptedSite appendCommand(final Command<?> command) {
        return apply(OPERATOR_CONNECTION,
            command.encode(commands.buffer(), 0, 1, Genesis.OPERATOR_SESSION, ++operatorCommands, 0));
    }

    @Override
    public void onTransition(final State from, final State to, final String why) {
        calls.add(to.name());
        reason = why;
    }

    @Override
    public void onEvent(final String text) {
        events.add(text);
    }

    @Override
    public void onWaiting(final String what, final boolean mayOverride) {
        waitingFor = what;
        isOutage = mayOverride;
    }

    @Override
    public void onFork(final String description) {
        calls.add("onFork");
        fork = description;
    }

    @Override
    public void onCopying(final int source, final Beacon most, final boolean hasCaughtUp, final String why) {
        furthest = most;
        notReady = why;
    }

    private String text(final CompletableFuture<AdminRequest.Response> response, final boolean isDone) {
        assertThat(msUntil(response::isDone)).as("the time of the response").isNotEqualTo(NEVER);
        assertThat(response.join().isDone()).as(response.join().text()).isEqualTo(isDone);
        return response.join().text();
    }

    private ScriptedSite apply(final long connection, final int length) {
        return apply(connection, new UnsafeBuffer(commands.buffer(), 0, length));
    }

    private ScriptedSite apply(final long connection, final DirectBuffer command) {
        engine.apply(sequence() + 1, sequence() + 1, connection, command, 0, command.capacity(), output);
        if (shared != null) {
            shared.onRecord(engine, checksum(sequence()), command, 0);
        }
        return this;
    }

    private final class Clock implements Ports.Clock {
        @Override
        public long wallOffsetNs() {
            return wallOffsetNs;
        }

        @Override
        public long logOffsetNs() {
            return logOffsetNs;
        }

        @Override
        public void correct(final long byNs, final boolean jumps) {
            correctionNs = byNs;
            logOffsetNs = jumps ? wallOffsetNs + byNs : logOffsetNs;
        }
    }

    private final class Disk implements Ports.Disk {
        @Override
        public String read(final String name) {
            return files.getOrDefault(name, "").strip();
        }

        @Override
        public void write(final String name, final String text) {
            calls.add("write " + name);
            files.compute(name, (key, old) -> text.isEmpty() ? null : text);
        }

        @Override
        public boolean hasLostUnsyncedLog() {
            return hasLostUnsyncedLog;
        }

        @Override
        public boolean isCopy() {
            return isCopy;
        }

        @Override
        public void claim() {
            isCopy = false;
        }

        @Override
        public boolean hasLog() {
            return hasLog;
        }

        @Override
        public int logGeneration() {
            return logGeneration;
        }

        @Override
        public void useLogOf(final int generation) {
            hasLog &= generation == logGeneration;
            logGeneration = generation;
        }
    }

    private final class Journal implements Ports.Journal {
        @Override
        public JournalEnd end() {
            final long last = sequence() - unjournaled;
            return new JournalEnd(Epoch.generation(engine.epoch()), last, ScriptedSite.checksum(last),
                at(wasEmbedded ? 0 : last * RECORD_LENGTH));
        }

        @Override
        public long checksum(final long sequence) {
            assertThat(sequence).as("a record before the last one").isBetween(1L, end().sequence() - 1);
            return sequence <= deleted ? 0 : ScriptedSite.checksum(sequence);
        }

        @Override
        public void sync() {
            calls.add("sync");
        }

        @Override
        public void startSync() {
            calls.add("startSync");
        }

        @Override
        public long synced() {
            return synced;
        }

        @Override
        public void startCopying(final long limit) {
            calls.add(limit == Long.MAX_VALUE ? "startCopying" : "startCopying " + limit);
        }

        @Override
        public Beacon.Want openFeed(final int source) {
            calls.add("openFeed " + source);
            refusal = FeedRefusal.NONE;
            return new Beacon.Want(source, nowNs, sequence(), ScriptedSite.checksum(sequence()));
        }

        @Override
        public FeedRefusal refusal() {
            return refusal;
        }

        @Override
        public void copySnapshot(final int source) {
            calls.add("copySnapshot " + source);
        }

        @Override
        public void stopCopying() {
            calls.add("stopCopying");
        }

        @Override
        public List<OutageView.SessionEnd> sessions() {
            return engine.outage().sessions();
        }

        @Override
        public PromotionBlocker obstacle() {
            return obstacle;
        }
    }

    private final class Log implements Ports.Log {
        @Override
        public void open() {
            calls.add("open");
        }

        @Override
        public LogPosition end() {
            return hasLog ? new LogPosition(term, sequence() * RECORD_LENGTH) : LogPosition.START;
        }

        @Override
        public boolean isCompatible(final Runnable beforeSeeding) {
            if (isSeeding) {
                beforeSeeding.run();
            }
            return isCompatible;
        }

        @Override
        public void vote() {
            calls.add("vote");
        }

        @Override
        public void found() {
            calls.add("found");
        }

        @Override
        public void close() {
            calls.add("close");
            onClose.run();
        }

        @Override
        public int leader() {
            return leader;
        }

        @Override
        public boolean isCaughtUp() {
            return isCaughtUp;
        }

        @Override
        public LogPosition committed() {
            return new LogPosition(term, commitPosition);
        }

        @Override
        public void stand(final Ports.Candidacy next) {
            candidacy = next;
        }

        @Override
        public void propose(final ControlCommand decree, final boolean knowsLeader) {
            proposed = decree;
            isLeaderKnown = knowsLeader;
        }

        @Override
        public void mark(final SafeMarkCommand mark) {
            marks.add(mark);
        }
    }

    private final class Lists implements Ports.Lists {
        @Override
        public SiteIds current() {
            return list;
        }

        @Override
        public List<SiteIds> offered() {
            return offered;
        }

        @Override
        public void adopt(final SiteIds next) {
            list = next;
        }

        @Override
        public void relist(final List<Integer> sites) {
            calls.add("relist " + sites);
        }

        @Override
        public boolean knows(final int site) {
            return !unknownSites.contains(site);
        }

        @Override
        public String name(final int site) {
            return "site" + site;
        }
    }
}
