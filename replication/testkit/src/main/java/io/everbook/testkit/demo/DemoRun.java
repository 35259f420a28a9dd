package io.everbook.testkit.demo;

import io.everbook.api.EverbookException;
import io.everbook.testkit.measure.TimeSpan;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteGroup;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.client.ClientHost;
import io.everbook.testkit.verify.client.Clients;
import io.everbook.testkit.verify.client.Market;
import io.everbook.testkit.verify.history.HistoryWriter;
import org.agrona.CloseHelper;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Starts the sites, runs the order flow and the kills, and waits for open commands to resolve. {@link DemoChecks} then
 * checks the files that the run has written.
 */
final class DemoRun implements AutoCloseable {
    private static final long LOGON_MS = 20_000;
    private static final long SETTLE_MS = 5_000;
    private final DemoConfig config;
    private final Workspace workspace;
    private final SiteGroup cluster;
    private final ClientHost host;
    private final Clients clients;
    private final List<Failover> failovers = new ArrayList<>();
    private volatile String phase = "starting the sites";
    private List<TimeSpan> silences = List.of();
    private long[] answerTimes = {};
    private long unansweredAtLogons;
    private long flowNs;
    private long levelSequence;
    private RuntimeException failure;

    /**
     * Prepares a run; nothing runs yet but the clients' media driver.
     *
     * @param config    of the run.
     * @param workspace for its files.
     * @param parts     the processes and clients to use.
     */
    DemoRun(final DemoConfig config, final Workspace workspace, final RunComponents parts) {
        this.config = config;
        this.workspace = workspace;
        final Market market = config.market();
        this.cluster = new SiteGroup(DemoConfig.SITES, workspace, market.secrets(), parts, Hosts.LOOPBACK);
        this.host = new ClientHost(market, cluster, Hosts.LOOPBACK, workspace, parts.opener());
        this.clients = new Clients(host, new HistoryWriter(workspace.history()), config.seed(), config.rate());
    }

    /** Performs the run. It ends by killing all sites at once, with no command in flight. */
    void run() {
        cluster.start();
        phase = "defining";
        clients.define();
        clients.awaitLoggedOn(LOGON_MS);
        rehearse();
        CloseHelper.quietClose(clients);
        cluster.killAll();
        phase = "all sites stopped";
    }

    /**
     * Has its processes end whatever ends this one.
     *
     * @param cleanup to do so.
     */
    void endWith(final Cleanup cleanup) {
        cleanup.alsoKill(cluster);
        cleanup.alsoClose(host);
    }

    /**
     * What broke the run off once its flow had begun.
     *
     * @return null if nothing did.
     */
    RuntimeException failure() {
        return failure;
    }

    String phase() {
        return phase;
    }

    SiteGroup cluster() {
        return cluster;
    }

    Clients clients() {
        return clients;
    }

    List<Failover> failovers() {
        return failovers;
    }

    /**
     * How long the order flow lasted.
     *
     * @return nanoseconds.
     */
    long flowNs() {
        return flowNs;
    }

    /**
     * What every site has in its journal, at least.
     *
     * @return the sequence.
     */
    long levelSequence() {
        return levelSequence;
    }

    /**
     * Commands that had no answer when a logon was answered.
     *
     * @return the count, summed over the logons.
     */
    long unansweredAtLogons() {
        return unansweredAtLogons;
    }

    /**
     * The longest time without an answer, wherever it fell: a killed site's return included.
     *
     * @return milliseconds.
     */
    long longestSilenceMs() {
        return TimeUnit.NANOSECONDS.toMillis(silences.stream().mapToLong(TimeSpan::lengthNs).max().orElse(0));
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(clients, cluster, host);
    }

    private void rehearse() {
        final long startNs = System.nanoTime();
        try {
            flow();
            flowNs = System.nanoTime() - startNs;
            settle();
            phase = "ending";
            measure();
            clients.close();
            cluster.awaitLevel();
            levelSequence = cluster.sites().stream().mapToLong(site -> site.state().sequence()).min().orElse(0);
        } catch (final EverbookException | IllegalStateException e) {
            failure = e;
        }
    }

    private void flow() {
        clients.flow(true);
        steady();
        final LeaderChange change = new LeaderChange(cluster, host, clients, workspace);
        for (final Failover.Cause cause : config.kills()) {
            phase = "failover " + (failovers.size() + 1);
            final Failover failover = change.begin(cause);
            failovers.add(failover);
            change.complete(failover);
            steady();
        }
        clients.flow(false);
    }

    /** Waits for every answer, then has each session cancel what it has left. */
    private void settle() {
        phase = "settling";
        if (isQuietInTheEnd()) {
            clients.sendLast(SETTLE_MS);
            isQuietInTheEnd();
        }
    }

    /** Waits until nothing is open, as long as answers come. */
    private boolean isQuietInTheEnd() {
        boolean moving = true;
        while (moving && clients.open() > 0) {
            final long before = clients.answered();
            moving = Waiting.holds(() -> clients.open() == 0 || clients.answered() != before, SETTLE_MS);
        }
        return moving;
    }

    private void measure() {
        silences = clients.silences();
        unansweredAtLogons = clients.unansweredAtLogons();
        answerTimes = clients.answerTimes();
        failovers.forEach(failover -> failover.measure(answerTimes));
    }

    private void steady() {
        phase = "steady flow";
        Waiting.holds(() -> !clients.isAlive(), config.steadyMs());
    }
}
