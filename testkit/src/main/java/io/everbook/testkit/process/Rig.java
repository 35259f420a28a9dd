package io.everbook.testkit.process;

import io.aeron.Aeron;
import io.aeron.CncFileDescriptor;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ClusterControl.ToggleState;
import io.everbook.api.Command;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.cli.Everbook;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.Reason;
import io.everbook.site.SiteConfig;
import io.everbook.testkit.flow.SessionOpener;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.AtomicCounter;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The processes of a run: its sites, one per host, and the services and media drivers beside them. The rig starts,
 * queries and restarts them, and kills them all when it is closed. Used by the thread that runs the script.
 */
public final class Rig implements AutoCloseable {
    /** The readers' port for live data, where each site has an address of its own. */
    public static final int LIVE_PORT = 24_001;
    /** The readers' port for requests. */
    public static final int REQUESTS_PORT = 24_002;

    private static final long START_MS = 40_000;
    private static final long STILL_MS = 300;
    private static final long SNAPSHOT_MS = 30_000;
    /** A client needs many polls within its connect timeout, so it is polled more often than other conditions. */
    private static final long CLIENT_POLL_NS = 100_000;
    private final List<SiteProcess> sites = new ArrayList<>();
    /** A shutdown hook may read this while the script adds to it. */
    private final List<ChildProcess> services = new CopyOnWriteArrayList<>();
    private final List<Aeron> connections = new CopyOnWriteArrayList<>();
    private final Workspace workspace;
    private final Hosts hosts;
    private final SessionOpener opener;
    private final String members;
    private final String standbys;
    private final int firstPort;

    private long timeoutMs = START_MS;
    private Runnable check = () -> { };

