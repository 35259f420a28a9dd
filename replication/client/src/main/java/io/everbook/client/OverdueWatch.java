package io.everbook.client;

/**
 * Reports each command that exceeds the outcome timeout, once. Responses arrive in order, so only the oldest unreported
 * command needs to be checked. It is used only by the client's thread.
 */
final class OverdueWatch {
    private final PendingCommands pending;
    private final ClientObserver observer;
    private final long timeoutNs;
    private long next;

    OverdueWatch(final ClientConfig config, final PendingCommands pending) {
        this.pending = pending;
        observer = config.observer();
        timeoutNs = config.timeouts().outcomeTimeoutNs();
    }

    int poll(final long nowNs) {
        int reported = 0;
        for (next = Math.max(next, pending.first()); next < pending.next(); next++) {
            if (pending.holds(next)) {
                final long waitedNs = nowNs - pending.submittedNs(next);
                if (waitedNs < timeoutNs) {
                    return reported;
                }
                observer.onOverdue(next, waitedNs);
                reported++;
            }
        }
        return reported;
    }

    CommandFate fate(final long number) {
        if (number < 1 || number >= pending.next()) {
            return CommandFate.NOT_SUBMITTED;
        }
        if (number < pending.first()) {
            return pending.lost().contains(number) ? CommandFate.LOST : CommandFate.ANSWERED;
        }
        return number < next ? CommandFate.IN_DOUBT : CommandFate.UNANSWERED;
    }
}
