package io.everbook.testkit.bench.cluster;

import io.aeron.Aeron;
import io.aeron.exceptions.TimeoutException;
import io.everbook.engine.Genesis;
import io.everbook.testkit.bench.support.ExchangeResponses;
import io.everbook.testkit.bench.support.ResponseCounter;
import io.everbook.testkit.bench.support.Script;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteGroup;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Workspace;
import org.HdrHistogram.Histogram;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * A cluster of three processes under load, running either the exchange or the echo baseline. Each round starts a new
 * cluster.
 */
abstract class MeasuredCluster {
    private static final String SECRET = "bench";
    private static final List<String> SITES = List.of("alpha", "beta", "gamma");
    private static final Map<Integer, String> SECRETS =
        Map.of(Genesis.OPERATOR_PARTICIPANT, SECRET, Script.TRADERS, SECRET);
    private static final double PACED_PART = 0.8;
    private static final double PACED_RATE = 30_000;
    /** The fraction of the warm-up that is repeated when the kind of load changes. */
    private static final double ANEW = 0.3;
    /** Latency is measured for longer than throughput, because one machine stall would otherwise dominate p99. */
    private static final double LONGER = 4;
    private final ReplicationSettings settings;
    private final Aeron aeron;
    private final RunComponents parts;
    private final Load load;

    private MeasuredCluster(
        final ReplicationSettings settings, final Aeron aeron, final String siteMain, final Load load) {
        this.settings = settings;
        this.aeron = aeron;
        this.load = load;
        this.parts = new RunComponents(
            RunComponents.measuredSiteJava(), siteMain, RunComponents.real().opener(), settings.sites());
    }

    /**
     * {@return a cluster of real sites}
     *
     * @param settings the settings of the comparison.
     * @param aeron the load generator's Aeron client.
     * @param block the encoded commands.
     */
    static MeasuredCluster exchange(
        final ReplicationSettings settings, final Aeron aeron, final List<byte[]> block) {
        return new ExchangeSide(settings, aeron, Load.commands(block));
    }

    /**
     * {@return a cluster that runs the echo baseline}
     *
     * @param settings the settings of the comparison.
     * @param aeron the load generator's Aeron client.
     * @param block the encoded commands.
     * @param answerLengths the response length for each command in the block.
     */
    static MeasuredCluster echo(
        final ReplicationSettings settings, final Aeron aeron, final List<byte[]> block, final int... answerLengths) {
        return new EchoSide(settings, aeron, Load.echoes(block, answerLengths));
    }

    /**
     * Starts the cluster, measures it and stops it.
     *
     * @return the results.
     * @throws ElectionException if the leader changed during the measurement.
     */
    final RoundResult measure() {
        return started(this::measure);
    }

    /**
     * Starts the cluster, runs it at full load without batching, and stops it.
     *
     * @param seconds the duration.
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
     * @return the result.
     * @throws ElectionException if the leader changed meanwhile.
     */
    final <T> T loaded(final BiFunction<LoadClient, SiteGroup, T> task) {
        return started((sites, workspace) -> {
            try (LoadClient client = loaded(sites)) {
                return task.apply(client, sites);
            }
        });
    }

    final <T> T started(final BiFunction<SiteGroup, Workspace, T> task) {
        final Workspace workspace = new Workspace("bench", null);
        final Cleanup cleanup = new Cleanup(workspace);
        try {
            final T result = started(task, workspace, cleanup);
            workspace.removeTemporary();
            return result;
        } catch (final ElectionException ex) {
            workspace.removeTemporary();
            throw ex;
        } finally {
            cleanup.close();
        }
    }

    private <T> T started(
        final BiFunction<SiteGroup, Workspace, T> task, final Workspace workspace, final Cleanup cleanup) {
        try (SiteGroup sites = new SiteGroup(SITES, workspace, SECRETS, parts, Hosts.LOOPBACK)) {
            cleanup.alsoKill(sites);
            sites.start();
            return task.apply(sites, workspace);
        }
    }

    abstract ResponseCounter answers();

    abstract void prepare(SiteGroup sites);

    /** Whether commands that may be sent at the same instant share a message. */
    abstract boolean sendsTogether();

    /** Measures the throughput without batching, or returns 0 if this cluster never batches. */
    abstract double oneByOne(LoadClient client);

