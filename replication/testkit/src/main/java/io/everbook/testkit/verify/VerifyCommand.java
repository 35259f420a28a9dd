package io.everbook.testkit.verify;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.testkit.fault.disk.LoopDisk;
import io.everbook.testkit.fault.network.VirtualNetwork;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.alerts.AlertDrill;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.gateway.GatewayFailover;
import io.everbook.testkit.verify.journal.CrashVerification;
import io.everbook.testkit.verify.run.RunScript;
import io.everbook.testkit.verify.scenario.Scenario;
import io.everbook.testkit.verify.simulation.SimulationReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code everbook verify}: three sites as processes in network namespaces of their own, clients under open-loop load,
 * faults from a seed, and the verdict from histories and journals.
 */
@Command(
    name = "verify",
    description = "Runs three members and a standby in networks of their own, injects faults, moves and promotions "
        + "from a seed, and checks what clients saw and what every journal holds. Exit 0: VALID. 1: INVALID. "
        + "2: UNKNOWN, or not able to check. Needs root.")
public final class VerifyCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--minutes", defaultValue = "5",
        description = "Of time with a fault in force or being recovered from (${DEFAULT-VALUE}); from 5 on every kind "
            + "of fault strikes at least once, from 25 on three times.")
    private double minutes;

    @Option(names = "--faults", paramLabel = "KIND", split = ",",
        description = "Only these kinds of fault strike, such as pause-leader,loss.")
    private List<String> faults = List.of();

    @Option(names = "--seed", description = "Of schedule and flow; a new one if not given.")
    private Long seed;

    @Option(names = "--rate", defaultValue = "300", description = "Commands a second (${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--dir", paramLabel = "DIR",
        description = "For the run's files; a temporary directory if not given.")
    private Path directory;

    @Option(names = "--keep", description = "Keep the files even if all is well.")
    private boolean keep;

    @Option(names = "--planted", paramLabel = "NAME|all",
        description = "Runs with a mistake planted on purpose, which must be caught; all of them one after the other. "
            + "The mistakes are among the test classes, which the launcher's build makes beside the jar.")
    private String planted;

    @Option(names = "--scenario", paramLabel = "NAME|all",
        description = "Plays an outage of its own in place of the random schedule, or all of them one after the other.")
    private String scenario;

    @Option(names = "--runs", defaultValue = "1", description = "Of each scenario (${DEFAULT-VALUE}).")
    private int runs;

    @Option(names = "--journal",
        description = "Checks an embedded exchange's journal in place of sites: kills, power cuts, a full disk, turned "
            + "bits, forgeries.")
    private boolean journal;

    @Option(names = "--engine",
        description = "Checks the matching engine in place of sites: held against a naive reference on random "
            + "commands. The reference is among the test classes, which the launcher's build makes.")
    private boolean engine;

    @Option(names = "--hostile-policies",
        description = "With --engine: risk, fee and allocation policies answer and throw at random, and no invariant "
            + "may break; there is no reference for that.")
    private boolean hostilePolicies;

    @Option(names = "--commands", defaultValue = "20000000", description = "With --engine (${DEFAULT-VALUE}).")
    private long commands;

    @Option(names = "--kills", defaultValue = "100",
        description = "With --journal (${DEFAULT-VALUE}), or the scenarios fix-failover and json-failover (20).")
    private int kills;

    @Option(names = "--cuts", defaultValue = "20",
        description = "Of power, with --journal, for each durability (${DEFAULT-VALUE}).")
    private int cuts;

    @Option(names = "--simulate",
        description = "Runs the protocol, the engine and the client against a simulated clock, network and disks. The "
            + "same seed gives the same run. Needs no root. With --planted, puts a known bug back and must find it.")
    private boolean simulate;

    @Option(names = "--seeds", defaultValue = "10000",
        description = "With --simulate: how many consecutive seeds to run (${DEFAULT-VALUE}).")
    private long seeds;

    private final RunComponents parts;

    /**
     * Creates the command.
     */
    public VerifyCommand() {
        this(null);
    }

    /**
     * Creates the command with other parts than the real ones.
     *
     * @param parts to use; null for the real ones.
     */
    VerifyCommand(final RunComponents parts) {
        this.parts = parts;
    }

    @Override
    public Integer call() {
        OptionRange.positive(spec, "--minutes", "--rate", "--commands", "--kills", "--cuts", "--runs", "--seeds");
        if (simulate) {
            return new SimulationReport(report, spec.commandLine().getErr()).run(chosenSeed(), seeds, planted);
        }
        if (engine) {
            return new EngineComparison(report, spec.commandLine().getErr())
                .run(commands, chosenSeed(), hostilePolicies);
        }
        if (journal) {
            return verifyJournal();
        }
        if (AlertDrill.NAME.equals(scenario)) {
            return AlertDrill.run(directory, keep, report);
        }
        if (GatewayFailover.NAMES.contains(String.valueOf(scenario))) {
            return GatewayFailover.run(
                scenario, isGiven("--kills") ? kills : GatewayFailover.KILLS, directory, keep, report);
        }
        final String unavailable =
            VirtualNetwork.unavailable() == null ? LoopDisk.unavailable() : VirtualNetwork.unavailable();
        if (unavailable != null) {
            report.field("verdict", Verdict.UNKNOWN.name()).field("reason", unavailable).end();
            spec.commandLine().getErr().println("verify is not able to check anything: " + unavailable);
            return ExitCode.NOT_ABLE;
        }
        if (scenario != null && parts != null) {
            final Scenario shown = scenarios().get(0);
            return run(new VerifyConfig(chosenSeed(), 0, List.of(), rate, directory, keep, false, shown),
                shown.play());
        }
        if (scenario != null) {
            return new ScenarioRuns(directory, keep, rate, seed, report, spec.commandLine().getErr())
                .run(scenarios().stream().flatMap(each -> Collections.nCopies(runs, each).stream()).toList());
        }
        if (planted != null) {
            return new InjectedBugRuns(options(), report).run(bugs());
        }
        return run(new VerifyConfig(chosenSeed(), minutes, kinds(), rate, directory, keep, parts != null, null),
            null);
    }

    private boolean isGiven(final String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    private int verifyJournal() {
        final Workspace workspace = new Workspace("verify", directory);
        final Cleanup cleanup = new Cleanup(workspace);
        try {
            final int exitCode = new CrashVerification(report, spec.commandLine().getErr())
                .run(kills, cuts, chosenSeed(), workspace);
            if (exitCode == ExitCode.DONE && !keep) {
                workspace.removeFiles();
                workspace.removeTemporary();
            }
            return exitCode;
        } finally {
            cleanup.close();
        }
    }

    private long chosenSeed() {
        return seed == null ? System.nanoTime() & 0xFFFF_FFFFL : seed;
    }

    private List<InjectedBug> bugs() {
        try {
            return planted.equals("all") ? List.of(InjectedBug.values()) : List.of(InjectedBug.of(planted));
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--planted takes all, or one of "
                + Stream.of(InjectedBug.values()).map(InjectedBug::label).toList());
        }
    }

    private List<FaultKind> kinds() {
        try {
            return faults.stream().map(FaultKind::of).toList();
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--faults: " + e.getMessage());
        }
    }

    private List<Scenario> scenarios() {
        try {
            return scenario.equals("all") ? List.of(Scenario.values()) : List.of(Scenario.of(scenario));
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--scenario takes all, or one of "
                + Stream.of(Scenario.values()).map(Scenario::label).toList() + ", " + GatewayFailover.NAMES + " and "
                + AlertDrill.NAME);
        }
    }

    private List<String> options() {
        final List<String> options = new ArrayList<>(List.of(
            "--json", "--minutes", Double.toString(minutes), "--rate", Integer.toString(rate)));
        if (seed != null) {
            options.addAll(List.of("--seed", Long.toString(seed)));
        }
        return options;
    }

    /** Without a play, the random schedule. */
    private int run(final VerifyConfig config, final RunScript play) {
        final long startNs = System.nanoTime();
        final Workspace workspace = new Workspace("verify", config.directory());
        report.line("seed %d, files in %s", config.seed(), workspace.disk());
        final PrintWriter err = spec.commandLine().getErr();
        final Cleanup cleanup = new Cleanup(workspace);
        try (VerifyRun run = new VerifyRun(
            config, workspace, parts == null ? RunComponents.real() : parts, cleanup, line -> {
                err.println(line);
                err.flush();
            })) {
            run.play(play == null ? run.campaign() : play);
            final VerifyReport told =
                new VerifyReport(run, workspace, repeat(config), (System.nanoTime() - startNs) / 1e9);
            told.write(report);
            told.print(report);
            report.end();
            if (run.verdict() == Verdict.VALID && !config.keep()) {
                workspace.removeFiles();
            }
            return run.verdict().exitCode();
        } finally {
            cleanup.close();
        }
    }

    private static String repeat(final VerifyConfig config) {
        final String faults = config.faults().isEmpty() ? ""
            : " --faults " + config.faults().stream().map(FaultKind::label).collect(Collectors.joining(","));
        return "./everbook verify --minutes " + config.minutes() + faults + " --rate " + config.rate() + " --seed "
            + config.seed();
    }
}
