package io.everbook.jmh.pipeline;

import io.everbook.api.Command;
import io.everbook.api.TradingSession;
import io.everbook.embedded.CommandBatch;

import java.nio.file.Path;

/**
 * Calls the embedded exchange with a {@link CommandBatch}, which it submits when it is full or no command is waiting.
 */
final class BatchPipeline extends EverbookPipeline {
    static final int CAPACITY = 64;

    private final CommandBatch batch = exchange.newBatch(CAPACITY);
    private TradingSession lastSender;

    BatchPipeline(final Path directory, final boolean syncs, final boolean venue, final Responses responses) {
        super(directory, syncs, venue, 0, responses);
    }

    @Override
    void submit(final TradingSession trader, final Command<?> command) {
        batch.add(trader, command);
        lastSender = trader;
        if (batch.isFull()) {
            submitBatch();
        }
    }

    @Override
    public void idle() {
        if (batch.size() > 0) {
            submitBatch();
        }
        super.idle();
    }

    private void submitBatch() {
        final int commands = batch.size();
        onSubmitted(commands, batch.submit() > 0, lastSender);
    }
}
