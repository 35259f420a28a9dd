package io.everbook.testkit.bench.journal;

import io.everbook.api.EverbookException;
import io.everbook.outcome.OutcomeConfig;
import io.everbook.outcome.OutcomeStore;

import java.nio.file.Path;
import java.util.function.Consumer;

/** An outcome store with default settings, which must stay open throughout a measurement. Not thread-safe. */
final class MeasuredStore implements AutoCloseable {
    private final OutcomeStore store;
    private String lastMessage = "no error was reported";

    /** Creates the store, which opens in its first duty cycle. */
    MeasuredStore(final Path directory, final Path journal) {
        this(directory, journal, builder -> { });
    }

    /**
     * Creates a store with a modified setting.
     *
     * @param setting modifies the store's settings.
     */
    MeasuredStore(final Path directory, final Path journal, final Consumer<OutcomeConfig.Builder> setting) {
        final OutcomeConfig.Builder builder = OutcomeConfig.builder()
            .directory(directory).journal(journal).messages(message -> lastMessage = message);
        setting.accept(builder);
        store = new OutcomeStore(builder.conclude());
    }

    /**
     * Opens the store, or applies one batch of records.
     *
     * @return the number of records applied, or 1 if the store was opened.
     * @throws EverbookException if the store is not open afterwards.
     */
    int turn() {
        final int work = store.doWork();
        if (store.sequence() < 0) {
            throw new EverbookException("the outcome store cannot be measured: " + lastMessage);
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
