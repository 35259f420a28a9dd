package io.everbook.testkit.verify.run;

import io.everbook.api.EverbookException;
import io.everbook.testkit.measure.HostStalls;
import io.everbook.testkit.measure.TimeSpan;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.check.Tally;
import io.everbook.testkit.verify.client.Clients;
import io.everbook.testkit.verify.fault.Fault;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.fault.FaultTargets;
import io.everbook.testkit.verify.fault.SiteRoles;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The interface of a running test for its script. It injects faults, monitors sites and clients while the script waits,
 * and records checks and measurements. Used only by the thread that runs the fault schedule.
 */
public final class RunContext {
    /** The time within which a healthy quorum must respond again. */
    public static final long BOUND_MS = 15_000;
    private static final int BURST = 24;
    private static final long SAMPLE_MS = 100;
    private static final long ASK_NS = TimeUnit.MILLISECONDS.toNanos(40);
    private final Map<String, Object> figures = new LinkedHashMap<>();
    private final SplittableRandom random;
    private final FaultTargets targets;
    private final Clients clients;
    private final Tally tally;
    private final FaultLog faults;
    private final HostStalls hostStalls;
    private final PositionWatch positions;
    private final Majority majority = new Majority();
    private final OutageBounds promised = new OutageBounds();
    private final List<ActiveFault> inForce = new ArrayList<>();
    private final Set<String> excused = new HashSet<>();
    private long askedNs;
    private int promotionsSeen;
    private boolean isPassingOn;

    /**
     * Creates the context.
     *
     * @param seed the seed for random choices.
     * @param tally counts checks and violations.
     * @param faults records the injected faults.
     * @param hostStalls the stalls of the test machine.
     */
    public RunContext(
        final long seed,
        final FaultTargets targets,
        final Clients clients,
        final Tally tally,
        final FaultLog faults,
        final HostStalls hostStalls) {
        this.random = new SplittableRandom(seed);
        this.targets = targets;
        this.clients = clients;
        this.tally = tally;
        this.faults = faults;
        this.hostStalls = hostStalls;
        this.positions = new PositionWatch(tally);
    }

    public FaultTargets targets() {
        return targets;
    }

    public Clients clients() {
        return clients;
    }

    /** {@return the run's source of randomness} */
    public SplittableRandom random() {
        return random;
    }

    /** Injects a fault with commands in flight. Its periodic action runs on every call of {@link #poll()}. */
    public ActiveFault strike(final FaultKind kind) {
        return strike(kind, kind.make(random.split()));
    }

    /**
     * Injects a given fault, as {@link #strike(FaultKind)} does.
     *
     * @return the handle of the fault.
     */
    public ActiveFault strike(final FaultKind kind, final Fault fault) {
        if (!watch(() -> targets.leader().isPresent(), BOUND_MS)) {
            throw new EverbookException("cannot inject a fault: no leader within " + BOUND_MS + " ms");
        }
        final ActiveFault struck = strike(kind, fault, BURST);
        inForce.add(struck);
        return struck;
    }

    /**
     * Injects a given fault.
     *
     * @param burst commands that every session sends right before; 0 for none.
     */
    public ActiveFault strike(final FaultKind kind, final Fault fault, final int burst) {
        final LogWindow window = faults.openWindow();
        final int inFlight =
            fault.isSudden() ? clients.amid(burst, () -> fault.strike(targets)) : strikeSlowly(fault, burst);
        return new ActiveFault(this, kind, fault, faults.struck(kind, fault, inFlight, window));
    }

    /**
     * Monitors the sites and clients until a condition holds.
     *
     * @param until the condition to wait for.
     * @param timeoutMs the maximum time to wait.
     * @return whether the condition held before the timeout.
     */
    public boolean watch(final BooleanSupplier until, final long timeoutMs) {
        return Waiting.holds(() -> {
            poll();
            return until.getAsBoolean();
        }, timeoutMs);
    }

    /**
     * Lets the order flow continue for a time.
     *
     * @param ms the duration in milliseconds.
     */
    public void steady(final long ms) {
        watch(() -> false, ms);
    }

    /**
     * Polls the sites and clients once.
     *
     * @throws EverbookException if a site or the client thread ended unexpectedly.
     */
    public void poll() {
        final long nowNs = System.nanoTime();
        if (nowNs - askedNs > ASK_NS) {
            askedNs = nowNs;
            targets.askStates();
            positions.check(targets.sites());
        }
        final SiteRoles roles = targets.roles();
        if (promotionsSeen < roles.promotions().size()) {
            positions.abandonAbove(roles.promotions().get(promotionsSeen++).get("lastSequence").getAsLong());
        }
        final boolean isExempt =
            isPassingOn || roles.isHandingOver() && !targets.sites().stream().allMatch(this::isHealthy);
        final List<SiteProcess> members = roles.members();
        majority.sample(nowNs, isExempt ? 0 : members.stream().filter(this::isHealthy).count(), members.size());
        promised.sample(nowNs, targets.sites().stream().mapToLong(SiteProcess::promisedGapMs).max().orElse(0));
        inForce.removeIf(struck -> !struck.tick());
        if (clients.failure() != null) {
            throw new EverbookException("the clients failed: " + clients.failure(), clients.failure());
        }
        final List<String> dead = targets.deadUnasked();
        if (!dead.isEmpty()) {
            throw new EverbookException("sites exited unexpectedly: " + dead);
        }
    }

    /**
     * Checks the outages so far against their limits.
     *
     * @return the longest counted outage in milliseconds, by kind of fault.
     */
    public Map<String, Long> checkOutages(final Tally into) {
        final OutageCheck check = outageCheck();
        check.check(faults.records(), into);
        return check.longestMsByKind();
    }

