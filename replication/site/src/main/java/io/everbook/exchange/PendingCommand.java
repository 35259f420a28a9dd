package io.everbook.exchange;

import io.everbook.api.CommandOutcome;
import io.everbook.api.EncodedCommand;

import java.util.function.BiConsumer;

/** A command that waits for its outcome on a site. Once it has been queued, only the {@link SiteAgent} uses it. */
final class PendingCommand {
    final int session;
    final int participant;
    final EncodedCommand command;
    final long deadlineNs;
    /** The command number with which it was last sent. */
    long number;

    private BiConsumer<CommandOutcome, Throwable> result;

    PendingCommand(
        final int session, final int participant, final EncodedCommand command, final long deadlineNs,
        final BiConsumer<CommandOutcome, Throwable> result) {
        this.session = session;
        this.participant = participant;
        this.command = command;
        this.deadlineNs = deadlineNs;
        this.result = result;
    }

    /** Reports an outcome or a failure. Only the first call has an effect. */
    void complete(final CommandOutcome outcome, final Throwable failure) {
        if (result != null) {
            result.accept(outcome, failure);
            result = null;
        }
    }

    boolean isComplete() {
        return result == null;
    }
}
