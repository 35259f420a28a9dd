package io.everbook.api.wallet;

import io.everbook.api.Command;
import io.everbook.api.EverbookException;
import io.everbook.api.TradingSession;
import io.everbook.protocol.Reason;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;

/** Queues the driver's commands until the session takes them, and passes each result to the command's handler. */
final class Outbox {
    private final Queue<Request> queued = new ArrayDeque<>();
    private final Map<Long, Consumer<Reason>> inFlight = new HashMap<>();

    private record Request(Command<?> command, Consumer<Reason> onResult) {
    }

    void add(final Command<?> command, final Consumer<Reason> onResult) {
        queued.add(new Request(command, onResult));
    }

    int send(final TradingSession session) {
        int sent = 0;
        while (!queued.isEmpty()) {
            final long number = session.submit(queued.peek().command());
            if (number == TradingSession.CLOSED) {
                throw new EverbookException("session " + session.session()
                    + " is closed: check whether another instance has logged on, or the client has diverged");
            }
            if (number < 0) {
                break;
            }
            inFlight.put(number, queued.remove().onResult());
            sent++;
        }
        return sent;
    }

    /** Ignores the results of an earlier process, and of commands that were sent before {@link #clear}. */
    void onDecided(final long number, final Reason reason) {
        final Consumer<Reason> onResult = inFlight.remove(number);
        if (onResult != null) {
            onResult.accept(reason);
        }
    }

    boolean isIdle() {
        return queued.isEmpty() && inFlight.isEmpty();
    }

    void clear() {
        queued.clear();
        inFlight.clear();
    }
}