    /** {@return the longest outage in milliseconds with a healthy majority, excluding machine stalls} */
    public long longestOutageMs() {
        return outageCheck().longestMs();
    }

    /**
     * {@return what the clients have suffered since a given time}
     *
     * @param fromNs a value of {@link System#nanoTime()}.
     */
    public Disruption disruptionSince(final long fromNs) {
        return Disruption.of(
            clients.outagesOfSessions(fromNs), new TimeSpan(fromNs, System.nanoTime()), hostStalls::runningNs);
    }

    /**
     * Waits for a time, and then until the service has returned and stayed, or has clearly missed its limit.
     *
     * @param fromNs the time of the fault's injection.
     * @param leastMs the shortest wait.
     * @return the disruption since the injection.
     */
    public Disruption awaitService(final long fromNs, final long leastMs) {
        steady(leastMs);
        Disruption disruption = disruptionSince(fromNs);
        while (!disruption.isServing() && disruption.ms() <= 2 * Disruption.LIMIT_MS) {
            steady(SAMPLE_MS);
            disruption = disruptionSince(fromNs);
        }
        return disruption;
    }

    private OutageCheck outageCheck() {
        return new OutageCheck(clients.outages(), majority, promised, hostStalls::runningNs);
    }

    /**
     * Waits until the sites respond.
     *
     * @param what the preceding event, for the failure message.
     */
    public void requireAnswers(final String what) {
        final long before = clients.answered();
        tally.check(Invariant.I10, watch(() -> clients.answered() > before, BOUND_MS),
            () -> "no response within " + BOUND_MS + " ms after " + what);
    }

    /**
     * Waits until another site leads.
     *
     * @param what the preceding event, for the failure message.
     */
    public void requireOtherLeader(final String old, final String what) {
        require(watch(() -> targets.leader().filter(site -> !site.name().equals(old)).isPresent(), BOUND_MS),
            old + " still leads " + BOUND_MS + " ms after " + what);
    }

    /** How many lines a site has written to its log of errors. */
    public int logLength(final SiteProcess site) {
        return faults.logLength(site.name());
    }

    /** Declares that the script checks the outages itself from now on, for example across generations. */
    public void passOn() {
        isPassingOn = true;
        poll();
    }

    /**
     * Counts a check that the script performs.
     *
     * @param holds whether it held.
     * @param otherwise the description of the violation.
     */
    public void check(final Invariant invariant, final boolean holds, final Supplier<String> otherwise) {
        tally.check(invariant, holds, otherwise);
    }

    /**
     * Counts a condition of the script under {@link Invariant#RUN}.
     *
     * @param holds whether it is met.
     * @param otherwise the description of the violation.
     */
    public void require(final boolean holds, final String otherwise) {
        tally.check(Invariant.RUN, holds, () -> otherwise);
    }

    /**
     * Counts a bound on time or rate, which belongs to the timing verdict.
     *
     * @param holds whether it is met.
     * @param otherwise the description of the violation.
     */
    public void requireTiming(final boolean holds, final String otherwise) {
        tally.checkTiming(Invariant.RUN, holds, () -> otherwise);
    }

    /**
     * Waits until every command sent so far has a response or is known as never sequenced.
     *
     * @param timeoutMs the maximum time to wait.
     */
    public void resolve(final long timeoutMs) {
        final long nowNs = System.nanoTime();
        final boolean resolved = watch(() -> clients.openSince(nowNs) == 0, timeoutMs);
        tally.check(Invariant.RUN, resolved, () -> clients.openSince(nowNs) + " commands were unresolved " + timeoutMs
            + " ms after all faults had ended");
    }

    /**
     * Records a measurement for the report.
     *
     * @param name the name, which is also its key in the JSON report.
     */
    public void measured(final String name, final Object value) {
        figures.put(name, value);
    }

    /**
     * Records and prints a warning that this machine restricts the run.
     *
     * @param what the part that is skipped or degraded.
     * @param reason the cause.
     */
    public void warn(final String what, final String reason) {
        figures.put(what, reason);
        faults.print(what + ": " + reason);
    }

    /** {@return the recorded measurements by name} */
    public Map<String, Object> figures() {
        return figures;
    }

    /** Allows a site to stay unhealthy until the end of the run. */
    public void excuse(final String site) {
        excused.add(site);
    }

    /** {@return the names of the sites that may be unhealthy at the end} */
    public Set<String> excused() {
        return excused;
    }

    /**
     * Checks that a healthy site holds every sequence that it reported.
     *
     * @param lastSequence the last sequence in its journal.
     */
    public void endPositions(final String site, final long lastSequence) {
        positions.end(site, lastSequence);
    }

    /** {@return the sites that must be healthy, which are all that were not excused} */
    public List<SiteProcess> well() {
        return targets.sites().stream().filter(site -> !excused.contains(site.name())).toList();
    }

    /** Records a violation. */
    public void complain(final String what) {
        tally.violated(Invariant.RUN, what);
    }

    /**
     * Counts a liveness check.
     *
     * @param otherwise the description of the violation.
     */
    public void requireLive(final boolean holds, final Supplier<String> otherwise) {
        tally.check(Invariant.I10, holds, otherwise);
    }

    private boolean isHealthy(final SiteProcess site) {
        return site.isAlive() && site.state().caughtUp() && !excused.contains(site.name())
            && !faults.harms(site.name());
    }

    private int strikeSlowly(final Fault fault, final int burst) {
        final int inFlight = clients.amid(burst, () -> { });
        fault.strike(targets);
        return inFlight;
    }
}
