package io.everbook.testkit.bench.cluster;

import io.aeron.Aeron;
import io.everbook.engine.Genesis;
import io.everbook.testkit.bench.support.Script;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Workspace;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.SystemNanoClock;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A cluster of three processes under load, running either the exchange or the echo baseline. Each round starts a new
 * cluster.
 */
abstract class MeasuredCluster {
    static final String SECRET = "bench";
    private static final List<String> SITES = List.of("alpha", "beta", "gamma");
    private static final Map<Integer, String> SECRETS =
        Map.of(Genesis.OPERATOR_PARTICIPANT, SECRET, Script.TRADERS, SECRET);
    private static final double PACED_PART = 0.8;
    private static final double PACED_RATE = 30_000;
    /** The fraction of the warm-up that is repeated when the kind of load changes. */
    private static final double REWARM_FRACTION = 0.1;
    final ReplicationSettings settings;
    final Aeron aeron;
    private final RunComponents parts;

    MeasuredCluster(
        final ReplicationSettings settings, final Aeron aeron, final JavaCommand java, final String siteMain) {
        this.settings = settings;
        this.aeron = aeron;
        this.parts = new RunComponents(java, siteMain, RunComponents.real().opener(), settings.sites());
    }

    /**
     * Starts the cluster, measures it and stops it.
     *
     * @throws ElectionException if the leader changed during the measurement.
     */
    final RoundResult measure() {
        return started(this::measure);
    }

    /**
     * Starts the cluster, runs it at full load without batching, and stops it.
     *
     * @return responses per second.
     * @throws ElectionException if the leader changed meanwhile.
     */
    final double throughput(final double seconds) {
        return loaded((client, sites) -> client.windowed(seconds, settings.window()));
    }

    /**
     * Starts the cluster, runs a task and stops the cluster.
     *
     * @param task with a client whose load has begun.
     * @param <T> the result type.
     * @throws ElectionException if the leader changed meanwhile.
     */
    final <T> T loaded(final BiFunction<LoadClient, Rig, T> task) {
        return started(sites -> {
            try (LoadClient client = connect(sites)) {
                return task.apply(client, sites);
            }
        });
    }

    final <T> T started(final Function<Rig, T> task) {
        final Workspace workspace = new Workspace("bench", null);
        final T result;
        try (Cleanup cleanup = new Cleanup(workspace);
            Rig rig = new Rig(SITES, workspace, SECRETS, parts, Hosts.LOOPBACK)) {
            cleanup.alsoKill(rig);
            rig.start();
            result = task.apply(rig);
        } catch (final ElectionException ex) {
            workspace.removeTemporary();
            throw ex;
        }
        workspace.removeTemporary();
        return result;
    }

    /** Prepares the running sites for the load. */
    abstract void prepare(Rig sites);

    abstract LoadSession open(Rig sites, int index);

    /** Measures the throughput with a reader on each journal, or returns 0 if there are no journals. */
    abstract double withReaders(LoadClient client, Rig sites);

    /** Describes the work of the round so far. */
    abstract Map<String, Object> workload(LoadClient client);

    /** Measures the throughput after the kind of load has changed, for half of the usual time. */
    final double variant(final LoadClient client) {
        client.windowed(settings.warmUpSeconds() * REWARM_FRACTION, settings.window());
        final double throughput = client.windowed(settings.seconds() / 2, settings.window());
        client.drain();
        return throughput;
    }

    final double throughput(final LoadClient client) {
        return client.windowed(settings.seconds(), settings.window());
    }

    /**
     * Warms up at a moderate rate while the JIT compilers work, and then at full load. Full load throughout would fill
     * gigabytes of page cache, and new pages are expensive on a virtual machine with lazily provided memory.
     */
    final void warmUp(final LoadClient client, final double part) {
        client.windowed(settings.warmUpSeconds() * part * PACED_PART, settings.window(), PACED_RATE);
        client.windowed(settings.warmUpSeconds() * part * (1 - PACED_PART), settings.window());
    }

    private RoundResult measure(final Rig sites) {
        try (LoadClient client = connect(sites)) {
            client.together(true);
            warmUp(client, 1);
            final Map<String, Long> pids = pids(sites);
            final CpuMeter cpu = new CpuMeter(pids);
            final Map<String, CpuMeter> meters = new LinkedHashMap<>();
            pids.forEach((name, pid) -> meters.put(name, CpuMeter.ofStages(pid)));
            final double throughput = throughput(client);
            final double commands = throughput * settings.seconds();
            final Map<String, Double> used = cpu.perCommand(commands);
            final Map<String, Map<String, Double>> threads = new LinkedHashMap<>();
            meters.forEach((name, meter) -> threads.put(name, meter.perCommand(commands)));
            final Map<String, Object> workload = workload(client);
            client.paced(Math.min(settings.latencySeconds(), settings.warmUpSeconds() * REWARM_FRACTION),
                settings.rate());
            final Histogram latency = client.paced(settings.latencySeconds(), settings.rate());
            final double withReaders = settings.variants() ? withReaders(client, sites) : 0;
            client.together(false);
            final double oneByOne = settings.variants() ? variant(client) : 0;
            return new RoundResult(throughput, oneByOne, withReaders, latency, used, threads, workload);
        }
    }

    final LoadClient connect(final Rig sites) {
        prepare(sites);
        return new LoadClient(IntStream.range(0, Script.SESSIONS).mapToObj(index -> open(sites, index)).toList(),
            SystemNanoClock.INSTANCE, LoadDriver.backoff());
    }

    static Map<String, Long> pids(final Rig sites) {
        final Map<String, Long> pids = new LinkedHashMap<>();
        final String leader = sites.currentLeader().map(SiteProcess::name).orElse("");
        sites.sites().forEach(site ->
            pids.put(site.name().equals(leader) ? "leader" : "follower " + site.name(), site.pid()));
        pids.put("load", ProcessHandle.current().pid());
        return pids;
    }
}
