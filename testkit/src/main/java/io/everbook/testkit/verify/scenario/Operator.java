package io.everbook.testkit.verify.scenario;

import com.google.gson.JsonObject;
import io.everbook.api.EverbookException;
import io.everbook.testkit.measure.TimeSpan;
import io.everbook.testkit.process.SiteLogs;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.fault.FaultTargets;
import io.everbook.testkit.verify.run.RunContext;

import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Acts as the operator in a scenario: runs launcher commands on the sites' hosts, edits configuration files and
 * restarts sites.
 */
final class Operator {
    static final long PATIENCE_MS = 45_000;
    private static final int SWITCHOVER_ATTEMPTS = 3;
    private static final Pattern REFUSAL_FOR_LAG =
        Pattern.compile("(is not ready|was refused): (lagging behind|catching up|it has not caught up)");

    private final RunContext context;
    private final FaultTargets targets;

    Operator(final RunContext context) {
        this.context = context;
        targets = context.targets();
    }

    /** Runs a launcher command with the site's configuration file. */
    CompletableFuture<JsonObject> type(final SiteProcess at, final String line) {
        return targets.type(at, line);
    }

    JsonObject await(final CompletableFuture<JsonObject> command) {
        context.watch(command::isDone, PATIENCE_MS);
        return command.join();
    }

    /** Waits for a command, and aborts the scenario if the command failed. */
    JsonObject done(final CompletableFuture<JsonObject> command) {
        return require(await(command), "done");
    }

    /**
     * Switches the leadership to a site unless it already leads. A switchover is rightly refused while its target lags,
     * so that refusal misses a time bound, and the command is repeated. Any other failure is incorrect.
     */
    void lead(final SiteProcess site) {
        for (int attempt = 1; !leads(site); attempt++) {
            final long earlierRefusals = loggedRefusalsForLag();
            final JsonObject result = await(type(site, "switchover --to " + site.name()));
            final boolean hasTakenOver = context.watch(() -> leads(site), RunContext.BOUND_MS);
            final String failure = site.name() + " did not take over: " + result;
            final boolean hasLagged = isRefusalForLag(result.toString()) || loggedRefusalsForLag() > earlierRefusals;
            if (hasTakenOver || attempt == SWITCHOVER_ATTEMPTS || !hasLagged) {
                context.require(hasTakenOver, failure);
                return;
            }
            context.requireTiming(false, failure);
        }
    }

    /** If the target falls behind after the command has checked it, only the leader's log has the reason. */
    private long loggedRefusalsForLag() {
        return targets.sites().stream()
            .flatMap(site -> SiteLogs.lines(site.name(), targets.workspace().logs()).stream())
            .filter(Operator::isRefusalForLag).count();
    }

    static boolean isRefusalForLag(final String message) {
        return REFUSAL_FOR_LAG.matcher(message).find();
    }

    /** Restarts a site cleanly, after a switchover if it leads, and waits until it has caught up. */
    void restart(final SiteProcess site, final List<SiteProcess> members) {
        if (leads(site)) {
            lead(members.get((members.indexOf(site) + members.size() - 1) % members.size()));
        }
        stop(site);
        start(List.of(site));
    }

    /** Starts stopped sites and waits until they have caught up under load. Catching up late misses a time bound. */
    void start(final List<SiteProcess> sites) {
        final BooleanSupplier caughtUp = () -> sites.stream().allMatch(site -> site.state().caughtUp());
        final long startNs = System.nanoTime();
        sites.forEach(targets::start);
        if (!context.watch(caughtUp, 4 * PATIENCE_MS)) {
            throw new EverbookException(Continents.names(sites) + " did not catch up");
        }
        final long ms = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        context.requireTiming(ms <= PATIENCE_MS,
            Continents.names(sites) + " caught up after " + ms + " ms; the limit is " + PATIENCE_MS + " ms");
    }

    void stop(final SiteProcess site) {
        targets.mayEnd(site);
        targets.signal(site, "TERM");
        context.require(
            context.watch(() -> !site.isAlive(), RunContext.BOUND_MS), site.name() + " did not shut down on request");
    }

    /** Aborts the scenario if {@code config check} reports the site's configuration as unsafe. */
    void check(final SiteProcess site) {
        require(await(type(site, "config check")), "safe");
    }

    void edit(final SiteProcess site, final Consumer<Properties> change) {
        targets.edit(site, change);
    }

    /** Records a measurement and checks it against a limit. */
    void atMost(final String what, final double value, final double limit) {
        context.measured(what, value);
        context.requireTiming(value <= limit, what + ": " + value + " exceeds the limit of " + limit);
    }

    /** Runs an action, waits one more second, and checks the longest outage in that period against a limit. */
    void quietly(final String what, final long limitMs, final Runnable deed) {
        final long startNs = System.nanoTime();
        deed.run();
        context.resolve(RunContext.BOUND_MS);
        context.steady(1_000);
        atMost("silence ms, " + what, TimeUnit.NANOSECONDS.toMillis(context.clients().outages().stream()
            .filter(silence -> silence.toNs() > startNs).mapToLong(TimeSpan::lengthNs).max().orElse(0)), limitMs);
    }

    boolean leads(final SiteProcess site) {
        return targets.leader().filter(site::equals).isPresent();
    }

    private static JsonObject require(final JsonObject result, final String flag) {
        if (!result.has(flag) || !result.get(flag).getAsBoolean()) {
            throw new EverbookException("an operator command failed: " + result);
        }
        return result;
    }
}
