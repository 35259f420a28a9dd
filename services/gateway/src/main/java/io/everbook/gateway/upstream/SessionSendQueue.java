package io.everbook.gateway.upstream;

import io.everbook.api.Command;
import io.everbook.protocol.Reason;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Queues one session's commands and sends them to the sites. Whenever a command is in doubt, the queue logs the session
 * on again. The logon's record follows the records of all decided commands, so the remaining commands can safely be
 * resent under new numbers. It is used only by the gateway's thread.
 */
final class SessionSendQueue {
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long LOGON_TIMEOUT_MAX_NS = TimeUnit.SECONDS.toNanos(8);
    private static final int IN_FLIGHT_MAX = 1_024;
    private static final long FENCED = -1;

    private final Deque<Request> unsent = new ArrayDeque<>(1);
    private final Deque<Request> sent = new ArrayDeque<>(1);
    private final int session;
    private final BiConsumer<Request, String> back;
    private State state = State.UNBOUND;
    private long logonMark;
    private long connection;
    private long nextNumber;
    private long sinceNs;
    private long logonTimeoutNs;
    private boolean isScheduled;

    private enum State {
        UNBOUND, LOGGING_ON, BOUND
    }

    SessionSendQueue(final int session, final BiConsumer<Request, String> back) {
        this.session = session;
        this.back = back;
    }

    boolean isIdle() {
        return unsent.isEmpty() && sent.isEmpty();
    }

    /** Notes whether the link has this queue in its rotation, and returns whether that is a change. */
    boolean schedule(final boolean isInRotation) {
        final boolean isChange = isScheduled != isInRotation;
        isScheduled = isInRotation;
        return isChange;
    }

    void add(final Request request) {
        if (request.callback().isContinuation()) {
            unsent.addFirst(request);
        } else {
            unsent.addLast(request);
        }
    }

    void decided(final Request request, final long nowNs) {
        sent.removeFirstOccurrence(request);
        sinceNs = nowNs;
    }

    /** Called after the exchange view has read the record that decided one of the session's commands. */
    void onDecided(final long from, final long number, final long nowNs) {
        if (from == connection && !sent.isEmpty() && number == nextNumber - sent.size()) {
            final Request request = sent.removeFirst();
            sinceNs = nowNs;
            if (request.ticket() == Request.NO_TICKET) {
                request.callback().onDecided(null);
            }
        }
    }

    void unbind() {
        state = State.UNBOUND;
    }

    /**
     * Adds as many commands as the batch has room for, and returns their number. While the gateway is behind, a session
     * that is logged on keeps sending, so that cancels and renewals of the dead man's switch arrive in time. A logon
     * waits, because the unread records may hold the missing responses or another gateway's logon.
     */
    int send(final Batch batch, final long nowNs, final boolean isCaughtUp) {
        final boolean isLate = nowNs - sinceNs >= (state == State.LOGGING_ON ? logonTimeoutNs : TIMEOUT_NS);
        if (isCaughtUp && (state == State.UNBOUND || isLate && (state == State.LOGGING_ON || !sent.isEmpty()))) {
            return logOn(batch, nowNs);
        }
        int count = 0;
        while (state == State.BOUND && !unsent.isEmpty() && sent.size() < IN_FLIGHT_MAX) {
            if (!unsent.getFirst().isWanted().getAsBoolean()) {
                back.accept(unsent.removeFirst(), "the request was withdrawn");
                continue;
            }
            final Command<?> command = unsent.getFirst().checkedCommand(sent);
            if (command != null && batch.add(command, session, nextNumber)) {
                sinceNs = sent.isEmpty() ? nowNs : sinceNs;
                sent.addLast(unsent.removeFirst());
                nextNumber++;
                count++;
            } else {
                break;
            }
        }
        return count;
    }

    /**
     * Only the newest logon binds the queue. Another gateway may get commands in between two logons, and commands sent
     * after the first would then be decided without knowledge of those. The timeout doubles, so a slow link binds too.
     */
    private int logOn(final Batch batch, final long nowNs) {
        if (Stream.concat(sent.stream(), unsent.stream()).noneMatch(request -> request.isWanted().getAsBoolean())) {
            returnAll("the request was withdrawn");
            return 0;
        }
        final long mark = batch.nextMark();
        if (!batch.addLogon(session, mark)) {
            return 0;
        }
        logonTimeoutNs = state == State.LOGGING_ON ? Math.min(2 * logonTimeoutNs, LOGON_TIMEOUT_MAX_NS) : TIMEOUT_NS;
        state = State.LOGGING_ON;
        logonMark = mark;
        sinceNs = nowNs;
        return 1;
    }

    void onLogon(final long mark, final long from, final long lastCommandNumber) {
        if (state == State.LOGGING_ON && mark == logonMark) {
            state = State.BOUND;
            connection = from;
            nextNumber = lastCommandNumber + 1;
            while (!sent.isEmpty()) {
                unsent.addFirst(sent.removeLast());
            }
        } else if (from != connection) {
            // That logon has fenced the commands in flight, so later records with their numbers are another sender's.
            connection = FENCED;
            state = state == State.BOUND ? State.UNBOUND : state;
        }
    }

    void onLogonRefused(final long mark, final Reason reason) {
        if (state == State.LOGGING_ON && mark == logonMark) {
            returnAll("the gateway's key is not authorised for session " + session + ": " + reason);
        }
    }

    private void returnAll(final String reason) {
        final List<Request> all = Stream.concat(sent.stream(), unsent.stream()).toList();
        sent.clear();
        unsent.clear();
        state = State.UNBOUND;
        all.forEach(request -> back.accept(request, reason));
    }
}
