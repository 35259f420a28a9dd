package io.everbook.testkit.bench.cluster;

import io.everbook.api.EverbookException;
import io.everbook.site.SiteConfig;
import io.everbook.site.Switchover;
import io.everbook.site.TimerProfile;
import io.everbook.testkit.fault.network.LinkFaults;
import io.everbook.testkit.fault.network.RealisticMap;
import io.everbook.testkit.fault.network.VirtualNetwork;
import io.everbook.testkit.measure.TimeSpan;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.CpuShares;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.ReleasedBuild;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.SiteState;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.client.ClientHost;
import io.everbook.testkit.verify.client.Clients;
import io.everbook.testkit.verify.client.Market;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The sites and the {@link TimedClients} of one build, each on a host of a virtual network. It requires root. Used by
 * the thread that runs the benchmark.
 */
final class NetworkCluster {
    private static final long SEED = 1;
    private static final long TIMEOUT_MS = 40_000;
    private static final long RETRY_MS = 200;

    private final Queue<TimeSpan> gaps = new ConcurrentLinkedQueue<>();
    private final long createdNs = System.nanoTime();
    private final Workspace workspace;
    private final boolean isMap;
    private final LinkFaults links;
    private final Rig rig;
    private final ChildProcess clients;
    private volatile long answeredNs = System.nanoTime();
    private volatile String latencies;

    /** The network between the hosts. */
    enum Network {
        /** No delay and no loss. */
        LAN,
        /** The {@link RealisticMap}, with its standby. */
        MAP;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * What to run.
     *
     * @param jar the other build, or null for this one.
     * @param rate orders per second.
     * @param settings additional configuration properties for every site.
     * @param directory where to keep the files, or null for a temporary directory.
     */
    record Setup(Network network, Path jar, int rate, Map<String, String> settings, Path directory) {
        /** Returns the setup of another build, which on the map has the fastest fixed profile that is safe there. */
        Setup against(final Path other) {
            final TimerProfile safe = TimerProfile.safeFor(TimeUnit.MILLISECONDS.toNanos(RealisticMap.FAR_MS), 0);
            return new Setup(network, other, rate,
                network == Network.MAP ? Map.of("timers.profile", safe.name()) : Map.of(), directory);
        }

        String label() {
            return network.label() + (jar == null ? "" : "-other");
        }
    }

    private NetworkCluster(final Setup setup, final Workspace workspace, final Cleanup cleanup) {
        this.workspace = workspace;
        isMap = setup.network() == Network.MAP;
        final List<String> names = new ArrayList<>(RealisticMap.MEMBERS);
        if (isMap) {
            names.add(RealisticMap.STANDBY);
        }
        final CpuShares shares = new CpuShares();
        cleanup.alsoClose(shares);
        final VirtualNetwork network =
            VirtualNetwork.create(Stream.concat(names.stream(), Stream.of(ClientHost.NAME)).toList(), SEED);
        cleanup.alsoClose(network);
        links = network.faults();
        if (isMap) {
            RealisticMap.impose(links, names, ClientHost.NAME);
        }
        links.bypassSoundLinks();
        final Market market = Market.distant(SEED);
        final RunComponents real = RunComponents.real();
        final JavaCommand java =
            setup.jar() == null ? real.java() : ReleasedBuild.siteJava(real.java(), setup.jar()).orElseThrow();
        rig = new Rig(names, workspace, market.secrets(),
            new RunComponents(java, real.siteMain(), real.opener(), setup.settings()), shares.on(network));
        cleanup.alsoKill(rig);
        cleanup.alsoClose(rig);
        rig.start();
        try (Clients operator = new Clients(rig, market, SEED, setup.rate())) {
            operator.define();
            operator.awaitLoggedOn(TIMEOUT_MS);
        }
        clients = startClients(setup, market);
        rig.timeoutMs(TIMEOUT_MS).whileWaiting(this::requireClients);
    }

