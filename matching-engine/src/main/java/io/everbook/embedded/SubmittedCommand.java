package io.everbook.embedded;

import io.everbook.api.CommandOutcome;
import io.everbook.api.EncodedCommand;
import io.everbook.api.NotTakenException;
import io.everbook.api.TradingSession;
import io.everbook.engine.Lookahead;

import java.util.concurrent.CompletableFuture;

/** A command from a {@link Submitter}, with the future of its outcome. */
final class SubmittedCommand implements Request {
    private final CompletableFuture<CommandOutcome> answer;
    private final Submitter submitter;
    private final EncodedCommand command;
    private CommandOutcome outcome;

    SubmittedCommand(final Submitter submitter, final EncodedCommand command) {
        this.submitter = submitter;
        this.command = command;
        answer = submitter.newFuture();
    }

    EncodedCommand command() {
        return command;
    }

    CompletableFuture<CommandOutcome> future() {
        return answer;
    }

    void outcome(final CommandOutcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public void addTo(final Lookahead lookahead) {
        lookahead.add(command.bytes(), 0, command.bytes().capacity());
    }

    @Override
    public void run() {
        submitter.decide(this);
    }

    @Override
    public void answer() {
        answer.complete(outcome);
    }

    @Override
    public void refuse(final RuntimeException reason) {
        answer.completeExceptionally(reason);
    }

    void notTaken(final long code) {
        refuse(new NotTakenException(code, "the command was not accepted: " + (code == TradingSession.NO_SPACE
            ? "the remaining disk space is reserved for cancels" : "session " + submitter.session()
            + " is logged off")));
    }
}
