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
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** {@code everbook plan}. */
@Command(name = "plan", description = "Measures what three members at given distances cost, on this machine with those"
    + " delays between them: latency, throughput, the gap of a failover, and traffic a day. As root.")
public final class PlanCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--round-trips", paramLabel = "MS", split = ",", required = true,
        description = "Between the first site and the second, the first and the third, the second and the third.")
    private List<Double> roundTripsMs;

    @Option(names = "--rate", defaultValue = "1000", description = "Commands a second (${DEFAULT-VALUE}).")
    private int rate;

    @Mixin
    private Report report;

    /** Made by the launcher. */
    public PlanCommand() {
    }

    @Override
    public Integer call() {
        OptionRange.positive(spec, "--rate");
        final TimerProfile profile = profile();
        final String unavailable =
            VirtualNetwork.unavailable() == null ? LoopDisk.unavailable() : VirtualNetwork.unavailable();
        if (unavailable != null) {
            throw new EverbookException("plan is not able to measure: " + unavailable);
        }
        final Workspace workspace = new Workspace("plan", null);
        final VerifyConfig config = new VerifyConfig(1, 0, List.of(), rate, null, false, false, null);
        final Topology topology = new Topology(roundTripsMs);
        try (Cleanup cleanup = new Cleanup(workspace); VerifyRun run = new VerifyRun(config, workspace,
            RunComponents.real().with(Map.of("timers.profile", profile.name())), cleanup, line -> { })) {
            run.play(topology);
            if (run.verdict() != Verdict.VALID) {
                throw new EverbookException("the run is " + run.verdict() + ": " + run.tally().failures()
                    + "; files in " + workspace.disk());
            }
            workspace.removeFiles();
            workspace.removeTemporary();
        }
        topology.tell(report.field("timersProfile", profile), profile);
        return ExitCode.DONE;
    }

    private TimerProfile profile() {
        if (roundTripsMs.size() != Topology.WAYS || !roundTripsMs.stream().allMatch(ms -> ms >= 0)) {
            throw new ParameterException(spec.commandLine(), "--round-trips takes three times, none below 0: 1,12,35");
        }
        return Stream.of(TimerProfile.values())
            .filter(profile -> Collections.max(roundTripsMs) * 1e6 <= profile.maxRoundTripNs()).findFirst()
            .orElseThrow(() -> new ParameterException(spec.commandLine(), "members can be "
                + TimeUnit.NANOSECONDS.toMillis(TimerProfile.WAN.maxRoundTripNs())
                + " ms apart at most; a site that is further away is a standby"));
    }
}
