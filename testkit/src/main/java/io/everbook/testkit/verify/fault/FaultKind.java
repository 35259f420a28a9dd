package io.everbook.testkit.verify.fault;

import io.everbook.testkit.fault.network.SendFaults;

import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The kinds of fault. In a random run, at most one site fault is active until its target has recovered. At most one
 * background fault, such as packet loss, is active alongside it.
 */
public enum FaultKind {
    KILL_LEADER(Where.SITE, KillFault::ofLeader),
    /** A follower's process is killed. */
    KILL_FOLLOWER(Where.SITE, KillFault::ofFollower),
    /** The leader is killed after a commit, before it sends the response. */
    KILL_BEFORE_EGRESS(Where.SITE, KillFault::beforeEgress),
    /** A site is killed after it has decided a command, before the journal append. */
    KILL_BEFORE_APPEND(Where.SITE, KillFault::beforeAppend),
    /** A site is killed after it has appended a command to its journal, but before it publishes the events. */
    KILL_AFTER_APPEND(Where.SITE, KillFault::afterAppend),
    KILL_IN_SNAPSHOT(Where.SITE, KillFault::inSnapshot),
    /** A site is killed, and again while it recovers. */
    KILL_IN_RECOVERY(Where.SITE, KillFault::againInRecovery),
    /** Two members are killed, so there is no quorum until they restart. */
    KILL_TWO(Where.SITE, KillTwoFault::of),
    /** Members are killed at successive steps of their elections. */
    KILL_IN_ELECTION(Where.SITE, ElectionFault::new),
    /** The leader pauses for less than any timeout. */
    PAUSE_BRIEF(Where.SITE, PauseFault::brief),
    /** The leader pauses for longer than an election takes. */
    PAUSE_LEADER(Where.SITE, PauseFault::longOfLeader),
    /** A follower pauses. */
    PAUSE_FOLLOWER(Where.SITE, PauseFault::longOfFollower),
    /** The leader gets a third of its CPU time. */
    SLOW_PROCESSOR(Where.SITE, PauseFault::slowProcessor),
    ISOLATE_LEADER(Where.SITE, NetworkFault::isolateLeader),
    /** The leader is cut off from the other sites, and still reached by clients. */
    ISOLATE_LEADER_FROM_SITES(Where.SITE, NetworkFault::isolateLeaderFromSites),
    /** A follower is cut off from all other hosts. */
    ISOLATE_FOLLOWER(Where.SITE, NetworkFault::isolateFollower),
    /** The leader's cable is pulled. */
    UNPLUG_LEADER(Where.SITE, NetworkFault::unplugLeader),
    /** All packets in one direction between the leader and a follower are lost. */
    ONE_WAY(Where.SITE, NetworkFault::oneWay),
    /** The leader and a follower cannot reach each other, but a third site reaches both. */
    BRIDGE(Where.SITE, NetworkFault::bridge),
    /** The leader's link repeatedly fails and recovers. */
    FLAPPING(Where.SITE, NetworkFault::flapping),
    /** The leader has no route to a follower: what it sends there fails at once. */
    LOST_ROUTE(Where.SITE, NetworkFault::loseRoute, NetworkFault.REFUSED),
    /** The leader's firewall refuses what it sends to a follower. */
    SENDS_REFUSED(Where.SITE, NetworkFault::refuseSends, NetworkFault.REFUSED),
    /** A site's interface is gone, and its address with it. */
    LOST_INTERFACE(Where.SITE, NetworkFault::loseInterface, NetworkFault.REFUSED,
        "ERROR .*channel error - Cannot assign requested address.*"),
    /** A follower's inbound bandwidth from the other sites is limited to 1 Mbit/s. */
    ONE_MEGABIT(Where.SITE, NetworkFault::oneMegabit),
    /** A follower is started with another configuration. */
    OTHER_CONFIGURATION(Where.SITE, ConfigurationFault::of,
        "FATAL .*this site, .* and .* are configured differently: .*"),
    /** A site's machine has its clock stepped. */
    CLOCK_STEP(Where.SITE, ClockStepFault::of),
    /** The leader is killed while the clock of a follower is behind. */
    CLOCK_SKEW(Where.SITE, ClockSkewFault::of),
    /** A bit flips in a stopped follower's journal. */
    ROTTEN_JOURNAL(Where.SITE, RottenJournalFault::of, "FATAL .* in start, .*"),
    /** A site's machine loses its power. */
    POWER_CUT(Where.SITE, DiskFault::powerCut, DiskFault.EXPECTED),
    /** A site's disk is full. */
    DISK_FULL(Where.SITE, DiskFault::full, DiskFault.EXPECTED),
    /** A site's disk becomes read-only. */
    DISK_READ_ONLY(Where.SITE, DiskFault::readOnly, DiskFault.EXPECTED),
    /** A site's disk is lost. */
    DISK_LOST(Where.SITE, DiskFault::lost, "FATAL .*(cannot|can't) seed from .*"),
    /** A site's disk is slow. */
    SLOW_DISK(Where.SITE, SlowDiskFault::of),
    /** Other programs saturate a site's CPUs and disk. */
    BUSY_NEIGHBOUR(Where.SITE, NeighbourFault::of),
    /** A site runs out of file descriptors. */
    NO_DESCRIPTORS(Where.SITE, DescriptorFault::of, DiskFault.EXPECTED),
    /** One class of a site's traffic is blocked in one direction. */
    BLOCKED_TRAFFIC(Where.SITE, PartialFault::ofTraffic),
    /** Every write to a site's disk hangs. */
    STALLED_DISK(Where.SITE, PartialFault::ofDisk, PartialFault.STALL_ERRORS),
    /** One thread of a site stops running. */
    STALLED_THREAD(Where.SITE, PartialFault::ofThread, PartialFault.STALL_ERRORS),
    /** The standby's process is killed. */
    KILL_STANDBY(Where.SITE, KillStandbyFault::new),
    /** The standby and a member swap roles in a planned migration. */
    PLANNED_MOVE(Where.SITE, MoveFault::plain),
    /** The leader is killed during a planned migration. */
    KILL_IN_MOVE(Where.SITE, MoveFault::withKill),
    /** The quorum is lost, and the standby is promoted. */
    PROMOTION(Where.SITE, PromotionFault::new, Procedure.SEED_REFUSED),
    /** A member is replaced, and a new standby is added. */
    REPLACEMENT(Where.SITE, ReplacementFault::new),
    /** A member restarts from an older cold copy of its directory. */
    RESTORED_DISK(Where.SITE, RestoredDiskFault::new),
    /** The standby is cut off from all other hosts. */
    ISOLATE_STANDBY(Where.BESIDE, NetworkFault::isolateStandby),
    /** Packets between one site and the others are delayed. */
    DELAY(Where.BESIDE, NetworkFault::delay),
    /** Packets are lost. */
    LOSS(Where.BESIDE, NetworkFault::loss),
    /** Packets are duplicated. */
    DUPLICATION(Where.BESIDE, NetworkFault::duplication),
    /** Packets overtake each other. */
    REORDERING(Where.BESIDE, NetworkFault::reordering),
    /** The bandwidth between one site and the others is limited. */
    NARROW(Where.BESIDE, NetworkFault::narrow),
    /** The clients cannot reach one site. */
    CLIENT_LINK_CUT(Where.BESIDE, NetworkFault::clientsFromSite),
    /** Clients disconnect with commands in flight, and reconnect. */
    CLIENT_DISCONNECT(Where.BESIDE, ClientFault::disconnect),
    /** Sessions are logged on twice. */
    SECOND_LOGON(Where.BESIDE, ClientFault::secondLogon),
    /** A client stops reading. */
    SLOW_READER(Where.BESIDE, ClientFault::slowReader),
    /** A client sends as fast as it can. */
    FLOOD(Where.BESIDE, ClientFault::flood),
    /** An unauthenticated sender sends malformed and oversized messages to every port of a site. */
    MALFORMED_MESSAGES(Where.BESIDE, MalformedFault::of),
    /** The clients can reach every site except the leader. */
    CLIENTS_CUT_FROM_LEADER(Where.STAGED, NetworkFault::clientsFromLeader),
    /** Of five members, the winner of an election keeps only one follower. */
    ONE_FOLLOWER(Where.STAGED, OneFollowerFault::of),
    /** Packets between the leader and the other sites are delayed by 200 ms. */
    LEADER_LATE(Where.STAGED, NetworkFault::lateLeader),
    /** One in twenty packets between the leader and the others is lost. */
    LEADER_LOSSY(Where.STAGED, NetworkFault::lossyLeader),
    /** The tunnel between the leader and a follower is gone. */
    TUNNEL_CUT(Where.STAGED, NetworkFault::cutTunnel, NetworkFault.REFUSED),
    /** The leader's end of all tunnels gets a new key. */
    NEW_TUNNEL_KEY(Where.STAGED, NetworkFault::changeKey, NetworkFault.REFUSED),
    /** All machines lose their power at once. */
    ALL_POWER_CUT(Where.STAGED, AllPowerFault::of, DiskFault.EXPECTED),
    ALL_CLOCKS_BEHIND(Where.STAGED, AllClocksBehindFault::new),
    /** A site comes back with an old copy of its disk. */
    OLD_DISK(Where.STAGED, OldDiskFault::of),
    /** A leader that was cut off is started again and still cut off, though clients reach it. */
    STALE_RESTART(Where.STAGED, StaleRestartFault::of),
    /** A command that no engine can decide. */
    POISON(Where.STAGED, PoisonFault::of, "FATAL .* in a message, .*");

