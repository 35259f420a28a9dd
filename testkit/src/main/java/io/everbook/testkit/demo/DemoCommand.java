package io.everbook.testkit.demo;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.console.ConsoleConfig;
import io.everbook.testkit.process.BuildOutput;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.verify.money.WithdrawalDemo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Implements {@code everbook demo}. It runs three site processes under a steady order flow and repeatedly kills the
 * leader. The client history and the journals then show whether any command was lost or executed twice.
 */
@Command(
    name = "demo",
    description = "Run three sites on this host, repeatedly kill the leader under load, and verify that no command was"
        + " lost or executed twice.")
public final class DemoCommand implements Callable<Integer> {
    private static final int MIN_KILLS = 1;
    private static final long WATCHED_MS = 10_000;
    private static final String BROKEN_MAIN = "io.everbook.testkit.demo.BrokenDemo";

    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--seed", paramLabel = "SEED", description = "Seed for the generated order flow (default: random).")
    private Long seed;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "1500",
        description = "Commands per second, at least 1000 (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--kills", paramLabel = "N", defaultValue = "3",
        description = "Number of times to kill the leader (default: ${DEFAULT-VALUE}).")
    private int kills;

    @Option(names = "--steady", paramLabel = "MS", defaultValue = "2500",
        description = "Milliseconds of trading before each kill and after the last (default: ${DEFAULT-VALUE}).")
    private long steadyMs;

    @Option(names = "--orders", paramLabel = "FILE",
        description = "Send the recorded orders in this file instead of generated orders.")
    private Path orders;

    @Option(names = "--dir", paramLabel = "DIR",
        description = "Directory for the run's files (default: a temporary directory).")
    private Path directory;

    @Option(names = "--page", paramLabel = "PORT", arity = "0..1", fallbackValue = "" + ConsoleConfig.PORT,
        description = "Show the run in the console at http://127.0.0.1:PORT/ (default port: ${FALLBACK-VALUE}), with"
            + " ten seconds between kills.")
    private Integer page;

    @Option(names = "--keep", description = "Keep the sites' files after a successful run.")
    private boolean keep;

    @Option(names = "--break", paramLabel = "resend|dedupe|fill",
        description = "Inject a bug, which the demo must report with exit code 1. resend: clients do not resend"
            + " commands. dedupe: sites do not detect duplicates. fill: clients do not recover missed events. Requires"
            + " the test classes of a source build.")
    private String broken;

    @Option(names = "--withdrawal",
        description = "Instead of killing leaders, show a withdrawal that waits while the standby is down, and is paid"
            + " when it returns. --steady sets how long the standby stays down.")
    private boolean withdrawal;

    private final RunComponents parts;

    public DemoCommand() {
        this(null);
    }

    /**
     * Creates the command with replaced components.
     *
     * @param parts the components, or null for the production components.
     */
    DemoCommand(final RunComponents parts) {
        this.parts = parts;
    }

    @Override
    public Integer call() {
        if (withdrawal) {
            for (final String option : List.of("--seed", "--rate", "--kills", "--orders", "--page", "--break")) {
                check(!spec.commandLine().getParseResult().hasMatchedOption(option),
                    option + " cannot be combined with --withdrawal");
            }
            return new WithdrawalDemo(directory, report).run(steadyMs, keep);
        }
        check(rate >= DemoConfig.MIN_RATE, "--rate must be at least " + DemoConfig.MIN_RATE + ", not " + rate);
        check(kills >= MIN_KILLS, "--kills must be at least " + MIN_KILLS + ", not " + kills);
        check(orders == null || Files.isReadable(orders), "cannot read " + orders);
        if (broken != null && parts == null) {
            return BuildOutput.REPLICATION.run(BROKEN_MAIN, Stream.concat(
                Stream.of(broken), spec.commandLine().getParseResult().originalArgs().stream()).toList());
        }
        final Demo demo =
            new Demo(config(), parts == null ? RunComponents.real() : parts, page, report, spec.commandLine().getErr());
        return demo.run() ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private DemoConfig config() {
        final long chosen = seed == null ? System.nanoTime() & 0xFFFF_FFFFL : seed;
        final boolean isLeisurely = page != null && !spec.commandLine().getParseResult().hasMatchedOption("--steady");
        return new DemoConfig(chosen, rate, causes(), isLeisurely ? WATCHED_MS : steadyMs, orders, directory, keep);
    }

    private List<Failover.Cause> causes() {
        final List<Failover.Cause> causes = new ArrayList<>();
        for (int i = 0; i < kills; i++) {
            causes.add(i % 2 == 0 ? Failover.Cause.KILL_BEFORE_EGRESS : Failover.Cause.KILL_IN_BURST);
        }
        return causes;
    }

    private void check(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), otherwise);
        }
    }
}
