package io.everbook.testkit.verify.scenario;

import com.google.gson.JsonObject;
import io.everbook.api.EverbookException;
import io.everbook.testkit.measure.TimeSpan;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.fault.FaultTargets;
import io.everbook.testkit.verify.run.RunContext;

import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Types the launcher's commands on the sites' machines, edits their files, and restarts them.
 */
final class Operator {
    static final long PATIENCE_MS = 45_000;

    private final RunContext stage;
    private final FaultTargets rig;

    Operator(final RunContext stage) {
        this.stage = stage;
        rig = stage.rig();
    }

    /** Types a command with the site's own file. */
    CompletableFuture<JsonObject> type(final SiteProcess at, final String line) {
        return rig.type(at, line);
    }

    JsonObject await(final CompletableFuture<JsonObject> command) {
        stage.watch(command::isDone, PATIENCE_MS);
        return command.join();
    }

    /** The play can't go on where it isn't done. */
    JsonObject done(final CompletableFuture<JsonObject> command) {
        return require(await(command), "done");
    }

    /** Moves the leadership, unless it is there. */
    void lead(final SiteProcess site) {
        if (!leads(site)) {
            final JsonObject told = await(type(site, "switchover --to " + site.name()));
            stage.require(
                stage.watch(() -> leads(site), RunContext.BOUND_MS), site.name() + " didn't take over: " + told);
        }
    }

    /** Ends a site in order, behind a switchover if it leads, and waits until it is back and has caught up. */
    void restart(final SiteProcess site, final List<SiteProcess> members) {
        if (leads(site)) {
            lead(members.get((members.indexOf(site) + members.size() - 1) % members.size()));
        }
        stop(site);
        rig.start(site);
        if (!stage.watch(() -> site.state().caughtUp(), PATIENCE_MS)) {
            throw new EverbookException(site.name() + " didn't come back");
        }
    }

    void stop(final SiteProcess site) {
        rig.mayEnd(site);
        rig.signal(site, "TERM");
        stage.require(
            stage.watch(() -> !site.isAlive(), RunContext.BOUND_MS), site.name() + " didn't end when told to");
    }

    /** The play can't go on where {@code config check} advises against the site's file. */
    void check(final SiteProcess site) {
        require(await(type(site, "config check")), "safe");
    }

    void edit(final SiteProcess site, final Consumer<Properties> change) {
        rig.edit(site, change);
    }

    /** Notes a figure, and holds it to its limit. */
    void atMost(final String what, final double value, final double limit) {
        stage.measured(what, value);
        stage.requireTiming(value <= limit, what + ": " + value + ", and " + limit + " is the most");
    }

    /** Does a deed, lets the flow go on for a second, and holds the longest silence of that time to a limit. */
    void quietly(final String what, final long limitMs, final Runnable deed) {
        final long startNs = System.nanoTime();
        deed.run();
        stage.resolve(RunContext.BOUND_MS);
        stage.steady(1_000);
        atMost("silence ms, " + what, TimeUnit.NANOSECONDS.toMillis(stage.clients().silences().stream()
            .filter(silence -> silence.toNs() > startNs).mapToLong(TimeSpan::lengthNs).max().orElse(0)), limitMs);
    }

    boolean leads(final SiteProcess site) {
        return rig.leader().filter(site::equals).isPresent();
    }

    private static JsonObject require(final JsonObject told, final String flag) {
        if (!told.has(flag) || !told.get(flag).getAsBoolean()) {
            throw new EverbookException("an operator's command wasn't carried out: " + told);
        }
        return told;
    }
}