    /** Where a kind is used. */
    private enum Where {
        /** In random runs, on one site at a time. */
        SITE,
        /** In random runs, concurrently with the site faults. */
        BESIDE,
        /** Only in scenarios. */
        STAGED
    }

    private final Where where;
    private final Function<SplittableRandom, Fault> maker;
    private final List<Pattern> explains;

    FaultKind(
        final Where where, final Function<SplittableRandom, Fault> maker, final String... explains) {
        this.where = where;
        this.maker = maker;
        this.explains = List.of(explains).stream().map(Pattern::compile).toList();
    }

    /**
     * {@return the kind of random fault with a given label}
     *
     * @throws IllegalArgumentException if there is none.
     */
    public static FaultKind of(final String label) {
        return random().filter(kind -> kind.label().equals(label)).findFirst().orElseThrow(
            () -> new IllegalArgumentException(label + " is not a valid fault kind; expected one of "
                + random().map(FaultKind::label).toList()));
    }

    private static Stream<FaultKind> random() {
        return Stream.of(values()).filter(kind -> kind.where != Where.STAGED);
    }

    /** {@return why this host cannot inject this kind and how to fix that, or null if it can} */
    public String unavailable() {
        return this == SENDS_REFUSED || this == BLOCKED_TRAFFIC ? SendFaults.firewallUnavailable() : null;
    }

