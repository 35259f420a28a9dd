package io.everbook.testkit.verify;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.testkit.fault.disk.LoopDisk;
import io.everbook.testkit.fault.network.VirtualNetwork;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.RigException;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.alerts.AlertDrill;
import io.everbook.testkit.verify.cascade.CascadeScenario;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.fault.Impairment;
import io.everbook.testkit.verify.gateway.GatewayFailover;
import io.everbook.testkit.verify.journal.CrashVerification;
import io.everbook.testkit.verify.money.HistoryScenario;
import io.everbook.testkit.verify.money.RestoreScenario;
import io.everbook.testkit.verify.money.WithdrawalScenario;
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
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Implements {@code everbook verify}. By default it runs sites in separate network namespaces under open-loop load,
 * injects faults chosen from a seed, and checks the client histories and the journals. Options select the other kinds
 * of verification.
 */
@Command(
    name = "verify",
    description = "Run three members and a standby in network namespaces, inject random faults, migrations and"
        + " promotions, and check client histories and journals. This requires root. The options --scenario,"
        + " --matrix, --engine, --journal and --simulate select other tests. Exits with 0 for VALID, 1 for"
        + " INVALID, and 2 for UNKNOWN or if the checks cannot run.")
public final class VerifyCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--minutes", paramLabel = "MINUTES", defaultValue = "5",
        description = "Minutes with a fault active or in recovery (default: ${DEFAULT-VALUE}). With 5 or more, every"
            + " kind of fault is injected at least once; with 25 or more, at least three times.")
    private double minutes;

    @Option(names = "--faults", paramLabel = "KIND", split = ",",
        description = "Inject only these kinds of fault, such as pause-leader,loss.")
    private List<String> faults = List.of();

    @Option(names = "--flat",
        description = "Inject the random faults on a network without delay or loss instead of the realistic map.")
    private boolean flat;

    @Option(names = "--seed", paramLabel = "SEED",
        description = "Seed for the fault schedule and the order flow (default: random).")
    private Long seed;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "300",
        description = "Commands per second (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--dir", paramLabel = "DIR",
        description = "Directory for the run's files (default: a temporary directory).")
    private Path directory;

    @Option(names = "--keep", description = "Keep the files after a successful run.")
    private boolean keep;

    @Option(names = "--planted", paramLabel = "NAME|all",
        description = "Inject the named bug, or each bug in turn, and check that the run detects it. Requires the test"
            + " classes of a source build.")
    private String planted;

    @Option(names = "--scenario", paramLabel = "NAME|all",
        description = "Run the named failure scenario, or the cluster scenarios in turn, instead of random faults.")
    private String scenario;

    @Option(names = "--runs", paramLabel = "N", defaultValue = "1",
        description = "Number of runs of each scenario (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(names = "--matrix", paramLabel = "REGEX|all",
        description = "Run the cells of the matrix of partial faults whose names contain a match, such as"
            + " log-out/leader/steady/3, instead of random faults.")
    private String matrix;

    @Option(names = "--hold", paramLabel = "SECONDS", defaultValue = "4",
        description = "With --matrix: the shortest time for which each fault lasts (default: ${DEFAULT-VALUE}).")
    private int hold;

    @Option(names = "--promotions", paramLabel = "N", defaultValue = "5",
        description = "Number of promotions in the scenario withdrawals (default: ${DEFAULT-VALUE}).")
    private int promotions;

    @Option(names = "--positions", paramLabel = "N", defaultValue = "100000",
        description = "Number of positions on the sites in the scenario liquidation-cascade (default:"
            + " ${DEFAULT-VALUE}).")
    private int positions;

    @Option(names = "--scale-rounds", paramLabel = "N", defaultValue = "3",
        description = "How often the scenario liquidation-cascade times an engine with 100,000 and with 1,000,000"
            + " positions; 0 skips this (default: ${DEFAULT-VALUE}).")
    private int scaleRounds;

    @Option(names = "--journal",
        description = "Test the journal of an embedded exchange with process kills, power cuts, a full disk, bit flips"
            + " and forged records.")
    private boolean journal;

    @Option(names = "--engine",
        description = "Compare the matching engine with the reference engine on random commands. Requires the test"
            + " classes of a source build.")
    private boolean engine;

    @Option(names = "--hostile-policies",
        description = "With --engine: use risk, fee and allocation policies that return random results and throw"
            + " exceptions. Checks the invariants only, without the reference engine.")
    private boolean hostilePolicies;

    @Option(names = "--commands", paramLabel = "N", defaultValue = "20000000",
        description = "With --engine: number of random commands (default: ${DEFAULT-VALUE}).")
    private long commands;

    @Option(names = "--kills", paramLabel = "N", defaultValue = "100",
        description = "Number of process kills with --journal (default: ${DEFAULT-VALUE}), or in the scenarios"
            + " fix-failover, json-failover and binary-failover (default: 20).")
    private int kills;

    @Option(names = "--cuts", paramLabel = "N", defaultValue = "20",
        description = "With --journal: number of power cuts for each durability mode (default: ${DEFAULT-VALUE}).")
    private int cuts;

    @Option(names = "--simulate",
        description = "Run the protocol, the engine and the client against a simulated clock, network and disks. The"
            + " same seed gives the same run. Does not require root. With --planted, check that the simulation detects"
            + " a known bug.")
    private boolean simulate;

    @Option(names = "--seeds", paramLabel = "N", defaultValue = "10000",
        description = "With --simulate: number of seeds to run (default: ${DEFAULT-VALUE}).")
    private long seeds;

    private final RunComponents parts;
    private final InjectedBug bug;

    public VerifyCommand() {
        this(null, null);
    }

    /**
     * Creates the command with replaced components.
     *
     * @param parts the components, or null for the production components.
     * @param bug the bug that they contain, or null.
     */
    VerifyCommand(final RunComponents parts, final InjectedBug bug) {
        this.parts = parts;
        this.bug = bug;
    }

    @Override
    public Integer call() {
        OptionRange.positive(
            spec, "--minutes", "--rate", "--commands", "--kills", "--cuts", "--runs", "--seeds", "--promotions",
            "--hold");
        try {
            return verify();
        } catch (final RuntimeException e) {
            if (!RigException.caused(e)) {
                throw e;
            }
            return unknown("rigFailure", "the test rig failed: " + e.getMessage());
        }
    }

    private int unknown(final String key, final String cause) {
        report.field("verdict", Verdict.UNKNOWN.name()).field(key, cause).end();
        spec.commandLine().getErr().println("verify is UNKNOWN on this host: " + cause);
        return Verdict.UNKNOWN.exitCode();
    }

    private int verify() {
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
        if (RestoreScenario.NAME.equals(scenario)) {
            return new RestoreScenario(chosenSeed(), directory, spec.commandLine().getErr()).run(keep, report);
        }
        if (CascadeScenario.NAME.equals(scenario)) {
            return verifyCascade();
        }
        if (HistoryScenario.NAME.equals(scenario)) {
            return new HistoryScenario(chosenSeed(), directory, spec.commandLine().getErr()).run(keep, report);
        }
        if (GatewayFailover.NAMES.contains(String.valueOf(scenario))) {
            return GatewayFailover.run(
                scenario, isGiven("--kills") ? kills : GatewayFailover.KILLS, directory, keep, report);
        }
        final String unavailable =
            VirtualNetwork.unavailable() == null ? LoopDisk.unavailable() : VirtualNetwork.unavailable();
        if (unavailable != null) {
            return unknown("reason", unavailable);
        }
        if (matrix != null) {
            return verifyMatrix();
        }
        if (WithdrawalScenario.NAME.equals(scenario)) {
            return new WithdrawalScenario(chosenSeed(), directory, spec.commandLine().getErr())
                .run(promotions, keep, report);
        }
        if (scenario != null && parts != null) {
            final Scenario shown = scenarios().get(0);
            return run(
                new VerifyConfig(chosenSeed(), 0, List.of(), rate, directory, keep, bug, shown, shown.isOnMap()),
                shown.play());
        }
        if (scenario != null) {
            return new ScenarioRuns(directory, keep, rate, seed, report, spec.commandLine().getErr())
                .run(scenarios().stream().flatMap(each -> Collections.nCopies(runs, each).stream()).toList());
        }
        if (planted != null) {
            return new InjectedBugRuns(options(), report).run(bugs());
        }
        return run(new VerifyConfig(chosenSeed(), minutes, kinds(), rate, directory, keep, bug, null,
            parts == null && !flat), null);
    }

    private boolean isGiven(final String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    private int verifyMatrix() {
        final MatrixRuns cells = new MatrixRuns(
            new VerifyConfig(chosenSeed(), 0, List.of(), rate, directory, keep, null, null, false), cellFilter(),
            TimeUnit.SECONDS.toMillis(hold), spec.commandLine().getErr());
        if (cells.size() == 0) {
            throw new ParameterException(spec.commandLine(), "--matrix is '" + matrix + "', which matches no cell. A"
                + " cell is named FAULT/leader|follower/steady|election/3|5, and FAULT is one of "
                + Impairment.all().stream().map(Impairment::label).toList());
        }
        final String unavailable = FaultKind.BLOCKED_TRAFFIC.unavailable();
        return unavailable == null ? cells.run(report) : unknown("reason", unavailable);
    }

    private Pattern cellFilter() {
        try {
            return Pattern.compile(matrix.equals("all") ? "" : matrix);
        } catch (final PatternSyntaxException e) {
            throw new ParameterException(spec.commandLine(),
                "--matrix is '" + matrix + "'; expected all, or a regular expression: " + e.getDescription());
        }
    }

    private int verifyCascade() {
        OptionRange.within(spec, CascadeScenario.MIN_POSITIONS, CascadeScenario.MAX_POSITIONS, "--positions");
        OptionRange.within(spec, 0, 100, "--scale-rounds");
        if (positions % 2 != 0) {
            throw new ParameterException(spec.commandLine(), "--positions must be even, not " + positions);
        }
        return new CascadeScenario(chosenSeed(), positions, spec.commandLine().getErr())
            .run(scaleRounds, directory, keep, report);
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
            throw new ParameterException(spec.commandLine(), "--planted is '" + planted + "'; expected all, or one of "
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
            throw new ParameterException(spec.commandLine(), "--scenario is '" + scenario + "'; expected all, or one"
                + " of " + Stream.of(Scenario.values()).map(Scenario::label).toList() + ", " + GatewayFailover.NAMES
                + ", " + WithdrawalScenario.NAME + ", " + RestoreScenario.NAME + ", " + HistoryScenario.NAME
                + ", " + CascadeScenario.NAME + " and " + AlertDrill.NAME);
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

    /** Runs a script, or the random schedule if the script is null. */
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
            final VerifyReport verifyReport =
                new VerifyReport(run, workspace, repeat(config), (System.nanoTime() - startNs) / 1e9);
            verifyReport.write(report);
            verifyReport.print(report);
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
            + config.seed() + (config.isOnMap() ? "" : " --flat");
    }
}
