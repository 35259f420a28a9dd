package io.everbook.testkit.demo;

import io.everbook.testkit.demo.Failover.Cause;
import io.everbook.testkit.measure.JournalComparison;
import io.everbook.testkit.process.SiteLogs;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.check.InDoubt;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.check.RunChecks;
import io.everbook.testkit.verify.check.Tally;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Checks a finished demo run. It compares the client history with every site's journal and the journals with each
 * other, and confirms that the run exercised the intended failures.
 */
final class DemoChecks {
    private final Tally tally = new Tally();
    private final RunChecks checks = new RunChecks(tally);
    private final List<List<InDoubt>> inDoubt = new ArrayList<>();
    private final DemoConfig config;
    private final DemoRun run;
    private final Workspace workspace;
    private String difference;

    DemoChecks(final DemoConfig config, final DemoRun run, final Workspace workspace) {
        this.config = config;
        this.run = run;
        this.workspace = workspace;
    }

    /** Runs all checks. */
    DemoChecks check() {
        checks.check(RunChecks.Evidence.of(
            workspace, DemoConfig.SITES, DemoConfig.SITES, run.levelSequence(), run.failure() == null));
        checks.unanswered().forEach(command ->
            tally.violated(Invariant.I7, command + " was submitted but received no response"));
        run.failovers().forEach(failover -> inDoubt.add(checks.inDoubtAt(failover.killedNs())));
        difference = new JournalComparison(workspace).difference(DemoConfig.SITES, run.levelSequence());
        tally.check(Invariant.I2, difference == null, () -> difference);
        DemoConfig.SITES.forEach(this::checkLog);
        checkRun();
        return this;
    }

    /** Returns whether all checks passed. */
    boolean isClean() {
        return tally.violations().isEmpty();
    }

    /** Whether every check held, apart from the minimum rate. */
    boolean isCorrect() {
        return tally.violations().stream().allMatch(invariant -> tally.incorrect(invariant) == 0);
    }

    /** Whether the run reached the minimum rate, which a busy machine can miss. */
    boolean isTimely() {
        return tally.isTimely();
    }

    /** Counts the acknowledged commands that are missing from a journal, and those that had no response. */
    long lost() {
        return checks.lost() + checks.unanswered().size();
    }

    long duplicated() {
        return checks.duplicated();
    }

    RunChecks.Fills fills() {
        return checks.fills();
    }

    /** Returns the number of events that a client missed or received with different content. */
    long missedEvents() {
        return tally.violated(Invariant.I23);
    }

    boolean areJournalsEqual() {
        return difference == null && tally.violated(Invariant.I2) == 0;
    }

    long lastSequence() {
        return checks.lastSequence();
    }

    /**
     * {@return the commands that had no response at a kill, ordered by session and number}
     *
     * @param failover the index of the failover.
     */
    List<InDoubt> inDoubt(final int failover) {
        return inDoubt.get(failover);
    }

    /**
     * {@return the number of commands that were committed but unacknowledged at a failover}
     *
     * @param failover the index of the failover.
     */
    long committedUnanswered(final int failover) {
        return inDoubt(failover).stream().filter(InDoubt::wasCommitted).count();
    }

    /** {@return the average number of commands submitted per second} */
    double rate() {
        return run.clients().sent() * (double) TimeUnit.SECONDS.toNanos(1) / Math.max(1, run.flowNs());
    }

    /** {@return the numbers of checks and violations, by invariant} */
    Map<String, long[]> counts() {
        final Map<String, long[]> counts = new LinkedHashMap<>();
        counts.put("lost", new long[] {run.clients().sent(), lost()});
        counts.put("duplicated", new long[] {run.clients().answered(), duplicated()});
        counts.put("fill", new long[] {fills().all(), fills().different()});
        counts.put("hole", count(Invariant.I23));
        counts.put("stranger", count(Invariant.I3));
        counts.put("journal", count(Invariant.I2));
        counts.put("run", count(Invariant.RUN));
        counts.put("site_log", count(Invariant.SITE_LOGS));
        return counts;
    }

    /** {@return the first violations of each invariant} */
    Map<Invariant, List<String>> failures() {
        final Map<Invariant, List<String>> failures = new LinkedHashMap<>();
        tally.violations().forEach(invariant -> failures.put(invariant, tally.failures().get(invariant)));
        return failures;
    }

    private long[] count(final Invariant invariant) {
        return new long[] {tally.checked(invariant), tally.violated(invariant)};
    }

    private void checkLog(final String site) {
        tally.checked(Invariant.SITE_LOGS, 1);
        SiteLogs.unexplained(site, workspace.logs())
            .forEach(line -> tally.violated(Invariant.SITE_LOGS, site + ": " + line));
    }

    private void checkRun() {
        run(run.failure() == null, "the run was aborted: " + run.failure());
        run(run.clients().failure() == null, "the clients failed: " + run.clients().failure());
        tally.checkTiming(Invariant.RUN, rate() >= DemoConfig.MIN_RATE,
            () -> "only " + (long) rate() + " commands per second; expected at least " + DemoConfig.MIN_RATE);
        run(run.failovers().size() == config.kills().size(), "only " + run.failovers().size() + " kills");
        for (int i = 0; i < run.failovers().size(); i++) {
            checkFailover(i, run.failovers().get(i));
        }
    }

    private void checkFailover(final int index, final Failover failover) {
        final String name = "kill " + (index + 1) + " ";
        run(failover.inFlight() >= DemoConfig.MIN_IN_FLIGHT, name + "had only " + failover.inFlight()
            + " commands in flight");
        run(!failover.newLeader().isEmpty(), name + "was not followed by a recovery");
        if (failover.cause() == Cause.KILL_BEFORE_EGRESS) {
            run(committedUnanswered(index) > 0, name + "left no committed command unanswered");
            run(inDoubt(index).stream().anyMatch(command -> command.sequence() == failover.stoppedAt()),
                name + "stopped at sequence " + failover.stoppedAt() + ", which does not belong to a command in doubt");
        }
    }

    private void run(final boolean holds, final String otherwise) {
        tally.check(Invariant.RUN, holds, () -> otherwise);
    }
}
