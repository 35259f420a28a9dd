package io.everbook.testkit.verify.scenario;

import io.everbook.cli.support.SystemCommand;
import io.everbook.client.ExchangeClient;
import io.everbook.testkit.fault.network.RealisticMap;
import io.everbook.testkit.fault.network.Tunnels;
import io.everbook.testkit.process.ControlledSite;
import io.everbook.testkit.process.ReleasedBuild;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.verify.run.RunScript;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The scenarios of {@code everbook verify --scenario}. Each constant links to the class that describes it. */
public enum Scenario {
    PROVIDER_LOST(ProviderLost::new),
    NO_CONTROL_PLANE(NoControlPlane::new),
    ALL_POWER_LOST(AllPowerLost::new, null, Map.of("durability", "DISK_QUORUM")),
    SECOND_PROVIDER_LOST(SecondProviderLost::new),
    GRAY_SLOW_PROCESSOR(GraySlowCpu::new),
    GRAY_DELAY(GrayDelay::new),
    GRAY_LOSS(GrayLoss::new),
    LOST_ROUTE(LostRoute::new),
    NARROW_PATH(NarrowPath::new),
    FRONT_DOOR_LOST(ClientNetworkLost::new),
    CLIENT_LINK_LOST(ClientLinkLost::new),
    ONE_FOLLOWER(WinnerWithOneFollower::new),
    LEADER_LOST_IN_REJOIN(LeaderLostInRejoin::new),
    LOST_BALLOTS(RestartAfterLostBallots::new),
    STUCK_IN_SNAPSHOT(StuckInSnapshot::new),
    TUNNELS(InTunnels::new),
    STRANGERS(UnauthenticatedTraffic::new, null, Map.of("readers", "market-data,drop-copy")),
    KEYS_CHANGED(KeysChanged::new),
    BUSY_NEIGHBOUR(BusyNeighbour::new),
    STALLED_CONSUMER(StalledConsumer::new),
    FLOOD_BY_SESSION(FloodBySession::new),
    STALE_SITE(StaleSite::new),
    OLD_DISK(OldDisk::new),
    SESSION_PHASE(SessionPhase::new),
    OTHER_CONFIGURATION(OtherConfiguration::new),
    CLOCK_STEPS(ClockSteps::new),
    POISON_COMMAND(PoisonCommand::new, "POISONED", Map.of()),
    THREE_PROVIDERS(ThreeProviders::new),
    QUORUM_LOST(QuorumLost::new),
    PLANNED_MOVE(MoveAndBack::new),
    SUPERSEDED(Superseded::new),
    FAR_STANDBY(FarStandby::new),
    PREFERRED_CUT_OFF(PreferredMemberCutOff::new, null, Map.of("cluster.leaders", "aws-tokyo")),
    REOPEN(StagedReopening::new),
    GROWING(Growing::new, null, Map.of("timers.profile", "LAN", "site.warmUp", "1000")),
    ROLLING_UPGRADE(RollingUpgrade::new);

    /** This yields 1,000 decided commands per second, because misbehaving sessions also send duplicates. */
    private static final int BUSY = 1_200;
    private static final int THOUSAND = 1_000;
    /** Sites use the default warm-up. A slow leader is not replaced, because on shared CPUs no site is faster. */
    private static final Map<String, String> HEAVY = Map.of("site.warmUp", "", "gray.commitMs", "0");

    private final Supplier<RunScript> plays;
    private final String mistake;
    private final Map<String, String> settings;

    Scenario(final Supplier<RunScript> plays) {
        this(plays, null, Map.of());
    }

    Scenario(final Supplier<RunScript> plays, final String mistake, final Map<String, String> settings) {
        this.plays = plays;
        this.mistake = mistake;
        this.settings = settings;
    }

    /**
     * {@return the components of the run}
     *
     * @param rate commands per second.
     */
    public RunComponents parts(final int rate) {
        if (this == ROLLING_UPGRADE) {
            // The oldest release does not know the key site.warmUp.
            return new RunComponents(ReleasedBuild.siteJava(), ControlledSite.class.getName(), ExchangeClient::new,
                Map.of("site.warmUp", ""));
        }
        if (isHeavy(rate)) {
            return new RunComponents(
                RunComponents.measuredSiteJava(), ControlledSite.class.getName(), ExchangeClient::new,
                HEAVY);
        }
        return (mistake == null ? RunComponents.real() : RunComponents.mistaken(mistake)).with(settings);
    }

    /** {@return why this host cannot run the scenario and how to fix that, or null if it can} */
    public String unavailable() {
        if (this == ROLLING_UPGRADE) {
            return ReleasedBuild.unavailable();
        }
        if (List.of(STRANGERS, NARROW_PATH, ONE_FOLLOWER, LOST_BALLOTS, STUCK_IN_SNAPSHOT).contains(this)
            && !SystemCommand.exists("nft")) {
            return "nft is not on the PATH: install nftables";
        }
        return this == TUNNELS || this == STRANGERS ? Tunnels.unavailable() : null;
    }

    /**
     * {@return the requested rate, or the scenario's minimum rate if that is higher}
     *
     * @param asked the requested commands per second.
     */
    public int rate(final int asked) {
        return Math.max(asked, this == STRANGERS || this == KEYS_CHANGED ? BUSY : isOrderly() ? THOUSAND : 0);
    }

    /** {@return whether all clients are well-behaved and batch their commands, which saves CPU time} */
    public boolean isOrderly() {
        return this == ROLLING_UPGRADE || this == NARROW_PATH || !moreSites().isEmpty();
    }

    /** {@return whether the scenario runs on the {@link RealisticMap}} */
    public boolean isOnMap() {
        return this == THREE_PROVIDERS;
    }

    /** {@return the names of the scenario's sites other than the three initial members} */
    public List<String> moreSites() {
        if (isOnMap()) {
            return Stream.concat(RealisticMap.MORE_MEMBERS.stream(), Stream.of(RealisticMap.STANDBY)).toList();
        }
        if (this == ONE_FOLLOWER) {
            return RealisticMap.MORE_MEMBERS;
        }
        return this == GROWING ? List.of("spare-a", "spare-b", "spare-c")
            : List.of("standby-a", "standby-b", "standby-c").subList(0, standbys());
    }

    /**
     * {@return whether the scenario saturates a small machine at a given rate}
     *
     * @param rate commands per second.
     */
    public boolean isHeavy(final int rate) {
        return standbys() > 0 && rate >= Continents.HEAVY;
    }

    private int standbys() {
        return switch (this) {
            case PLANNED_MOVE -> 3;
            case QUORUM_LOST, SUPERSEDED -> 2;
            case FAR_STANDBY, PREFERRED_CUT_OFF, REOPEN -> 1;
            default -> 0;
        };
    }

    public RunScript play() {
        return plays.get();
    }

    /** {@return the lower-case name on the command line} */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * {@return the scenario with a given label}
     *
     * @throws IllegalArgumentException if there is none of that name.
     */
    public static Scenario of(final String label) {
        return valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