    /**
     * Prepares the sites; nothing runs yet.
     *
     * @param secrets the secrets of the participants.
     * @param parts the command line, main class and settings of a site's process.
     */
    public Rig(
        final List<String> names, final Workspace workspace, final Map<Integer, String> secrets,
        final RunComponents parts, final Hosts hosts) {
        this.workspace = workspace;
        this.hosts = hosts;
        this.opener = parts.opener();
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

    /**
     * Sets the deadline of {@link #await}, {@link #leader()} and {@link #administer}.
     *
     * @param ms 40 seconds unless it is set.
     */
    public Rig timeoutMs(final long ms) {
        timeoutMs = ms;
        return this;
    }

    /**
     * Lets the waits that have this deadline fail early.
     *
     * @param throwsIfFailed runs before each test of a condition, for example to notice that a service has exited.
     */
    public void whileWaiting(final Runnable throwsIfFailed) {
        check = throwsIfFailed;
    }

    /** Starts all sites except spares, and waits until all are ready and one is the leader. */
    public void start() {
        atFirst().forEach(SiteProcess::start);
        Waiting.until(this::isUp, 3 * START_MS, () -> {
            sites.forEach(SiteProcess::printThreads);
            return "the sites to start; see " + workspace.logs();
        });
    }

    /** The {@code cluster.members} setting. */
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

    /** {@return the first of a site's consecutive ports} */
    public int firstPort(final SiteProcess site) {
        return firstPort + site.member() * SiteFiles.PORTS_EACH;
    }

    public SiteProcess site(final String name) {
        return sites.stream().filter(site -> site.name().equals(name)).findFirst()
            .orElseThrow(() -> new EverbookException("no site " + name));
    }

    /** {@return a site's configuration, as its file has it now} */
    public SiteConfig config(final String name) {
        return SiteConfig.load(workspace.configuration(name));
    }

    /** {@return the site that reports being the leader in the newest epoch, if there is one} */
    public Optional<SiteProcess> currentLeader() {
        return sites.stream().filter(site -> site.isAlive() && site.state().isLeader())
            .max((a, b) -> Long.compare(a.state().epoch(), b.state().epoch()));
    }

    /** {@return the leader, once there is one} */
    public SiteProcess leader() {
        await("a leader", () -> currentLeader().isPresent());
        return currentLeader().orElseGet(this::leader);
    }

    /** {@return the first site that is not the leader, once there is a leader} */
    public SiteProcess follower() {
        final SiteProcess leader = leader();
        return sites.stream().filter(site -> site != leader).findFirst().orElseThrow();
    }

    /** {@return the directories of the run} */
    public Workspace workspace() {
        return workspace;
    }

    /** {@return the factory of the trading clients, which a test may have replaced} */
    public SessionOpener opener() {
        return opener;
    }

    /** Where the sites run. */
    public Hosts hosts() {
        return hosts;
    }

    /** Asks every site for its state. */
    public void askStates() {
        sites.forEach(SiteProcess::askState);
    }

    /**
     * Waits until a restarted site is ready and has reached the sequence that the leader had at that time.
     *
     * @param site the site that was started again.
     */
    public void awaitCaughtUp(final SiteProcess site) {
        awaitState(() -> site.state().ready(), site.name() + " to rejoin");
        awaitState(() -> currentLeader().filter(leader -> leader != site).isPresent(), "a leader");
        final long target = currentLeader().map(leader -> leader.state().sequence()).orElse(0L);
        awaitState(() -> site.state().sequence() >= target, site.name() + " to catch up with sequence " + target);
    }

    /**
     * Requests a snapshot on all sites and waits for it. This does not use Aeron's tool, whose busy waiting would take
     * a CPU from the sites.
     *
     * @return whether it was accepted for sending.
     * @throws RuntimeException if the leader could not be asked.
     */
    public boolean snapshot(final SiteProcess leader) {
        final SiteConfig config = config(leader.name());
        final AtomicCounter control = ClusterControl.findControlToggle(
            ClusterControl.mapCounters(new File(config.aeronDirectory(), CncFileDescriptor.CNC_FILE)), 0);
        return control != null && ToggleState.SNAPSHOT.toggle(control)
            && Waiting.holds(() -> !leader.isAlive() || ToggleState.get(control) == ToggleState.NEUTRAL, SNAPSHOT_MS)
            && leader.isAlive();
    }

    /** Waits until all sites report the same sequence and stay there briefly. */
    public void awaitLevel() {
        awaitState(() -> isLevel() && !Waiting.holds(() -> !isLevel(), STILL_MS),
            "all sites to reach the same sequence");
    }

    private boolean isLevel() {
        askStates();
        return sites.stream().map(SiteProcess::state).mapToLong(SiteState::sequence).distinct().count() == 1;
    }

    private void awaitState(final BooleanSupplier condition, final String what) {
        Waiting.until(() -> {
            askStates();
            return condition.getAsBoolean();
        }, START_MS, () -> what + "; see " + workspace.logs());
    }

    /**
     * Waits until a condition holds, and throws at the deadline.
     *
     * @param what completes "waiting for" in the error message.
     * @param condition tested every 10 ms.
     */
    public void await(final String what, final BooleanSupplier condition) {
        Waiting.until(() -> {
            check.run();
            return condition.getAsBoolean();
        }, timeoutMs, () -> what + "; see " + workspace.logs());
    }

    /** {@return the start of the configuration of a client that knows the members and the standbys} */
    public ClientConfig client() {
        final ClientConfig config = new ClientConfig().members(members);
        return standbys.isEmpty() ? config : config.standbys(standbys);
    }

    /**
     * Logs on, sends commands one at a time, and throws if one is rejected. It repeats a logic upgrade, which is
     * refused until every site has reported its support.
     *
     * @param config the session, whose listener this method sets.
     * @param commands sent in this order.
     */
    public void administer(final ClientConfig config, final List<Command<?>> commands) {
        final AtomicReference<Reason> outcome = new AtomicReference<>();
        try (ExchangeClient client = new ExchangeClient(config.listener(new EventListener() {
            @Override
            public void onCommandDecided(final long number, final Reason reason, final long sequence) {
                outcome.set(reason);
            }
        }))) {
            for (final Command<?> command : commands) {
                Waiting.holds(() -> decide(client, command, outcome) != Reason.LOGIC_VERSION_UNSUPPORTED, timeoutMs);
                SandboxMarket.require(command, outcome.get());
            }
        }
    }

    private Reason decide(
        final ExchangeClient client, final Command<?> command, final AtomicReference<Reason> outcome) {
        outcome.set(null);
        for (final long startNs = System.nanoTime(); outcome.get() == null || client.unanswered() > 0; client.poll()) {
            check.run();
            if (System.nanoTime() - startNs > TimeUnit.MILLISECONDS.toNanos(timeoutMs)) {
                throw new EverbookException("timed out after " + timeoutMs + " ms waiting for the response to "
                    + command.getClass().getSimpleName() + "; the client is " + client.state());
            }
            if (client.unanswered() == 0) {
                client.submit(command);
            }
            LockSupport.parkNanos(CLIENT_POLL_NS);
        }
        return outcome.get();
    }

    /**
     * {@return a new process, which the rig kills when it is closed}
     *
     * @param name the name of its log files.
     * @param command the executable and its arguments.
     * @param onLine receives its standard output, on a thread of its own.
     */
    public ChildProcess launch(
        final String name, final String host, final List<String> command, final Consumer<String> onLine) {
        final ChildProcess process = ChildProcess.start(name, hosts.inside(host, command), workspace.logs(), onLine);
        services.add(process);
        return process;
    }

    /**
     * {@return a new process of a service for sites on loopback, which the rig kills when it is closed}
     *
     * @param name the name of its log files, and of the configuration that {@link ReaderKey#configure} wrote.
     * @param java the command line of its JVM.
     * @param onLine receives its standard output, on a thread of its own.
     * @param words {@code gateway} or {@code history}, and any options besides {@code --config}.
     */
    public ChildProcess startService(
        final String name, final JavaCommand java, final Consumer<String> onLine, final String... words) {
        final List<String> command = java.of(Everbook.class.getName(), words);
        command.addAll(List.of("--config", workspace.configuration(name).toString()));
        return launch(name, name, command, onLine);
    }

    /**
     * Starts the media driver of a host's clients, and waits until it is ready.
     *
     * @param java the command line of its JVM.
     */
    public String startDriver(final String host, final JavaCommand java) {
        final AtomicBoolean isReady = new AtomicBoolean();
        launch(host, host, java.of(DriverProcess.class.getName(), driverDirectory(host)),
            line -> isReady.compareAndSet(false, line.equals(DriverProcess.READY)));
        Waiting.until(isReady::get, START_MS, () -> "the clients' media driver; see " + workspace.logs());
        return driverDirectory(host);
    }

    /**
     * {@return the directory of the media driver of a host's clients}
     *
     * @param host the name given to {@link #startDriver}.
     */
    public String driverDirectory(final String host) {
        return workspace.shm().resolve(host).toString();
    }

    /** {@return a connection to a media driver, which the rig closes; the clients that use it must be closed first} */
    public Aeron connect(final Aeron.Context context) {
        final Aeron aeron = Aeron.connect(context);
        connections.add(aeron);
        return aeron;
    }

    /** Kills all sites at once, so that none writes a further record, and waits until they have exited. */
    public void killSites() {
        sites.stream().filter(SiteProcess::isAlive).forEach(SiteProcess::killNow);
        sites.forEach(SiteProcess::kill);
    }

    /** Leaves the connections open, because closing them would unmap memory that a client thread may still use. */
    void killProcesses() {
        CloseHelper.closeAll(this::killSites, () -> services.forEach(ChildProcess::kill));
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(connections);
        killProcesses();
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
        return currentLeader().isPresent() && atFirst().allMatch(site -> site.state().ready())
            && sites.stream().filter(site -> isStandby(site.name())).allMatch(site -> site.promisedGapMs() > 0);
    }
}
