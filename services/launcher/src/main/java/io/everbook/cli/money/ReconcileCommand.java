package io.everbook.cli.money;

import io.everbook.cli.journal.History;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.engine.MatchingEngine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** {@code everbook reconcile} prints a balance sheet, and compares it with what the wallet services hold. */
@Command(name = "reconcile", description = "Print a balance sheet per asset at one sequence, and compare it with the"
    + " wallets' holdings. Exits with 1 if it does not add up.")
public final class ReconcileCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private History.Options exchange;

    @Option(names = "--at", paramLabel = "SEQ|TIME", description = "Last sequence, time or UTC day to include, such as"
        + " 2026-03-01T09:30:00Z or 2026-03-01 (default: the end of the journal).")
    private String at;

    @Option(names = "--holdings", paramLabel = "FILE",
        description = "CSV file of what the wallets hold, with the columns channel, asset, amount and optionally"
            + " entry.")
    private Path holdings;

    @Option(names = "--wallet-log", paramLabel = "FILE",
        description = "A channel's FileWalletLog, to list the entries that only one side has. Repeat it per channel.")
    private List<Path> logs = new ArrayList<>();

    @Option(names = "--max-debts", paramLabel = "N", defaultValue = "1000",
        description = "Most debts to list (default: ${DEFAULT-VALUE}). The sums always include all.")
    private int maxDebts;

    @Mixin
    private Report report;

    public ReconcileCommand() {
    }

    @Override
    public Integer call() {
        OptionRange.positive(spec, "--max-debts");
        final MatchingEngine engine = engine();
        final List<String> faults = new ArrayList<>();
        final Amounts amounts = new Amounts(engine);
        final WalletComparison wallets = holdings == null && logs.isEmpty()
            ? null : new WalletComparison(engine.money(), amounts, holdings, logs, faults::add);
        final BalanceSheet sheet = new BalanceSheet(engine, amounts, maxDebts, faults::add);
        final String time = Instant.EPOCH.plusNanos(engine.timeNs()).toString();
        report.field("sequence", engine.sequence()).field("time", time)
            .line("Balance sheet after sequence %d, %s", engine.sequence(), time);
        sheet.print(report);
        new OpenPositions(engine, amounts).print(report, faults::add);
        if (wallets != null) {
            wallets.print(report, sheet);
        }
        report.line(faults.isEmpty() ? "%nThe books add up." : "%nThe books do not add up:");
        faults.forEach(fault -> report.line("  %s", fault));
        report.field("balanced", faults.isEmpty()).field("faults", faults).end();
        return faults.isEmpty() ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private MatchingEngine engine() {
        try (History history = exchange.open()) {
            final MatchingEngine engine = history.engineAt(history.until("--at", at));
            history.warnings().forEach(spec.commandLine().getErr()::println);
            return engine;
        }
    }
}
