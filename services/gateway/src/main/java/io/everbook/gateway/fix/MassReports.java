package io.everbook.gateway.fix;

import io.everbook.gateway.state.CommandResult;
import io.everbook.gateway.state.Memo;

import static io.everbook.gateway.fix.OrderTags.LAST_RPT_REQUESTED;
import static io.everbook.gateway.fix.OrderTags.MASS_STATUS_REQ_ID;
import static io.everbook.gateway.fix.OrderTags.QUOTE_CANCEL_TYPE;
import static io.everbook.gateway.fix.OrderTags.QUOTE_ID;
import static io.everbook.gateway.fix.OrderTags.QUOTE_REJECT_REASON;
import static io.everbook.gateway.fix.OrderTags.QUOTE_RESPONSE_LEVEL;
import static io.everbook.gateway.fix.OrderTags.QUOTE_STATUS;
import static io.everbook.gateway.fix.OrderTags.TOT_NUM_REPORTS;
import static io.everbook.gateway.fix.RequestRefusal.LIMIT_EXCEEDED;
import static io.everbook.gateway.fix.RequestRefusal.OTHER;
import static io.everbook.gateway.fix.RequestRefusal.UNKNOWN_SYMBOL;
import static io.everbook.gateway.fix.RequestRefusal.UNSUPPORTED;

/** Builds the responses to requests that concern many orders. A refusal is null if the request succeeded. */
final class MassReports {
    private static final int CANCELED_ALL = 4;
    private static final int REJECTED = 5;
    private static final int REMOVED_FROM_MARKET = 6;

    private MassReports() {
    }

    /** Returns null unless the record ends an OrderMassCancelRequest. */
    static ExecutionReportEncoder.Report massCancel(
        final CommandResult result, final long cancelled, final RequestRefusal refusal, final long timeNs) {
        final Memo memo = result.memo();
        final long type = memo.number(Tags.MASS_CANCEL_REQUEST_TYPE);
        if (type < 1 || type > 7) {
            return null;
        }
        final Body body = Parties.routed(memo.get(Memo.ROUTING)).add(Tags.CL_ORD_ID, memo.get(Memo.CL_ORD_ID))
            .add(Tags.ORDER_ID, result.id()).add(Tags.MASS_CANCEL_REQUEST_TYPE, type)
            .add(Tags.MASS_CANCEL_RESPONSE, refusal == null && result.remaining() == 0 ? type : 0)
            .add(Tags.SYMBOL, type == 1 ? memo.get(Memo.SYMBOL) : null).timeNs(Tags.TRANSACT_TIME, timeNs);
        if (refusal == null) {
            // Orders remain only in records of earlier releases, which sent a single command.
            body.add(Tags.TOTAL_AFFECTED_ORDERS, Math.min(cancelled, Integer.MAX_VALUE))
                .add(Tags.TEXT, result.remaining() > 0 ? result.remainingText() : null);
        } else {
            // FIX 4.4 defines tag 532 as one character, so validating engines refuse 99 (other).
            final String code = refusal.code() == UNKNOWN_SYMBOL ? "1" : refusal.code() == UNSUPPORTED ? "0" : null;
            body.add(Tags.MASS_CANCEL_REJECT_REASON, code).add(Tags.TEXT, refusal.getMessage());
        }
        return new ExecutionReportEncoder.Report('r', false, body);
    }

    /** Returns null unless the record ends a MassQuote or QuoteCancel that failed or wants an acknowledgement. */
    static ExecutionReportEncoder.Report quoteAcknowledgement(
        final CommandResult result, final RequestRefusal refusal) {
        final Memo memo = result.memo();
        final boolean isWanted = memo.get(QUOTE_RESPONSE_LEVEL) == null
            || memo.number(QUOTE_RESPONSE_LEVEL) == 2 || refusal != null || result.remaining() > 0;
        if (memo.get(Memo.QUOTE_ID) == null || !isWanted) {
            return null;
        }
        final Body body = Parties.routed(memo.get(Memo.ROUTING)).add(QUOTE_ID, memo.get(Memo.QUOTE_ID));
        if (refusal != null) {
            body.add(QUOTE_STATUS, REJECTED)
                .add(QUOTE_REJECT_REASON, refusal.code() <= LIMIT_EXCEEDED ? refusal.code() : OTHER)
                .add(Tags.TEXT, refusal.getMessage());
        } else if (result.remaining() > 0) {
            body.add(QUOTE_STATUS, REMOVED_FROM_MARKET).add(Tags.TEXT,
                "MARKET_MAKER_PROTECTION: the last " + result.remaining() + " of the entries were not processed");
        } else {
            // QuoteStatus has the same numbers as QuoteCancelType, and 0 for an accepted quote.
            body.add(QUOTE_STATUS, Math.min(memo.number(QUOTE_CANCEL_TYPE), CANCELED_ALL));
        }
        return new ExecutionReportEncoder.Report('b', false, body);
    }

    /** Completes a status report, if it responds to an OrderMassStatusRequest. */
    static Body addStatusFields(final Body body, final Memo memo) {
        return memo.get(MASS_STATUS_REQ_ID) == null ? body
            : body.add(MASS_STATUS_REQ_ID, memo.get(MASS_STATUS_REQ_ID))
                .add(TOT_NUM_REPORTS, Math.min(memo.number(TOT_NUM_REPORTS), Integer.MAX_VALUE))
                .add(LAST_RPT_REQUESTED, memo.number(LAST_RPT_REQUESTED) == 0 ? 'N' : 'Y');
    }
}
