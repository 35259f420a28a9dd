package io.everbook.testkit.verify;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.site.TimerProfile;
import io.everbook.testkit.fault.disk.LoopDisk;
import io.everbook.testkit.fault.network.VirtualNetwork;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Workspace;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;

/** Implements {@code everbook plan}, which measures a cluster with given network delays between its members. */
@Command(name = "plan",
    description = "Measure latency, throughput, failover time and daily traffic for three members, by simulating the"
        + " given network delays on this host. Requires root.")
public final class PlanCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--round-trips", paramLabel = "MS", split = ",", required = true,
        description = "Three round-trip times in milliseconds: between sites 1 and 2, sites 1 and 3, and sites 2 and"
            + " 3.")
    private List<Double> roundTripsMs;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "1000",
        description = "Commands per second (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Mixin
    private Report report;

    /** Made by the launcher. */
    public PlanCommand() {
    }

    @Override
    public Integer call() {
        OptionRange.positive(spec, "--rate");
        checkRoundTrips();
        final String unavailable =
            VirtualNetwork.unavailable() == null ? LoopDisk.unavailable() : VirtualNetwork.unavailable();
        if (unavailable != null) {
            throw new EverbookException("plan cannot run on this host: " + unavailable);
        }
        final Workspace workspace = new Workspace("plan", null);
        final VerifyConfig config = new VerifyConfig(1, 0, List.of(), rate, null, false, null, null, false);
        final Topology topology = new Topology(roundTripsMs);
        try (Cleanup cleanup = new Cleanup(workspace);
            VerifyRun run = new VerifyRun(config, workspace, RunComponents.real(), cleanup, line -> { })) {
            run.play(topology);
            if (run.verdict() != Verdict.VALID) {
                throw new EverbookException("the run is " + run.verdict() + ": " + run.tally().failures()
                    + "; files in " + workspace.disk());
            }
            workspace.removeFiles();
            workspace.removeTemporary();
        }
        topology.report(report.field("timersProfile", TimerProfile.AUTO));
        return ExitCode.DONE;
    }

    private void checkRoundTrips() {
        if (roundTripsMs.size() != Topology.WAYS || !roundTripsMs.stream().allMatch(ms -> ms >= 0)) {
            throw new ParameterException(spec.commandLine(), "--round-trips is " + roundTripsMs
                + "; expected three non-negative times, such as 1,12,35");
        }
        final long limitMs = TimerProfile.millis(TimerProfile.AUTO.maxRoundTripNs());
        if (Collections.max(roundTripsMs) > limitMs) {
            throw new ParameterException(spec.commandLine(), "--round-trips: members can be at most " + limitMs
                + " ms apart; run a more distant site as a standby");
        }
    }
}
