package io.everbook.testkit.process;

import io.aeron.CncFileDescriptor;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ClusterControl.ToggleState;
import io.everbook.api.EverbookException;
import io.everbook.site.SiteConfig;
import org.agrona.concurrent.status.AtomicCounter;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The site processes of a run, one per host. The group starts, queries, kills and restarts them, and stops them all
 * when it is closed.
 */
public final class SiteGroup implements AutoCloseable {
    /** The readers' port for live data, where each site has an address of its own. */
    public static final int LIVE_PORT = 24_001;
    /** The readers' port for requests. */
    public static final int REQUESTS_PORT = 24_002;

    private static final long START_MS = 40_000;
    private static final long STILL_MS = 300;
    private static final long SNAPSHOT_MS = 30_000;
    private final List<SiteProcess> sites = new ArrayList<>();
    private final Workspace workspace;
    private final Hosts hosts;
    private final String members;
    private final String standbys;
    private final int firstPort;

    /**
     * Prepares the sites; nothing runs yet.
     *
     * @param names the names of the sites.
     * @param workspace the directories of the run.
     * @param secrets the secrets of the participants.
     * @param parts the command line, main class and settings of a site's process.
     * @param hosts one for each site, by its name.
     */
    public SiteGroup(
        final List<String> names, final Workspace workspace, final Map<Integer, String> secrets,
        final RunComponents parts, final Hosts hosts) {
        this.workspace = workspace;
        this.hosts = hosts;
        final int ports = names.size() * SiteFiles.PORTS_EACH;
        this.firstPort = PortBlock.find(ports, ProcessHandle.current().pid());
        final SiteFiles files = new SiteFiles(names, hosts, firstPort, workspace, secrets, parts.settings());
        this.members = files.members();
        this.standbys = files.standbys();
        for (int member = 0; member < names.size(); member++) {
            final Path file = files.write(member);
            final String name = names.get(member);
            sites.add(new SiteProcess(name, member, parts.java(), java -> hosts.inside(name, java.of(
                parts.siteMain(), "--config", file.toString(), "--remove", workspace.shm().toString())),
                workspace.logs()));
        }
    }

    /** Starts all sites except spares, and waits until all are ready and one is the leader. */
    public void start() {
        atFirst().forEach(SiteProcess::start);
        Waiting.until(this::isUp, 3 * START_MS, () -> {
            sites.forEach(SiteProcess::printThreads);
            return "the sites to start; see " + workspace.logs();
        });
    }

    /**
     * The {@code cluster.members} setting.
     *
     * @return the setting's value.
     */
    public String members() {
        return members;
    }

    /** {@return the {@code cluster.standbys} setting; empty where there are none} */
    public String standbys() {
        return standbys;
    }

    /**
     * {@return whether a site begins as a standby}
     *
     * @param name the name of the site, whose prefix determines its role.
     */
    public static boolean isStandby(final String name) {
        return name.startsWith("standby-");
    }

    /**
     * {@return whether a site is a spare, which is not in the initial site list}
     *
     * @param name the name of the site, whose prefix marks a spare.
     */
    public static boolean isSpare(final String name) {
        return name.startsWith("spare-");
    }

    /**
     * {@return whether a site begins as a member}
     *
     * @param name the name of the site, whose prefix determines its role.
     */
    public static boolean isMember(final String name) {
        return !isStandby(name) && !isSpare(name);
    }

    /**
     * The sites.
     *
     * @return the sites, ordered by member id.
     */
    public List<SiteProcess> sites() {
        return sites;
    }

    /**
     * {@return the first of a site's consecutive ports}
     *
     * @param site the site.
     */
    public int firstPort(final SiteProcess site) {
        return firstPort + site.member() * SiteFiles.PORTS_EACH;
    }

    /** {@return the site that reports being the leader in the newest epoch, if there is one} */
    public Optional<SiteProcess> leader() {
        return sites.stream().filter(site -> site.isAlive() && site.state().isLeader())
            .max((a, b) -> Long.compare(a.state().epoch(), b.state().epoch()));
    }

    /**
     * Where the sites run.
     *
     * @return the hosts, one by each site's name.
     */
    public Hosts hosts() {
        return hosts;
    }

    /**
     * Asks every site for its state.
     */
    public void askStates() {
        sites.forEach(SiteProcess::askState);
    }

    /**
     * Waits until a restarted site is ready and has reached the sequence that the leader had at that time.
     *
     * @param site the site that was started again.
     */
    public void awaitCaughtUp(final SiteProcess site) {
        await(() -> site.state().ready(), site.name() + " to rejoin");
        await(() -> leader().filter(leader -> leader != site).isPresent(), "a leader");
        final long target = leader().map(leader -> leader.state().sequence()).orElse(0L);
        await(() -> site.state().sequence() >= target, site.name() + " to catch up with sequence " + target);
    }

    /**
     * Requests a snapshot on all sites and waits for it. This does not use Aeron's tool, whose busy waiting would take
     * a CPU from the sites.
     *
     * @param leader the leader of the sites.
     * @return whether it was accepted for sending.
     * @throws RuntimeException if the leader could not be asked.
     */
    public boolean snapshot(final SiteProcess leader) {
        final SiteConfig config = SiteConfig.load(workspace.configuration(leader.name()));
        final AtomicCounter control = ClusterControl.findControlToggle(
            ClusterControl.mapCounters(new File(config.aeronDirectory(), CncFileDescriptor.CNC_FILE)), 0);
        return control != null && ToggleState.SNAPSHOT.toggle(control)
            && Waiting.holds(() -> !leader.isAlive() || ToggleState.get(control) == ToggleState.NEUTRAL, SNAPSHOT_MS)
            && leader.isAlive();
    }

    /** Waits until all sites report the same sequence and stay there briefly. */
    public void awaitLevel() {
        await(() -> isLevel() && !Waiting.holds(() -> !isLevel(), STILL_MS), "all sites to reach the same sequence");
    }

    private boolean isLevel() {
        askStates();
        return sites.stream().map(SiteProcess::state).mapToLong(SiteState::sequence).distinct().count() == 1;
    }

    private void await(final BooleanSupplier condition, final String what) {
        Waiting.until(() -> {
            askStates();
            return condition.getAsBoolean();
        }, START_MS, () -> what + "; see " + workspace.logs());
    }

    /** Kills all sites at once, so that none writes a further record, and waits until they have exited. */
    public void killAll() {
        sites.stream().filter(SiteProcess::isAlive).forEach(SiteProcess::killNow);
        sites.forEach(SiteProcess::kill);
    }

    @Override
    public void close() {
        killAll();
    }

    private Stream<SiteProcess> atFirst() {
        return sites.stream().filter(site -> !isSpare(site.name()));
    }

    /** A standby reports its expected failover time once its warm-up is complete. */
    private boolean isUp() {
        atFirst().filter(site -> !site.isAlive()).findFirst().ifPresent(site -> {
            throw new EverbookException(
                site.name() + " exited during start-up; see " + workspace.logs().resolve(site.name() + ".err"));
        });
        askStates();
        return leader().isPresent() && atFirst().allMatch(site -> site.state().ready())
            && sites.stream().filter(site -> isStandby(site.name())).allMatch(site -> site.promisedGapMs() > 0);
    }
}
