package io.everbook.cli.daily;

import io.everbook.api.EverbookException;
import io.everbook.api.ProtectMarketMaker;
import io.everbook.cli.admin.AdminCommandRunner;
import io.everbook.client.query.Row;
import io.everbook.engine.ProtectionStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** {@code everbook protection} shows, sets and resets a session's market-maker protection. */
@Command(name = "protection", synopsisSubcommandLabel = "COMMAND",
    description = "Show, set or reset a session's market-maker protection in an instrument.")
public final class ProtectionCommand {
    private static final String SESSION = "Id of the market maker's session.";

    public ProtectionCommand() {
    }

    @Command(name = "show", description = "Show the settings, and whether the protection has been triggered.")
    int show(
        @Parameters(paramLabel = "SESSION", description = SESSION) final int session,
        @Parameters(paramLabel = "INSTRUMENT", description = Lookup.INSTRUMENT) final String instrument,
        @Mixin final QueryOptions query) {
        return query.run((lookup, report) -> {
            final Row found = find(lookup, session, instrument);
            final Row status = lookup.rows("protection", session + " " + found.text("id")).get(0);
            new ResultTable("state", "limit", "windowMs", "executed", "coversOrders").row(status.text("state"),
                DecimalText.quantity(found, status.number("limit")),
                TimeUnit.NANOSECONDS.toMillis(status.number("windowNs")),
                DecimalText.quantity(found, status.number("executed")),
                Boolean.parseBoolean(status.text("coversOrders"))).printOne(report);
        });
    }

    @Command(name = "set", description = "Limit the quantity that the session's quotes and limit orders may trade.")
    int set(
        @Parameters(paramLabel = "SESSION", description = SESSION) final int session,
        @Parameters(paramLabel = "INSTRUMENT", description = Lookup.INSTRUMENT) final String instrument,
        @Parameters(paramLabel = "QUANTITY", description = "The limit, as a decimal. 0 turns the protection off.")
        final String quantity,
        @Option(names = "--window-ms", paramLabel = "MS", defaultValue = "1000",
            description = "Length of the rolling window (default: ${DEFAULT-VALUE}).") final int windowMs,
        @Mixin final AdminCommandRunner runner) {
        if (windowMs < 1) {
            throw new EverbookException("--window-ms is " + windowMs + "; expected at least 1");
        }
        if (quantity.startsWith("-")) {
            throw new EverbookException("the quantity is " + quantity + "; expected at least 0");
        }
        return send("set", session, instrument, runner, found -> new ProtectMarketMaker()
            .quantityLimit(DecimalText.parse("the quantity", quantity, found.integer("quantityDecimals")))
            .windowNs(TimeUnit.MILLISECONDS.toNanos(windowMs)));
    }

    @Command(name = "reset", description = "Let the session quote again, with the same settings and an empty window.")
    int reset(
        @Parameters(paramLabel = "SESSION", description = SESSION) final int session,
        @Parameters(paramLabel = "INSTRUMENT", description = Lookup.INSTRUMENT) final String instrument,
        @Mixin final AdminCommandRunner runner) {
        return send("reset", session, instrument, runner,
            found -> new ProtectMarketMaker().quantityLimit(ProtectionStatus.RESET));
    }

    private static int send(
        final String verb, final int session, final String instrument, final AdminCommandRunner runner,
        final Function<Row, ProtectMarketMaker> command) {
        try (Lookup lookup = new Lookup(runner.state())) {
            final Row found = find(lookup, session, instrument);
            runner.step(verb + " the protection of session " + session + " in " + Lookup.label(found),
                command.apply(found).targetSession(session).instrument(found.integer("id")));
        }
        return runner.run();
    }

    /** Returns the instrument, after checking that the session exists. */
    private static Row find(final Lookup lookup, final int session, final String instrument) {
        lookup.find("session", Integer.toString(session));
        return lookup.find("instrument", instrument);
    }
}
