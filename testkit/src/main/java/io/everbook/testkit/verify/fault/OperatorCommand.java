package io.everbook.testkit.verify.fault;

import com.google.gson.JsonObject;
import io.everbook.testkit.process.SiteProcess;

import java.util.concurrent.CompletableFuture;

/**
 * A launcher command that is repeated until it succeeds, as an operator does when another fault interrupts it. Polled
 * by the thread that runs the schedule.
 */
final class OperatorCommand {
    private final FaultTargets targets;
    private final SiteProcess site;
    private final String line;
    private CompletableFuture<JsonObject> attempt;
    private JsonObject report = new JsonObject();

    OperatorCommand(final FaultTargets targets, final SiteProcess site, final String line) {
        this.targets = targets;
        this.site = site;
        this.line = line;
    }

    /** Starts an attempt unless one is running, and returns whether the last one succeeded. */
    boolean poll() {
        if (attempt == null && !hasSucceeded()) {
            attempt = targets.type(site, line);
        } else if (attempt != null && attempt.isDone()) {
            report = attempt.join();
            attempt = null;
        }
        return hasSucceeded();
    }

    private boolean hasSucceeded() {
        return report.has("done") && report.get("done").getAsBoolean();
    }

    boolean isRunning() {
        return attempt != null;
    }

    JsonObject report() {
        return report;
    }

    @Override
    public String toString() {
        return "'" + line + "' to succeed on " + site.name() + " (last report: " + report + ")";
    }
}
