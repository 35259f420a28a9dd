package io.everbook.cli.admin;

import io.everbook.api.EverbookException;
import io.everbook.api.SteerReopening;
import io.everbook.cli.support.VenueNames;
import io.everbook.protocol.Steering;
import io.everbook.site.query.StateClient;
import org.agrona.CloseHelper;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/** {@code everbook reopen} submits or controls a plan that returns instruments to trading in stages. */
@Command(name = "reopen",
    description = "Return instruments to trading in stages, after an outage or at the start of the day.")
public final class ReopenCommand implements Callable<Integer> {
    @ArgGroup(multiplicity = "1")
    private What what;

    @Option(names = "--instruments", paramLabel = "LIST", defaultValue = "all",
        description = "Symbols, ids and ranges of ids, such as BTC/USDT,1-20,35 (default: all).")
    private String instruments;

    @Mixin
    private AdminCommandRunner runner;

    private StateClient state;
    private boolean isUnanswered;

    private static final class What {
        @Option(names = "--plan", paramLabel = "FILE|PRESET",
            description = "Start a reopening plan: a file of steps, or the preset 'crypto' or 'securities'.")
        private String plan;

        @Option(names = "--steer", paramLabel = "HOW",
            description = "Control a running plan: 'hold' stays in the current step, 'resume' restarts that step,"
                + " 'back' returns to the previous step and holds it, 'next' advances, and 'outage' halts trading and"
                + " ends the plan.")
        private Steering steering;
    }

    public ReopenCommand() {
    }

    @Override
    public Integer call() {
        try {
            addSteps();
        } finally {
            CloseHelper.close(state);
        }
        return runner.run();
    }

    /** A number may be a symbol, but counts as an id with sites that answer no state queries. */
    private int idOf(final String symbol) {
        final boolean isNumber = VenueNames.number(symbol).isPresent();
        if (isNumber && isUnanswered) {
            return 0;
        }
        try {
            state = state == null ? runner.state() : state;
            return state.rows("instrument", symbol).stream().mapToInt(row -> row.integer("id")).findFirst().orElse(0);
        } catch (final EverbookException ex) {
            if (!isNumber) {
                throw ex;
            }
            isUnanswered = true;
            return 0;
        }
    }

    private void addSteps() {
        final List<InstrumentRange> ranges = InstrumentRange.parseAll(instruments, this::idOf);
        if (what.plan != null) {
            ReopenPlan.read(what.plan, ranges, this::idOf)
                .forEach((range, plan) -> runner.step("reopen " + range, plan));
        } else {
            ranges.forEach(range -> runner.step(what.steering.name().toLowerCase(Locale.ROOT) + ", " + range,
                new SteerReopening().instruments(range.first(), range.last()).steering(what.steering)));
        }
    }
}
