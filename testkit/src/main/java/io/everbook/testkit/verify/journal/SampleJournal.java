package io.everbook.testkit.verify.journal;

import io.everbook.api.Durability;
import io.everbook.api.EverbookException;

import java.nio.file.Path;

/** Creates a cleanly closed, single-file journal for the corruption and forgery checks. */
final class SampleJournal {
    static final int COMMANDS = 3_000;

    private SampleJournal() {
    }

    static Path make(final long seed, final Path directory, final CrashTally tally) {
        final Path exchange = directory.resolve("sample");
        final WriterRestarts restarts = new WriterRestarts(seed, exchange, directory.resolve("sample.err"), tally);
        final ChildSettings settings = ChildSettings.endless(exchange, seed, Durability.PROCESS)
            .atClockSpeed(1).forCommands(COMMANDS);
        restarts.live(ChildCommand.of(settings), "at the first start");
        if (!restarts.isDone()) {
            throw new EverbookException("cannot create the sample journal: " + restarts.lastWords());
        }
        return exchange.resolve("journal");
    }
}
