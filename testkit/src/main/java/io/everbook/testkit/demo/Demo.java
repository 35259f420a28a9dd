package io.everbook.testkit.demo;

import io.everbook.cli.support.Report;
import io.everbook.console.Console;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.alerts.Consoles;

import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs the demo, displays its progress, checks and reports the result, and cleans up however the run ends. */
final class Demo {
    private final DemoConfig config;
    private final RunComponents parts;
    private final Integer page;
    private final Report report;
    private final PrintWriter live;
    private final long startNs = System.nanoTime();

    /**
     * Prepares the demo.
     *
     * @param page the console's port, or null for no console.
     * @param live where the live view is drawn.
     */
    Demo(
        final DemoConfig config, final RunComponents parts, final Integer page, final Report report,
        final PrintWriter live) {
        this.config = config;
        this.parts = page == null ? parts : parts.with(Map.of("readers", "market-data"));
        this.page = page;
        this.report = report;
        this.live = live;
    }

    /**
     * Runs the demo.
     *
     * @return whether all checks passed.
     */
    boolean run() {
        final Workspace workspace = new Workspace("demo", config.directory());
        report.line("%s, %,d commands per second, leader kills: %d, files in %s", config.flow(), config.rate(),
            config.kills().size(), workspace.disk());
        try (Cleanup cleanup = new Cleanup(workspace);
            DemoRun run = new DemoRun(config, workspace, parts);
            Console console = page == null ? null : Consoles.launch(run.rig(), page)) {
            if (console != null) {
                live.printf("the console is at http://127.0.0.1:%d/%n", console.port());
            }
            cleanup.alsoKill(run.rig());
            runWatched(run);
            return evaluate(run, workspace);
        }
    }

    private void runWatched(final DemoRun run) {
        final LiveView view = new LiveView(run, live, Boolean.getBoolean("everbook.terminal"));
        try {
            run.run();
        } finally {
            view.close();
        }
    }

    private boolean evaluate(final DemoRun run, final Workspace workspace) {
        final DemoChecks checks = new DemoChecks(config, run, workspace).check();
        final double seconds = (System.nanoTime() - startNs) / (double) TimeUnit.SECONDS.toNanos(1);
        final DemoReport demoReport = new DemoReport(config, run, checks, workspace, seconds);
        demoReport.write(report);
        demoReport.print(report);
        report.end();
        if (checks.isClean() && !config.keep()) {
            workspace.removeFiles();
        }
        return checks.isClean();
    }
}
