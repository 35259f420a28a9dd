package io.everbook.cli.admin;

import io.everbook.api.EverbookException;
import io.everbook.api.SetSafety;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.MoneySummary;
import io.everbook.protocol.SafetyLevel;
import io.everbook.site.MoneyStatus;
import io.everbook.site.PeerStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.Comparator;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** {@code everbook safety} shows or changes the level and the interval of the safe mark. */
@Command(
    name = "safety",
    description = "Show the safe mark, which releases withdrawals, or change its level or interval. An omitted setting"
        + " keeps its value.")
public final class SafetyCommand implements Callable<Integer> {
    private static final long TIMEOUT_MS = 5_000;
    private static final long MIN_INTERVAL_MS = 100;

    @Mixin
    private AdminCommandRunner runner;

    @Option(names = "--level", paramLabel = "LEVEL", description = "DISK: a record is safe when a majority of the"
        + " members has synced it, so a promotion can lose a paid withdrawal. STANDBY: the standby with the promotion"
        + " right must have synced it too.")
    private Level level;

    @Option(names = "--interval", paramLabel = "MS", description = "Interval between marks for journal readers, at"
        + " least 100 ms; 0 to mark only on demand.")
    private Integer intervalMs;

    /** The schema's enum also has values that are not levels. */
    private enum Level { DISK, STANDBY }

    public SafetyCommand() {
    }

    @Override
    public Integer call() {
        if (intervalMs != null && intervalMs != 0 && intervalMs < MIN_INTERVAL_MS) {
            throw new EverbookException("--interval must be 0 or at least " + MIN_INTERVAL_MS + ", not " + intervalMs);
        }
        final MoneyStatus current = current();
        if (level == null && intervalMs == null) {
            MoneySummary.print(current, runner.report());
            runner.report().end();
            return ExitCode.DONE;
        }
        final SafetyLevel nextLevel = level == null ? current.level() : SafetyLevel.valueOf(level.name());
        final long nextMs = intervalMs == null ? current.intervalMs() : intervalMs;
        return runner.step("level " + nextLevel + ", interval " + nextMs + " ms",
            new SetSafety().level(nextLevel).intervalNs(TimeUnit.MILLISECONDS.toNanos(nextMs))).run();
    }

    /** Another site may be behind, and an outdated level must not be set again by accident. */
    private MoneyStatus current() {
        final PeerStatus leader = runner.statuses(TIMEOUT_MS).values().stream().filter(PeerStatus::leads)
            .max(Comparator.comparingLong(PeerStatus::epoch)).orElseThrow(() -> new EverbookException(
                "no leader responded; check with 'everbook status', and that the key has the STATUS right"));
        if (!MoneySummary.isIn(leader)) {
            throw new EverbookException("the safe mark requires logic version 7, but the exchange is at version "
                + leader.logicVersion() + "; run 'everbook upgrade commit' first");
        }
        return leader.money();
    }
}