    abstract double withReaders(LoadClient client, SiteGroup sites, Workspace workspace);

    final LoadClient connect(final SiteGroup sites, final int participant) {
        try {
            return new LoadClient(aeron, endpoints(sites.members()), participant, SECRET, answers());
        } catch (final TimeoutException ex) {
            throw new ElectionException("no leader accepted the logon: " + ex.getMessage());
        }
    }

    abstract List<byte[]> logons();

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

    private RoundResult measure(final SiteGroup sites, final Workspace workspace) {
        try (LoadClient client = loaded(sites)) {
            client.together(sendsTogether());
            warmUp(client, 1);
            final Map<String, Long> pids = pids(sites);
            final CpuMeter cpu = new CpuMeter(pids);
            final CpuMeter leader = CpuMeter.ofStages(pids.getOrDefault("leader", 0L));
            final double throughput = throughput(client);
            final Map<String, Double> used = cpu.perCommand(throughput * settings.seconds());
            final Map<String, Double> stages = leader.perCommand(throughput * settings.seconds());
            client.paced(settings.warmUpSeconds() * ANEW, settings.rate());
            final Histogram latency = client.paced(LONGER * settings.seconds(), settings.rate());
            return new RoundResult(
                throughput, oneByOne(client), withReaders(client, sites, workspace), latency, used, stages);
        }
    }

    final LoadClient loaded(final SiteGroup sites) {
        prepare(sites);
        final LoadClient client = connect(sites, Script.TRADERS);
        client.converse(logons());
        client.begin(load);
        return client;
    }

    static Map<String, Long> pids(final SiteGroup sites) {
        final Map<String, Long> pids = new LinkedHashMap<>();
        sites.askStates();
        final String leader = sites.leader().map(SiteProcess::name).orElse("");
        sites.sites().forEach(site ->
            pids.put(site.name().equals(leader) ? "leader" : "follower " + site.name(), site.pid()));
        pids.put("load", ProcessHandle.current().pid());
        return pids;
    }

    private static String endpoints(final String members) {
        return Arrays.stream(members.split(";")).map(member -> member.split(","))
            .map(fields -> fields[0] + "=" + fields[2]).collect(Collectors.joining(","));
    }

    private static final class ExchangeSide extends MeasuredCluster {
        ExchangeSide(final ReplicationSettings settings, final Aeron aeron, final Load load) {
            super(settings, aeron, io.everbook.testkit.process.ControlledSite.class.getName(), load);
        }

        @Override
        ResponseCounter answers() {
            return new ExchangeResponses();
        }

        @Override
        void prepare(final SiteGroup sites) {
            try (LoadClient operator = connect(sites, Genesis.OPERATOR_PARTICIPANT)) {
                operator.converse(Script.operator());
            }
        }

        @Override
        List<byte[]> logons() {
            return Script.logons();
        }

        @Override
        boolean sendsTogether() {
            return true;
        }

        @Override
        double oneByOne(final LoadClient client) {
            client.together(false);
            warmUp(client, ANEW);
            final double throughput = throughput(client);
            client.together(true);
            return throughput;
        }

        @Override
        double withReaders(final LoadClient client, final SiteGroup sites, final Workspace workspace) {
            try (JournalReaderProcesses followers = new JournalReaderProcesses(sites.sites(), workspace)) {
                warmUp(client, ANEW);
                final double throughput = throughput(client);
                client.drain();
                followers.awaitCaughtUp();
                return throughput;
            }
        }
    }

    private static final class EchoSide extends MeasuredCluster {
        EchoSide(final ReplicationSettings settings, final Aeron aeron, final Load load) {
            super(settings, aeron, EchoSite.class.getName(), load);
        }

        @Override
        ResponseCounter answers() {
            return new EchoResponses();
        }

        @Override
        void prepare(final SiteGroup sites) {
        }

        @Override
        List<byte[]> logons() {
            return List.of();
        }

        @Override
        boolean sendsTogether() {
            return false;
        }

        @Override
        double oneByOne(final LoadClient client) {
            return 0;
        }

        @Override
        double withReaders(final LoadClient client, final SiteGroup sites, final Workspace workspace) {
            return 0;
        }
    }
}
