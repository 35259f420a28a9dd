package io.everbook.testkit.measure;

import io.everbook.cli.support.Report;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.CpuShares;
import io.everbook.testkit.process.Workspace;

import java.util.Map;

/**
 * Reports how long the machine itself stalled during a benchmark, to distinguish a slow exchange from a busy host. Used
 * by the thread that runs the benchmark.
 */
public final class StallReport implements AutoCloseable {
    private final Workspace workspace = new Workspace("stalls", null);
    private final Cleanup cleanup = new Cleanup(workspace);
    private final HostStalls hostStalls;

    /** Starts to measure. */
    public StallReport() {
        this(false);
    }

    /**
     * Starts to measure.
     *
     * @param hasShare whether the sites have {@link CpuShares}, in which case the probe needs one too.
     */
    public StallReport(final boolean hasShare) {
        final CpuShares shares = new CpuShares(hasShare);
        cleanup.alsoClose(shares);
        hostStalls = new HostStalls(shares, workspace.logs());
    }

    /**
     * Adds the stalls so far to a report, under the key {@code standstills}.
     *
     * @param report the report of the benchmark.
     */
    public void addTo(final Report report) {
        final Map<String, Long> stalls = hostStalls.summary();
        report.field("standstills", stalls).line("machine stalls: %d, longest %d ms, total %d ms",
            stalls.get("count"), stalls.get("longestMs"), stalls.get("totalMs"));
    }

    @Override
    public void close() {
        hostStalls.close();
        cleanup.close();
        workspace.removeTemporary();
    }
}
