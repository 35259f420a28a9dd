package io.everbook.gateway.upstream;

import io.everbook.api.Command;
import io.everbook.api.Remark;
import io.everbook.gateway.state.Memo;

import java.util.Collection;
import java.util.function.BooleanSupplier;

/**
 * A command that waits for its decision.
 *
 * @param ticket   in its memo, by which its record is known.
 * @param isWanted asked whenever it is about to be sent. Of one connection's requests, once one isn't, no later one is.
 * @param asker    receives the outcome.
 */
record Request(long ticket, int session, Command<?> command, BooleanSupplier isWanted, RequestCallback asker) {
    /** Returns what to send after the session's requests in flight, or null if this one has to wait for them. */
    Command<?> checkedCommand(final Collection<Request> inFlight) {
        return switch (asker.check(() -> inFlight.stream().map(Request::asker).iterator())) {
            case SEND -> command;
            case WAIT -> null;
            case REFUSE -> new Remark().memo(new Memo().add(Memo.TICKET, ticket).bytes());
        };
    }
}
