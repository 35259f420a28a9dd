package io.everbook.site.protocol;

import io.everbook.api.Epoch;
import io.everbook.protocol.DecreeKind;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.PromotionBlocker;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The state machine of one site. Its inputs are the time, the beacons in {@link Peers}, and the requests and decided
 * records in {@link GenerationState}. Its outputs are its own beacon and its calls to {@link Ports}. The same inputs
 * give the same outputs. One thread polls it; any thread may read {@link #beacon} and call {@link #contacts}.
 */
public final class SiteProtocol {
    /** A site that has just started accepts no request until the other sites' beacons could arrive. */
    private static final long LISTEN_NS = TimeUnit.SECONDS.toNanos(2);
    /** How long a leader, or the founder's presence in the previous generation, counts as recent. */
    private static final long RECENT_NS = TimeUnit.SECONDS.toNanos(5);
    /** How long a site waits for the last records before a move. Opening a new feed would take longer. */
    private static final long DRAIN_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final String REMOVED = "taken off the list of sites by 'everbook replace': end this site. It comes"
        + " back as a new one does, on an empty directory";

    final SiteView view;
    final HistoryComparison histories;
    final StandbyFence fence;
    final DiskTrust trust;
    final PromotionRight right;
    final JournalSyncSchedule syncs;

    private final Ports ports;
    private final GenerationState shared;
    private final SafeMarker marker;
    private final Clocks clocks;
    private final Listing listing;
    private final Admission admission;
    private final AdminRequests requests;
    private final long startNs;
    /** When each site was last seen in this site's generation. */
    private final long[] seenNs = new long[Epoch.SITES];
    private volatile Beacon beacon;
    private FeedControl feed;
    private long promise;
    private long lastPromise;
    private LogPosition logEnd = LogPosition.START;
    private boolean hadLeader;
    private long servedNs;
    private long witnessedNs;
    private long progressNs;

    /** What a site does. */
    public enum State {
        /** It neither votes nor copies: after its start, and between two generations. */
        STARTING,
        /** It is a member and waits for its {@link Admission}. */
        WAITING,
        /** It is a member and takes part in the log. */
        VOTING,
        /** Its last record ended the generation. It still votes, until a majority has synced that record. */
        HANDING_OVER,
        /** It is a member and copies the records that precede its generation's log. */
        CATCHING_UP,
        /** It is a member that has stopped voting because a generation is about to begin, and copies records. */
        ABSTAINING,
        /** It has no vote and copies records. */
        STANDBY,
        /** It holds records that the history has dropped. */
        SUPERSEDED,
        /** It is no longer on the list of sites. */
        REMOVED;

        /** Whether the site takes part in the log. */
        public boolean votes() {
            return this == VOTING || this == HANDING_OVER;
        }

        /** Whether the site takes records from a feed. */
        public boolean copies() {
            return this == CATCHING_UP || this == ABSTAINING || this == STANDBY;
        }

        /** Whether the site has stopped serving clients. */
        public boolean isFinal() {
            return this == SUPERSEDED || this == REMOVED;
        }
    }

    /** Reads the site's stored state, and migrates that of an older build. */
    public SiteProtocol(
        final ProtocolSettings settings, final Ports ports, final GenerationState shared, final Peers peers,
        final long nowNs) {
        this.ports = ports;
        this.shared = shared;
        view = new SiteView(settings, ports, shared, peers);
        histories = new HistoryComparison(view);
        fence = new StandbyFence(view);
        trust = new DiskTrust(view);
        right = new PromotionRight(view, trust);
        clocks = new Clocks(view);
        listing = new Listing(view, nowNs);
        syncs = new JournalSyncSchedule(view);
        marker = new SafeMarker(view, nowNs);
        admission = new Admission(view, fence, nowNs);
        requests = new AdminRequests(this);
        startNs = nowNs;
        servedNs = nowNs - RECENT_NS;
        witnessedNs = servedNs;
        progressNs = servedNs;
        Arrays.fill(seenNs, servedNs);
        start(nowNs);
    }

    /** What the site announces to the others. */
    public Beacon beacon() {
        return beacon;
    }

    /** Why the site could not be promoted if the quorum were lost now. */
    public PromotionBlocker obstacle() {
        return right.obstacle();
    }

    /** Whether clients are about to wait for this site, so that it should be polled without delay. */
    public boolean isUrgent() {
        return syncs.isMoving() || view.nowNs - witnessedNs < LISTEN_NS && state() == State.CATCHING_UP;
    }

    /** Whether beacons go to a site. */
    public boolean contacts(final int site, final boolean isListed, final long nowNs) {
        return listing.contacts(site, isListed, nowNs);
    }

    /** Takes one step at a time of a monotonic clock. */
    public void poll(final long nowNs) {
        observe(nowNs);
        final Beacon successor = histories.successor();
        listing.adopt(successor == null ? view.history() : successor.history());
        if (successor != null) {
            onSuccessor(successor);
        } else if (shared.handOver() != null) {
            onHandOver(shared.handOver());
        }
        settle();
        if (state() == State.WAITING) {
            awaitAdmission();
        } else if (state().votes()) {
            guardElections();
        } else if (state().copies() && histories.successor() == null) {
            copy();
        } else if (awaitsSeededGeneration() && view.heardLeader != Beacon.NONE) {
            ports.observer().onWaiting("generation " + view.settings.seededGeneration() + ", from which this site was"
                + " seeded. If that generation is lost, start with an empty directory and --seed-from", false);
        } else if (awaitsOrigin()) {
            ports.observer().onWaiting("a site of the exchange from which this standby's journal was copied", false);
        }
        if (nowNs - startNs > LISTEN_NS) {
            requests.poll();
        }
        right.designateStandby();
        right.yieldIfDismissed(requests.running().dismissed);
        ports.log().propose(shared.decrees().peek(), view.anyLeader != Beacon.NONE);
        syncs.update(called());
        marker.update(histories.isForked());
        view.positions.update(announce());
    }

    /** Stores what the site has kept in memory. Call it after the last step. */
    public void onStop() {
        view.positions.store();
    }

    long promise() {
        return promise;
    }

    boolean mayFinishRecovery() {
        return admission.mayFinishRecovery(announce());
    }

    /** Begins a generation that this site has founded. */
    void found(final History next) {
        lastPromise = next.lineage().head().promotedNs();
        adopt(next);
        settle();
    }

    /** Enters the state that the generation, the list and any proposal call for. */
    void settle() {
        long proposal = requests.running().proposal;
        for (final Beacon peer : view.current) {
            proposal = Math.max(proposal, peer.recovery().proposal());
        }
        followList();
        if (state().isFinal() || awaitsSeededGeneration() || awaitsOrigin()) {
            return;
        }
        if (!view.isMember(view.self)) {
            transition(State.STANDBY, "it has no vote in this generation");
        } else if (proposal != 0 || requests.running().abstains) {
            transition(State.ABSTAINING, "a new generation is about to begin");
        } else if (!state().votes() || histories.mustYield()) {
            join();
        } else if (shared.handOver() != null) {
            transition(State.HANDING_OVER, "handing over to generation=" + shared.handOver().number());
        }
        promise = proposal;
        lastPromise = proposal == 0 ? lastPromise : proposal;
    }

    /** A copied journal may have begun in an embedded exchange, and replaying it then needs the generation's origin. */
    private boolean awaitsOrigin() {
        return state() == State.STARTING && view.history().number() == 0 && !view.isMember(view.self)
            && view.end.sequence() > 0 && (view.end.generation() > 0 || view.end.logPosition().position() == 0);
    }

    private boolean awaitsSeededGeneration() {
        return view.history().number() < view.settings.seededGeneration();
    }

    /** A removal can race with a move that makes this site a member. The move prevails, because the log decided it. */
    private void followList() {
        final SiteIds list = ports.lists().current();
        final boolean isRemoved = !list.hasSelf() && (!view.isMember(view.self) || list.ids().contains(view.self));
        if (isRemoved && !state().isFinal()) {
            end(State.REMOVED, REMOVED);
        } else if (!isRemoved && state() == State.REMOVED) {
            ports.disk().write(Generation.SUPERSEDED, "");
            transition(State.STARTING, "it belongs to the exchange again");
        } else if (view.ownLeader == view.self && !histories.blocks() && !shared.isEnding()
            && !list.ids().containsAll(view.members)) {
            ports.lists().relist(view.members);
        }
    }

    private void start(final long nowNs) {
        enter(History.read(ports.disk(), view.settings.directory()));
        view.read(nowNs);
        final String ended = ports.disk().read(Generation.SUPERSEDED);
        if (ended.isEmpty() || ended.equals(REMOVED)) {
            if (view.history().number() > 0) {
                view.history().write(ports.disk());
            }
            trust.checkLogFiles();
            ports.disk().useLogOf(view.history().number());
            trust.start();
            view.positions.start();
        }
        if (!ended.isEmpty()) {
            transition(ended.equals(REMOVED) ? State.REMOVED : State.SUPERSEDED, ended);
        }
        syncs.start();
        announce();
    }

    private void observe(final long nowNs) {
        final long before = view.end.sequence();
        view.read(nowNs);
        progressNs = view.end.sequence() == before ? progressNs : nowNs;
        servedNs = view.heardLeader == Beacon.NONE ? servedNs : nowNs;
        hadLeader |= view.ownLeader != Beacon.NONE;
        for (final Beacon peer : view.current) {
            seenNs[peer.site() % Epoch.SITES] = nowNs;
        }
        clocks.update();
        trust.update();
        view.safe.store();
        if (view.history().lineage().exchangeId() == 0 && view.end.sequence() > 0) {
            identify();
        }
        histories.update(nowNs - servedNs < RECENT_NS);
    }

    /** A site without the first record takes the exchange's id from the site that its records come from. */
    private void identify() {
        final int source = feed == null ? view.ownLeader : feed.want().source();
        final long id = shared.firstChecksum() != 0 || progressNs != view.nowNs ? shared.firstChecksum()
            : view.current.stream().filter(peer -> peer.site() == source)
                .mapToLong(peer -> peer.lineage().exchangeId()).findAny().orElse(0);
        if (id != 0) {
            final History identified = view.history().withExchangeId(id);
            ports.journal().sync();
            identified.write(ports.disk());
            enter(identified);
        }
    }

    private void onSuccessor(final Beacon peer) {
        final History next = peer.history();
        final List<Integer> members = view.membersOf(next);
        final boolean isMove = next.isMoveFrom(view.history());
        final boolean isDraining = isMove && members.contains(view.self)
            && view.end.sequence() < next.generation().sequence() && view.nowNs - progressNs < DRAIN_NS;
        if (!isDraining && members.stream().allMatch(ports.lists()::knows)) {
            // An older build announces no ancestry, but this site's own last record proves it.
            adopt(next.generation().equals(shared.handOver()) ? view.history().extend(next.generation(), 0, List.of())
                : next);
        }
    }

    private void onHandOver(final Generation next) {
        if (!state().isFinal() && promise == 0 && SiteIds.of(next.members()).stream().allMatch(ports.lists()::knows)
            && syncs.isOnMajority(next.sequence())) {
            adopt(view.history().extend(next, 0, List.of()));
        }
    }

    /** Whatever the site must not forget is on its disk before the generation is, and that before it acts on it. */
    private void adopt(final History next) {
        final int founder = next.generation().founder();
        final boolean isPromised = lastPromise != 0 && next.lineage().head().promotedNs() == lastPromise;
        final boolean isWitnessed = isPromised || view.nowNs - seenNs[founder] < RECENT_NS
            || founder == view.self && requests.running().called != 0;
        if (!state().isFinal()) {
            transition(State.STARTING, "generation " + next.number() + " has begun");
        }
        if (state() != State.SUPERSEDED && !next.contains(view.end, view.history().lineage())) {
            supersede(next);
            if (!next.lineage().keeps(view.history().lineage().head())
                && !next.lineage().hasForgotten(view.history().number())) {
                shared.abandon();
            }
        }
        trust.beforeAdoption(next, isPromised);
        final History own = next.withExchangeId(view.history().lineage().exchangeId());
        own.write(ports.disk());
        if (state() != State.SUPERSEDED) {
            ports.disk().useLogOf(next.number());
        }
        trust.afterAdoption(isPromised);
        shared.decrees().removeIf(decree -> !isPromised || decree.kind() != DecreeKind.OVERRIDE);
        witnessedNs = isWitnessed ? view.nowNs : view.nowNs - RECENT_NS;
        servedNs = next.generation().isPlanned() ? servedNs : view.nowNs - RECENT_NS;
        logEnd = LogPosition.START;
        promise = 0;
        requests.running().proposal = 0;
        requests.running().abstains = false;
        enter(own);
        view.positions.start();
        histories.update(isWitnessed);
        fence.onNewGeneration();
        syncs.onNewGeneration();
        announce();
        ports.observer().onEvent("generation=" + next.number() + " members=" + view.names(view.members));
    }

    private void enter(final History history) {
        shared.history(history);
        view.members = view.membersOf(history);
        view.refresh();
    }

    /** An empty journal is filled when the log opens, because the log decides which snapshot it can start from. */
    private void join() {
        final boolean hasLog = ports.disk().hasLog();
        final long sequence = view.end.sequence();
        if (!hasLog) {
            trust.onLogEnd(LogPosition.START);
        }
        if (!hasLog && sequence > 0 && sequence < view.history().generation().sequence()) {
            transition(State.CATCHING_UP, "it lacks records from before this generation");
        } else if (!hasLog && view.nowNs - witnessedNs < RECENT_NS && trust.trust() == Trust.INTACT
            && !histories.blocks() && state() != State.WAITING && !state().votes()) {
            transition(State.VOTING, "it has just seen this generation begin");
        } else {
            transition(State.WAITING, histories.mustYield() ? "another branch is serving" : "it is a member");
        }
    }

    private void awaitAdmission() {
        final boolean hasLeader = view.heardLeader != Beacon.NONE;
        final boolean isCompatible = ports.log().isCompatible(trust::markLost);
        trust.onLogEnd(ports.log().end());
        if (hasLeader ? histories.mustYield() : histories.blocks()) {
            admission.reset();
            ports.observer().onWaiting(histories.isForked() ? "an operator to resolve the fork"
                : "the list of sites of a later generation", false);
            return;
        }
        final Admission.Decision decision =
            hasLeader ? admission.besideLeader(announce()) : admission.withoutLeader(announce());
        if (decision == Admission.Decision.WAIT || decision == Admission.Decision.OUTAGE) {
            ports.observer().onWaiting(admission.waitingFor(), decision == Admission.Decision.OUTAGE);
        } else if (!isCompatible) {
            ports.observer().onWaiting("the other sites to send their configuration", false);
        } else if (clocks.isInDoubt()) {
            ports.observer().onWaiting("a measurement of the other sites' clocks", false);
        } else if (decision == Admission.Decision.RECOVER) {
            requests.recover();
        } else {
            if (view.settings.haltsOnColdStart() && ports.disk().hasLog()
                && view.countMembers(peer -> peer.role() == Beacon.FOLLOWER || peer.leads()) == 0) {
                view.decree(DecreeKind.OUTAGE, 0, 0, new Attribution("", "site.coldStart=OUTAGE"), true);
            }
            trust.onAdmitted();
            transition(State.VOTING, hasLeader ? "a leader responds" : "an intact majority responds");
        }
    }

    private void guardElections() {
        final boolean isLate = fence.isElectionLate();
        final String waitingFor = isLate ? fence.waitingFor() : "";
        ports.log().stand(isLate && (histories.blocks() || !waitingFor.isEmpty()) ? Ports.Candidacy.NEVER
            : clocks.isWrong() ? Ports.Candidacy.LAST : Ports.Candidacy.IN_TURN);
        ports.observer().onWaiting(waitingFor, true);
        if (!isLate || histories.blocks() || view.anyLeader != Beacon.NONE) {
            admission.reset();
        } else if (admission.withoutLeader(announce()) == Admission.Decision.RECOVER) {
            requests.recover();
        }
    }

    /** A standby that follows a leader knows that it has no vote, so it no longer matters what it has forgotten. */
    private void copy() {
        feed.update();
        if (feed.isLeftBehind()) {
            supersede(view.history());
        } else if (state() == State.STANDBY && feed.hops() != Beacon.NONE) {
            trust.restore();
        }
    }

    private void supersede(final History by) {
        end(State.SUPERSEDED, "superseded by " + (view.end.generation() == by.number() ? "the records of its source"
            : "generation " + by.number() + ", which " + view.name(by.generation().founder()) + " began after sequence "
            + by.generation().sequence())
            + ". This site's records, up to " + view.end.sequence() + ", are not all part of it. Start it with"
            + " --seed-from, which keeps them as evidence");
    }

    private void end(final State last, final String reason) {
        ports.disk().write(Generation.SUPERSEDED, reason);
        transition(last, reason);
    }

    /** The only place that changes the state, and that opens or closes the log and the feed. */
    private void transition(final State to, final String reason) {
        final State from = state();
        if (from == to) {
            return;
        }
        if (from.copies()) {
            feed = null;
            ports.journal().stopCopying();
        } else if ((from.votes() || from == State.WAITING) && !to.votes()) {
            shared.leavingLog(true);
            announce();
            ports.log().close();
            shared.leavingLog(false);
            hadLeader = false;
        }
        shared.state(to);
        admission.reset();
        ports.observer().onWaiting("", false);
        ports.observer().onTransition(from, to, reason);
        if (to.copies()) {
            ports.journal().startCopying(
                to == State.CATCHING_UP ? view.history().generation().sequence() : Long.MAX_VALUE);
            feed = new FeedControl(view);
        } else if (to == State.WAITING) {
            ports.log().open();
            trust.reload();
        } else if (to == State.VOTING) {
            fence.onAdmitted();
            if (from == State.WAITING) {
                ports.log().vote();
            } else {
                ports.log().found();
            }
        }
        view.refresh();
    }

    private Beacon announce() {
        final boolean isLed = view.ownLeader != Beacon.NONE && !shared.isEnding();
        final LogPosition committed = state().votes() ? ports.log().committed() : LogPosition.START;
        logEnd = state().votes() || state() == State.WAITING ? ports.log().end() : logEnd;
        final int hops = feed != null ? feed.hops() : isLed && ports.log().isCaughtUp() ? 0 : Beacon.NONE;
        final Beacon next = new Beacon(view.self, view.history(), ports.lists().current().version(),
            view.settings.agreement(), new Beacon.Position(view.record(view.end.sequence()), view.end.logPosition(),
                ports.journal().synced(), committed, logEnd, view.safe.mark()),
            role(), hops, shared.isEnding() ? Beacon.NONE : view.heardLeader,
            feed == null ? Beacon.Want.NOTHING : feed.want(), called(),
            trust.describe(requests.running().proposal, promise),
            new Beacon.Right(requests.running().dismissed, right.hasRenounced()), clocks.describe(),
            view.positions.all());
        beacon = next;
        return next;
    }

    private int role() {
        if (state().isFinal()) {
            return Beacon.SUPERSEDED;
        }
        if (state().copies()) {
            return Beacon.STANDBY;
        }
        return view.ownLeader == view.self ? Beacon.LEADER : hadLeader ? Beacon.FOLLOWER : Beacon.STARTING;
    }

    private int called() {
        return shared.handOver() == null ? requests.running().called : shared.handOver().members();
    }

    private State state() {
        return shared.state();
    }
}
