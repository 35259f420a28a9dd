package io.everbook.cli.daily;

import io.everbook.api.ChangeInstrumentState;
import io.everbook.cli.admin.AdminCommandRunner;
import io.everbook.client.query.Row;
import io.everbook.protocol.InstrumentState;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.util.concurrent.Callable;

/** {@code everbook halt} stops trading in one instrument. */
@Command(name = "halt",
    description = "Stop trading in an instrument until 'resume'. Its orders stay in the book.")
public final class HaltCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "INSTRUMENT", description = Lookup.INSTRUMENT)
    private String instrument;

    @Mixin
    private AdminCommandRunner runner;

    public HaltCommand() {
    }

    @Override
    public Integer call() {
        try (Lookup lookup = new Lookup(runner.state())) {
            final Row found = lookup.find("instrument", instrument);
            runner.step("halt " + Lookup.label(found) + ", which was " + found.text("state"),
                new ChangeInstrumentState().instrument(found.integer("id")).state(InstrumentState.HALTED));
        }
        return runner.run();
    }
}
