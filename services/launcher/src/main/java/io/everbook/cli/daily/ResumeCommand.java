package io.everbook.cli.daily;

import io.everbook.api.EverbookException;
import io.everbook.api.Reopen;
import io.everbook.cli.admin.AdminCommandRunner;
import io.everbook.client.query.Row;
import io.everbook.protocol.InstrumentState;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** {@code everbook resume} lifts the halt of one instrument. */
@Command(name = "resume",
    description = "Lift an instrument's halt. For several instruments or stages, use 'reopen'.")
public final class ResumeCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "INSTRUMENT", description = Lookup.INSTRUMENT)
    private String instrument;

    @Option(names = "--auction", paramLabel = "SECONDS",
        description = "Collect orders in an auction for this long first (default: trade at once).")
    private int auctionS;

    @Mixin
    private AdminCommandRunner runner;

    public ResumeCommand() {
    }

    @Override
    public Integer call() {
        if (auctionS < 0) {
            throw new EverbookException("--auction is " + auctionS + "; expected 0 or more seconds");
        }
        try (Lookup lookup = new Lookup(runner.state())) {
            final Row found = lookup.find("instrument", instrument);
            if (InstrumentState.HALTED.name().equals(found.text("state"))) {
                resume(found);
            } else if (!InstrumentState.CONTINUOUS.name().equals(found.text("state"))) {
                throw new EverbookException(Lookup.label(found) + " is " + found.text("state") + ", not HALTED; to"
                    + " open it, use 'everbook reopen'");
            }
        }
        return runner.run();
    }

    /** Outside its calendar's trading hours, the engine skips the plan (CAL-4). */
    private void resume(final Row found) {
        final int id = found.integer("id");
        final Reopen plan = new Reopen().instruments(id, id);
        if (auctionS > 0) {
            plan.step(InstrumentState.OPENING_AUCTION, TimeUnit.SECONDS.toNanos(auctionS));
        }
        runner.step("resume " + Lookup.label(found), plan.step(InstrumentState.CONTINUOUS, 0));
    }
}
