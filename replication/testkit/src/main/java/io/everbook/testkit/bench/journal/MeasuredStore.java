package io.everbook.testkit.bench.journal;

import io.everbook.api.EverbookException;
import io.everbook.outcome.OutcomeConfig;
import io.everbook.outcome.OutcomeStore;

import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * An outcome store with default settings, which must stay open throughout a measurement. Not thread-safe.
 */
final class MeasuredStore implements AutoCloseable {
    private final OutcomeStore store;
    private String said = "no error was reported";

    /**
     * Creates it; it opens in its first turn.
     *
     * @param directory of the store.
     * @param journal   directory of the journal.
     */
    MeasuredStore(final Path directory, final Path journal) {
        this(directory, journal, builder -> { });
    }

    /**
     * Creates one with a setting of its own.
     *
     * @param directory of the store.
     * @param journal   directory of the journal.
     * @param setting   changes what is built.
     */
    MeasuredStore(final Path directory, final Path journal, final Consumer<OutcomeConfig.Builder> setting) {
        final OutcomeConfig.Builder builder = OutcomeConfig.builder()
            .directory(directory).journal(journal).messages(message -> said = message);
        setting.accept(builder);
        store = new OutcomeStore(builder.conclude());
    }

    /**
     * Opens the store, or has it apply what there is, up to what it takes at a time.
     *
     * @return how many records were applied; 1 for an opening.
     * @throws EverbookException if it isn't open behind that.
     */
    int turn() {
        final int work = store.doWork();
        if (store.sequence() < 0) {
            throw new EverbookException("the outcome store cannot be measured: " + said);
        }
        return work;
    }

    /** The sequence of the last record that it has applied. */
    long sequence() {
        return store.sequence();
    }

    @Override
    public void close() {
        store.close();
    }
}
