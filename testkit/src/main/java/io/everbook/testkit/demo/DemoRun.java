package io.everbook.testkit.demo;

import io.everbook.api.EverbookException;
import io.everbook.testkit.measure.TimeSpan;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.client.Clients;
import io.everbook.testkit.verify.client.Market;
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
    private static final long LEADER_MS = 10_000;
    private static final long SETTLE_MS = 5_000;
    private final DemoConfig config;
    private final Rig rig;
    private final Clients clients;
    private final List<Failover> failovers = new ArrayList<>();
    private volatile String phase = "starting the sites";
    private List<TimeSpan> outages = List.of();
    private long[] answerTimes = {};
    private long unansweredAtLogons;
    private long flowNs;
    private long levelSequence;
    private RuntimeException failure;

    /**
     * Prepares a run; nothing runs yet but the clients' media driver.
     *
     * @param parts the processes and clients to use.
     */
    DemoRun(final DemoConfig config, final Workspace workspace, final RunComponents parts) {
        this.config = config;
        final Market market = config.market();
        this.rig = new Rig(DemoConfig.SITES, workspace, market.secrets(), parts, Hosts.LOOPBACK).timeoutMs(LEADER_MS);
        this.clients = new Clients(rig, market, config.seed(), config.rate());
    }

    /** Performs the run. It ends by killing all sites at once, with no command in flight. */
    void run() {
        rig.start();
        phase = "defining";
        clients.define();
        clients.awaitLoggedOn(LOGON_MS);
        perform();
        CloseHelper.quietClose(clients);
        rig.killSites();
        phase = "all sites stopped";
    }

    /** {@return the exception that aborted the run after its flow had started, or null} */
    RuntimeException failure() {
        return failure;
    }

    String phase() {
        return phase;
    }

    Rig rig() {
        return rig;
    }

    Clients clients() {
        return clients;
    }

    List<Failover> failovers() {
        return failovers;
    }

    /** {@return the duration of the order flow in nanoseconds} */
    long flowNs() {
        return flowNs;
    }

    /** {@return the sequence that every site's journal has reached} */
    long levelSequence() {
        return levelSequence;
    }

    /** {@return the number of commands without a response at a logon, summed over all logons} */
    long unansweredAtLogons() {
        return unansweredAtLogons;
    }

    /** {@return the longest outage in milliseconds, including the restarts of killed sites} */
    long longestOutageMs() {
        return TimeUnit.NANOSECONDS.toMillis(outages.stream().mapToLong(TimeSpan::lengthNs).max().orElse(0));
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(clients, rig);
    }

    private void perform() {
        final long startNs = System.nanoTime();
        try {
            flow();
            flowNs = System.nanoTime() - startNs;
            settle();
            phase = "ending";
            measure();
            clients.close();
            rig.awaitLevel();
            levelSequence = rig.sites().stream().mapToLong(site -> site.state().sequence()).min().orElse(0);
        } catch (final EverbookException | IllegalStateException e) {
            failure = e;
        }
    }

    private void flow() {
        clients.flow(true);
        steady();
        final LeaderChange change = new LeaderChange(rig, clients);
        for (final Failover.Cause cause : config.kills()) {
            phase = "failover " + (failovers.size() + 1);
            final Failover failover = change.begin(cause);
            failovers.add(failover);
            change.complete(failover);
            steady();
        }
        clients.flow(false);
    }

    /** Waits for all responses, and then cancels each session's remaining orders. */
    private void settle() {
        phase = "settling";
        if (isQuietInTheEnd()) {
            clients.sendLast(SETTLE_MS);
            isQuietInTheEnd();
        }
    }

    /** Waits until no command is open, for as long as responses keep arriving. */
    private boolean isQuietInTheEnd() {
        boolean moving = true;
        while (moving && clients.open() > 0) {
            final long before = clients.answered();
            moving = Waiting.holds(() -> clients.open() == 0 || clients.answered() != before, SETTLE_MS);
        }
        return moving;
    }

    private void measure() {
        outages = clients.outages();
        unansweredAtLogons = clients.unansweredAtLogons();
        answerTimes = clients.answerTimes();
        failovers.forEach(failover -> failover.measure(answerTimes));
    }

    private void steady() {
        phase = "steady flow";
        Waiting.holds(() -> !clients.isAlive(), config.steadyMs());
    }
}
