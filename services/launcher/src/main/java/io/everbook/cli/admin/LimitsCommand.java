package io.everbook.cli.admin;

import io.everbook.api.EverbookException;
import io.everbook.api.RaiseLimits;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.engine.EngineConfig;
import io.everbook.site.PeerStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;

/** {@code everbook limits} shows or raises the engine's capacity limits. */
@Command(name = "limits", description = "Show the engine's capacity limits, or raise them. A limit cannot be lowered.")
public final class LimitsCommand implements Callable<Integer> {
    private static final long TIMEOUT_MS = 5_000;

    @Mixin
    private AdminCommandRunner runner;

    private final Map<Limit, Integer> wanted = new EnumMap<>(Limit.class);

    private enum Limit {
        ORDERS("Orders", RaiseLimits::maxOrders),
        PARTICIPANTS("Participants", RaiseLimits::maxParticipants),
        SESSIONS("Sessions", RaiseLimits::maxSessions),
        CONNECTIONS("Connections", RaiseLimits::maxConnections),
        INSTRUMENTS("Instruments", RaiseLimits::maxInstruments),
        ACCOUNTS("Accounts", RaiseLimits::maxAccounts);

        private final String title;
        private final ObjIntConsumer<RaiseLimits> field;

        Limit(final String title, final ObjIntConsumer<RaiseLimits> field) {
            this.title = title;
            this.field = field;
        }

        String word() {
            return title.toLowerCase(Locale.ROOT);
        }

        /** Returns null if the site has no engine yet or runs an older build. */
        Long of(final PeerStatus status) {
            return status.figures().get("limit" + title);
        }
    }

    public LimitsCommand() {
    }

    @Option(names = "--orders", paramLabel = "N", description = "Maximum number of open orders.")
    void orders(final int most) {
        wanted.put(Limit.ORDERS, most);
    }

    @Option(names = "--participants", paramLabel = "N",
        description = "Maximum number of participants, including the operator.")
    void participants(final int most) {
        wanted.put(Limit.PARTICIPANTS, most);
    }

    @Option(names = "--sessions", paramLabel = "N",
        description = "Maximum number of sessions, including the operator's.")
    void sessions(final int most) {
        wanted.put(Limit.SESSIONS, most);
    }

    @Option(names = "--connections", paramLabel = "N",
        description = "Maximum number of open connections, including those of the sites themselves.")
    void connections(final int most) {
        wanted.put(Limit.CONNECTIONS, most);
    }

    @Option(names = "--instruments", paramLabel = "N",
        description = "Maximum number of instruments, including removed ones.")
    void instruments(final int most) {
        wanted.put(Limit.INSTRUMENTS, most);
    }

    @Option(names = "--accounts", paramLabel = "N", description = "Maximum number of accounts.")
    void accounts(final int most) {
        wanted.put(Limit.ACCOUNTS, most);
    }

    @Override
    public Integer call() {
        final PeerStatus newest = runner.statuses(TIMEOUT_MS).values().stream()
            .filter(status -> Limit.ORDERS.of(status) != null).max(Comparator.comparingLong(PeerStatus::sequence))
            .orElseThrow(() -> new EverbookException(
                "no site reported its limits; check that the sites are reachable, that the key has the STATUS right,"
                + " and that their build supports this command"));
        return wanted.isEmpty() ? show(newest, runner.report()) : raise(newest);
    }

    private static int show(final PeerStatus status, final Report report) {
        for (final Limit limit : Limit.values()) {
            report.line("%-12s %8d", limit.word(), limit.of(status));
            report.field(limit.word(), limit.of(status));
        }
        report.end();
        return ExitCode.DONE;
    }

    private int raise(final PeerStatus status) {
        final RaiseLimits command = new RaiseLimits();
        wanted.forEach((limit, most) -> limit.field.accept(command, checked(limit, most, limit.of(status))));
        return runner.step(wanted.entrySet().stream().map(each -> each.getKey().word() + " " + each.getValue())
            .collect(Collectors.joining(", ")), command).run();
    }

    /**
     * Validates locally, because the engine reports only INVALID_FIELD, and under dual control only to the approver.
     */
    private static int checked(final Limit limit, final int most, final long inForce) {
        if (most < inForce) {
            throw new EverbookException(
                "--" + limit.word() + " " + most + ": a limit cannot be lowered, and the current value is " + inForce);
        }
        EngineConfig.ofCanonical("max" + limit.title + "=" + most); // throws above the maximum
        return most;
    }
}
