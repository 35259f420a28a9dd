package io.everbook.gateway.fix;

import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Memo;
import quickfix.Message;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Repeats a session's reports after a Logon that resets the sequence numbers, when a ResendRequest can no longer reach
 * them. The Logon's memo names an ExecID, and every gateway adds the reports after it as new messages.
 */
enum ReportReplay {
    ORDER_ENTRY,
    /** Its outbox holds copies, and only those since its first Logon. */
    DROP_COPY;

    /** In the memo of a Logon: the ExecID after which reports are repeated. */
    static final int AFTER = 9020;
    /** Every gateway does the work on its one thread, so a replay goes back at most this many messages. */
    static final int MAX_MESSAGES = 50_000;

    /** Within this time after a replay, only a short one is allowed. */
    private static final long PAUSE_MS = 10_000;
    private static final int SHORT_MESSAGES = 16;
    private static final String POSS_RESEND = new Body().add(Tags.POSS_RESEND, 'Y').toString();

    /** Returns why the Logon's AfterExecID cannot be served, or null if it can or the Logon has none. */
    String refusal(final Message logon, final Outbox outbox, final ExchangeView exchange) {
        final String after = logon.getOptionalString(Tags.AFTER_EXEC_ID).orElse(null);
        if (after == null || !PersistentService.resets(logon)) {
            return null;
        }
        if (!after.matches("\\d{1,18}")) {
            return "AfterExecID (9017) must be an ExecID or 0";
        }
        final int limit = limit(outbox, System.currentTimeMillis());
        if (reportsAfter(Long.parseLong(after), outbox, exchange, limit) != null) {
            return null;
        }
        return limit < MAX_MESSAGES ? "reports were repeated less than 10 s ago; log on again later"
            : "AfterExecID (9017) is older than the stored messages or the last " + MAX_MESSAGES + "; use a drop copy";
    }

    private static int limit(final Outbox outbox, final long timeMs) {
        return timeMs - outbox.replayedMs() < PAUSE_MS ? SHORT_MESSAGES : MAX_MESSAGES;
    }

    /** Returns the ExecID for the memo, or null. A session that has missed a loss gets its reports without asking. */
    String after(final Message logon, final Outbox outbox, final ExchangeView exchange) {
        if (!PersistentService.resets(logon)) {
            return null;
        }
        if (logon.isSetField(Tags.AFTER_EXEC_ID) || outbox.lostBelow() != Long.MAX_VALUE || !outbox.isNumbered()) {
            return logon.getOptionalString(Tags.AFTER_EXEC_ID).orElse(null);
        }
        final long lastVoidId = exchange.losses().get(exchange.losses().size() - 1).lastVoidId();
        return reportsAfter(lastVoidId, outbox, exchange, MAX_MESSAGES) == null ? null : Long.toString(lastVoidId);
    }

    /** Adds the repeated reports. The limit leaves room for messages that arrived since the Logon was checked. */
    void apply(final Memo logon, final long id, final long timeMs, final Outbox outbox, final ExchangeView exchange) {
        final Deque<StoredMessage> reports =
            reportsAfter(logon.number(AFTER), outbox, exchange, 2 * limit(outbox, timeMs));
        outbox.replayedMs(timeMs);
        if (reports == null) {
            outbox.forgetNumbers();
            outbox.hold(0);
            return;
        }
        reports.forEach(stored -> outbox.add(new StoredMessage(outbox.last(), id, timeMs, stored.participant(),
            stored.session(), stored.type(), false, POSS_RESEND + stored.body())));
    }

    /** Returns null unless all of them are stored within the limit. */
    private Deque<StoredMessage> reportsAfter(
        final long after, final Outbox outbox, final ExchangeView exchange, final int limit) {
        final Deque<StoredMessage> reports = new ArrayDeque<>();
        long position = outbox.last();
        for (int left = limit; position >= 0; left--) {
            final StoredMessage stored = outbox.messageAt(position);
            if (stored == null || left < 0) {
                return null;
            }
            if (stored.executionId() <= after) {
                return reports;
            }
            final boolean isReport = this == DROP_COPY ? stored.session() != 0 : stored.isCopied();
            if ((isReport || stored.type() == LossReports.NEWS) && !stored.body().startsWith(POSS_RESEND)) {
                reports.addFirst(stored);
            }
            position = stored.previous();
        }
        return this == ORDER_ENTRY && after + 1 >= exchange.firstExecutionId() ? reports : null;
    }
}
