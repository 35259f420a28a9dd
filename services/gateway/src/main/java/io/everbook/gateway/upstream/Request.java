package io.everbook.gateway.upstream;

import io.everbook.api.Command;
import io.everbook.api.Remark;
import io.everbook.gateway.state.Memo;

import java.util.Deque;
import java.util.function.BooleanSupplier;

/**
 * A command that has been submitted and not decided yet.
 *
 * @param ticket the value in the command's memo that identifies its record, or {@link #NO_TICKET}.
 * @param isWanted checked before each attempt to send. Once it is false for one request, it must be false for all later
 *     requests of the same connection.
 * @param callback receives the outcome.
 */
public record Request(
    long ticket, int session, Command<?> command, BooleanSupplier isWanted, RequestCallback callback) {
    /** The ticket of a command without a memo, whose record the link recognises by its number. */
    public static final long NO_TICKET = 0;

    /** Returns what to send after the session's requests in flight, or null if this one has to wait for them. */
    Command<?> checkedCommand(final Deque<Request> inFlight) {
        if (!inFlight.isEmpty() && inFlight.getLast().callback().mayContinue()) {
            return null;
        }
        if (ticket == NO_TICKET) {
            return command;
        }
        return switch (callback.check(() -> inFlight.stream().map(Request::callback).iterator())) {
            case SEND -> command;
            case WAIT -> null;
            case REFUSE -> new Remark().memo(new Memo().add(Memo.TICKET, ticket).bytes());
        };
    }
}