    /** {@return whether this kind harms a site, as opposed to a background fault that every site tolerates} */
    public boolean strikesSite() {
        return where != Where.BESIDE;
    }

    /** {@return the site faults of random runs} */
    public static List<FaultKind> ofSites() {
        return Stream.of(values()).filter(kind -> kind.where == Where.SITE).toList();
    }

    /** {@return the background faults, which may overlap a site fault} */
    public static List<FaultKind> ofOthers() {
        return Stream.of(values()).filter(kind -> kind.where == Where.BESIDE).toList();
    }

    /** {@return whether there is no quorum while the fault is active} */
    public boolean takesQuorum() {
        return this == KILL_TWO || this == KILL_IN_ELECTION || this == PROMOTION || strikesAll();
    }

    /** {@return whether it leaves a leader running that cannot serve, which takes longer to notice} */
    public boolean isPartial() {
        return this == BLOCKED_TRAFFIC || this == STALLED_DISK || this == STALLED_THREAD || this == ONE_FOLLOWER;
    }

    /** {@return whether it starts a new generation} */
    public boolean changesMembers() {
        return this == PLANNED_MOVE || this == KILL_IN_MOVE || this == PROMOTION || this == REPLACEMENT;
    }

    /** {@return whether a run needs a standby for it} */
    public boolean needsStandby() {
        return changesMembers() || this == KILL_STANDBY || this == ISOLATE_STANDBY;
    }

    /**
     * Whether another kind must not overlap this one. A loss names its commands only to the client that sent them, so
     * clients are not replaced during a promotion; and an isolated standby cannot copy what a surviving member holds.
     *
     * @return true if the two must not overlap.
     */
    public boolean excludes(final FaultKind other) {
        return this == PROMOTION && (other == CLIENT_DISCONNECT || other == SECOND_LOGON || other == ISOLATE_STANDBY);
    }

    /** {@return whether the fault affects all sites at once} */
    public boolean strikesAll() {
        return this == POISON || this == ALL_POWER_CUT || this == ALL_CLOCKS_BEHIND;
    }

    /** {@return whether sites other than the target may log errors because of this fault} */
    public boolean isSeenByAll() {
        return strikesAll() || this == LOST_ROUTE || this == SENDS_REFUSED || this == LOST_INTERFACE
            || this == TUNNEL_CUT || this == NEW_TUNNEL_KEY || this == PROMOTION;
    }

    /**
     * {@return a new fault of this kind, not yet injected}
     *
     * @param random a dedicated source of randomness.
     */
    public Fault make(final SplittableRandom random) {
        return maker.apply(random);
    }

    /** {@return whether this fault is expected to cause an error line in a site's log} */
    public boolean explains(final String line) {
        return explains.stream().anyMatch(pattern -> pattern.matcher(line).matches());
    }

    /** {@return the lower-case name in reports and on the command line} */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