    /** Starts a cluster, measures it once it trades, and stops it. */
    static <T> T measure(final Setup setup, final Function<NetworkCluster, T> measurement) {
        final Workspace workspace =
            new Workspace("bench", setup.directory() == null ? null : setup.directory().resolve(setup.label()));
        final T result;
        try (Cleanup cleanup = new Cleanup(workspace)) {
            final NetworkCluster cluster = new NetworkCluster(setup, workspace, cleanup);
            cluster.awaitResponse();
            cluster.leadFromFirst();
            result = measurement.apply(cluster);
        }
        workspace.removeTemporary();
        return result;
    }

    Rig rig() {
        return rig;
    }

    LinkFaults links() {
        return links;
    }

    Path journal(final SiteProcess site) {
        return workspace.journal(site.name());
    }

    /** On the map, makes the member beside the clients the leader. A switchover is refused until it is ready. */
    void leadFromFirst() {
        final SiteProcess first = rig.sites().get(0);
        final SiteConfig config = rig.config(first.name());
        final long startNs = System.nanoTime();
        while (isMap && rig.leader() != first) {
            try (Switchover switchover =
                new Switchover(config, rig.hosts().address(ClientHost.NAME), rig.driverDirectory(ClientHost.NAME))) {
                switchover.move(first.name());
            } catch (final EverbookException refused) {
                if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) > TIMEOUT_MS) {
                    throw new EverbookException(refused.getMessage() + "; see " + workspace.logs(), refused);
                }
                trade(RETRY_MS);
            }
        }
        awaitResponse();
    }

    void trade(final long ms) {
        Waiting.holds(() -> !requireClients(), ms);
    }

    void awaitResponse() {
        final long nowNs = System.nanoTime();
        rig.await("a response", () -> answeredNs - nowNs > 0);
    }

    /** Returns the longest time between two responses that ended after an instant, and forgets all such times. */
    double takeOutageMs(final long sinceNs) {
        long longestNs = 0;
        for (TimeSpan gap = gaps.poll(); gap != null; gap = gaps.poll()) {
            longestNs = gap.toNs() - sinceNs > 0 ? Math.max(longestNs, gap.lengthNs()) : longestNs;
        }
        return longestNs / 1e6;
    }

    void awaitSafeRepeatedly() {
        clients.writeLine(TimedClients.SAFE);
    }

    /** Waits for the responses to all requests since the last call, and returns their counts and percentiles. */
    Map<String, String> takeLatencies() {
        latencies = null;
        clients.writeLine(TimedClients.LATENCIES);
        rig.await("the responses to the clients' orders and to their wait for the safe mark", () -> latencies != null);
        return SiteState.fields(latencies);
    }

    /** Starts a site, and waits until it has caught up. It replays the whole log, so the timeout grows with the run. */
    void restart(final SiteProcess site) {
        site.start();
        Waiting.until(() -> requireClients() && site.state().caughtUp(),
            TIMEOUT_MS + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - createdNs),
            () -> site.name() + " to catch up; see " + workspace.logs());
    }

    private boolean requireClients() {
        if (!clients.isAlive()) {
            throw new EverbookException("the clients' process exited; see " + workspace.logs());
        }
        return true;
    }

    private ChildProcess startClients(final Setup setup, final Market market) {
        final JavaCommand java = RunComponents.siteJava();
        final List<String> command = (setup.jar() == null ? java : java.classPathFirst(setup.jar().toAbsolutePath()))
            .of(TimedClients.class.getName(), rig.members(), rig.hosts().address(ClientHost.NAME),
                rig.driverDirectory(ClientHost.NAME), Integer.toString(setup.rate()));
        for (final int session : Market.sessions()) {
            final int participant = Market.participantOf(session);
            command.add(session + ":" + participant + ":" + market.secrets().get(participant));
        }
        return rig.launch("load", ClientHost.NAME, command, this::onLine);
    }

    private void onLine(final String line) {
        if (line.startsWith(TimedClients.ANSWERED)) {
            final Map<String, String> fields = SiteState.fields(line);
            final TimeSpan gap = new TimeSpan(Long.parseLong(fields.get("fromNs")), Long.parseLong(fields.get("toNs")));
            gaps.add(gap);
            answeredNs = gap.toNs();
        } else if (line.startsWith(TimedClients.LATENCIES)) {
            latencies = line;
        }
    }
}
