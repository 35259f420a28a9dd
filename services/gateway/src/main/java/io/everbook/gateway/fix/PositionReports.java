package io.everbook.gateway.fix;

import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.ExtensionReport;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.state.Symbols;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.PerpetualEvent.FundingSettled;
import io.everbook.perpetuals.PerpetualEvent.PositionChanged;
import io.everbook.perpetuals.PositionCause;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;

/** Builds the PositionReports of a drop copy from the events of perpetuals. This class is stateless. */
final class PositionReports {
    static final char TYPE = 'A' << 8 | 'P';

    private static final int UNSOLICITED_INDICATOR = 325;
    private static final int ACCOUNT_TYPE = 581;
    private static final int NO_POSITIONS = 702;
    private static final int POS_TYPE = 703;
    private static final int LONG_QTY = 704;
    private static final int SHORT_QTY = 705;
    private static final int POS_AMT_TYPE = 707;
    private static final int POS_AMT = 708;
    private static final int CLEARING_BUSINESS_DATE = 715;
    private static final int POS_MAINT_RPT_ID = 721;
    private static final int POS_REQ_RESULT = 728;
    private static final int SETTL_PRICE = 730;
    private static final int SETTL_PRICE_TYPE = 731;
    private static final int PRIOR_SETTL_PRICE = 734;
    private static final int NO_POS_AMT = 753;
    private static final int POSITION_ACCOUNT = 38;
    private static final int CUSTOMER_ACCOUNT = 1;
    private static final int THEORETICAL = 2;

    private record Content(long size, long mark, long priorPrice, String amountType, long amount, String text) {
    }

    private PositionReports() {
    }

    /** Returns null unless the event is a change of a position's size or a funding payment. */
    static Body of(final ExtensionReport report, final Symbols symbols, final long timeMs) {
        final Content content = content(report.event());
        if (content == null) {
            return null;
        }
        final Symbol symbol = symbols.of(report.event().instrument());
        final String day = LocalDate.ofEpochDay(timeMs / Candles.DAY).format(DateTimeFormatter.BASIC_ISO_DATE);
        final Body head = new Body().add(POS_MAINT_RPT_ID, report.id()).add(UNSOLICITED_INDICATOR, 'Y')
            .add(POS_REQ_RESULT, 0).add(CLEARING_BUSINESS_DATE, day);
        return Parties.withParty(head.toString(), report.account(), POSITION_ACCOUNT)
            .add(Tags.ACCOUNT, report.account()).add(ACCOUNT_TYPE, CUSTOMER_ACCOUNT)
            .add(Tags.SYMBOL, symbol.name()).add(Tags.CURRENCY, symbol.quote())
            .add(SETTL_PRICE, symbol.price(), content.mark()).add(SETTL_PRICE_TYPE, THEORETICAL)
            .add(PRIOR_SETTL_PRICE, symbol.price(), content.priorPrice())
            .add(NO_POSITIONS, 1).add(POS_TYPE, "TOT").add(LONG_QTY, symbol.quantity(), Math.max(0, content.size()))
            .add(SHORT_QTY, symbol.quantity(), Math.max(0, -content.size()))
            .add(NO_POS_AMT, 1).add(POS_AMT_TYPE, content.amountType())
            .add(POS_AMT, symbol.quoteUnits(), content.amount()).add(Tags.TEXT, content.text());
    }

    private static Content content(final PerpetualEvent event) {
        if (event instanceof PositionChanged change && change.cause() != PositionCause.MARGIN) {
            return new Content(
                change.size(), change.mark(), change.entryPrice(), "TVAR", change.realised(), change.cause().name());
        }
        return event instanceof FundingSettled funding
            ? new Content(funding.size(), funding.mark(), funding.mark(), "CASH", funding.amount(), "FUNDING") : null;
    }
}
