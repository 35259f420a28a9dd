package io.everbook.gateway.fix;

import io.everbook.api.Command;
import io.everbook.api.ProtectMarketMaker;
import io.everbook.api.Remark;
import io.everbook.api.internal.Feature;
import io.everbook.engine.ProtectionStatus;
import io.everbook.gateway.fix.ExecutionReportEncoder.Report;
import io.everbook.gateway.state.CommandResult;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Symbol;

import java.util.Objects;

import static io.everbook.gateway.fix.OrderTags.QUOTE_ID;
import static io.everbook.gateway.fix.OrderTags.QUOTE_STATUS;
import static io.everbook.gateway.fix.OrderTags.SECURITY_ID;
import static io.everbook.gateway.fix.RequestRefusal.OTHER;
import static io.everbook.gateway.fix.RequestRefusal.require;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

/**
 * Reads the QuoteStatusRequest with which a client queries, sets or resets its market-maker protection, and builds the
 * QuoteStatusReports. FIX 4.4 has no messages for this, so the request has user-defined fields. It is stateless.
 */
final class ProtectionMessages {
    static final char REQUEST = 'a';
    static final int QUOTE_STATUS_REQ_ID = 649;

    private static final char REPORT = 'A' << 8 | 'I';
    private static final int LIMIT = 9100;
    private static final int WINDOW = 9101;
    private static final int RESET = 9102;
    private static final int ACCEPTED = 0;
    private static final int REJECTED = 5;
    private static final int REMOVED_FROM_MARKET = 6;

    private ProtectionMessages() {
    }

    /** Before that logic version, gateways that do not count these reports may serve the same session. */
    static boolean areAvailable(final ExchangeView exchange) {
        return Feature.MAKER_PROTECTIONS.isIn(exchange.engine().logicVersion());
    }

    /** A query has its instrument in the memo, because a Remark that names a frozen instrument would be rejected. */
    static Command<?> command(final RequestFields fields, final Memo memo) {
        final ProtectMarketMaker command = new ProtectMarketMaker().instrument(fields.symbol().id());
        final boolean hasTerms = fields.has(LIMIT) || fields.has(WINDOW);
        require(!fields.has(Tags.ACCOUNT) || !hasTerms && !fields.has(RESET), RequestRefusal.UNSUPPORTED,
            "tag 1 is not supported, because a protection covers all accounts of the session");
        if (fields.has(RESET)) {
            require("Y".equals(fields.text(RESET)) && !hasTerms, OTHER,
                "ProtectionReset (9102) must be Y, without tags 9100 and 9101");
            return command.quantityLimit(ProtectionStatus.RESET);
        }
        if (!hasTerms) {
            memo.add(SECURITY_ID, fields.symbol().id());
            return new Remark();
        }
        final long limit = fields.quantity(LIMIT);
        require(limit >= 0, OTHER, "ProtectionLimit (9100) must not be negative");
        if (limit == 0) {
            return command;
        }
        require(fields.text(WINDOW).matches("[1-9]\\d{0,7}"), OTHER,
            "ProtectionWindow (9101) must be from 1 to 99999999 milliseconds");
        return command.quantityLimit(limit).windowNs(MILLISECONDS.toNanos(Long.parseLong(fields.text(WINDOW))));
    }

    /** Returns null unless the record ends a QuoteStatusRequest. The refusal is null if that has succeeded. */
    static Report response(final ExchangeView exchange, final CommandResult result, final RequestRefusal refusal) {
        final Memo memo = result.memo();
        if (!areAvailable(exchange) || !String.valueOf(REQUEST).equals(memo.get(Memo.MSG_TYPE))) {
            return null;
        }
        final Body body = Parties.routed(memo.get(Memo.ROUTING))
            .add(QUOTE_STATUS_REQ_ID, memo.get(QUOTE_STATUS_REQ_ID)).add(QUOTE_ID, result.id());
        final Symbol symbol =
            exchange.symbols().of(result.instrument() == 0 ? (int) memo.number(SECURITY_ID) : result.instrument());
        if (refusal != null) {
            return new Report(REPORT, false,
                body.add(Tags.SYMBOL, Objects.requireNonNullElse(memo.get(Memo.SYMBOL), symbol.name()))
                    .add(QUOTE_STATUS, REJECTED).add(Tags.TEXT, refusal.getMessage()));
        }
        final ProtectionStatus status = exchange.view().protection(result.session(), symbol.id());
        return new Report(REPORT, false, body.add(Tags.SYMBOL, symbol.name())
            .add(QUOTE_STATUS, status.isTriggered() ? REMOVED_FROM_MARKET : ACCEPTED)
            .add(Tags.TEXT, status.quantityLimit() == 0 ? status.state() : text(status, symbol.quantity())));
    }

    /** User-defined fields would make the report invalid under the standard dictionary. */
    private static String text(final ProtectionStatus status, final Decimals quantity) {
        return status.state() + " limit=" + quantity.of(status.quantityLimit()).toPlainString()
            + " windowMs=" + NANOSECONDS.toMillis(status.windowNs())
            + " executed=" + quantity.of(status.executed()).toPlainString()
            + (status.coversOrders() ? "" : " quotesOnly");
    }

    static Report triggered(final Decision.Trip trip) {
        return new Report(REPORT, false, new Body().add(QUOTE_ID, trip.id()).add(Tags.SYMBOL, trip.symbol().name())
            .add(QUOTE_STATUS, REMOVED_FROM_MARKET).add(Tags.TEXT, "TRIGGERED"));
    }
}
