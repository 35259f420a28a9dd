package io.everbook.engine.reference;

import java.util.List;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * An event as one short line, for the hand-written cases: to whom, what, and what it says. An order id is printed as
 * its slot and generation, {@code #3.1}.
 */
final class EventLine {
    private EventLine() {
    }

    static String of(final Event e) {
        final String to = e.number("session") + " ";
        return to + switch (e.name()) {
            case "OrderAccepted" -> "accepted " + order(e) + ", " + e.text("orderType") + " " + e.text("timeInForce")
                + ((e.number("execInst") & ReferenceOrder.POST_ONLY) != 0 ? " post-only" : "");
            case "OrderExecuted" -> "executed " + order(e) + ", leaves " + e.number("leavesQuantity") + ", done "
                + e.number("executedQuantity") + ", " + e.text("liquidity") + ", trade " + e.number("tradeId");
            case "OrderCancelled" -> "cancelled " + order(e) + ", done " + e.number("executedQuantity") + ", "
                + e.text("reason") + ", by command " + e.number("commandNumber");
            case "OrderExpired" -> "expired " + order(e) + ", done " + e.number("executedQuantity") + ", "
                + e.text("reason");
            case "OrderAmended" -> "amended " + order(e) + ", leaves " + e.number("leavesQuantity") + ", priority "
                + (e.flag("priorityKept") ? "kept" : "lost");
            case "MassCancelled" -> "mass cancelled " + e.number("cancelled") + ", remaining " + e.number("remaining");
            case "CommandRejected" -> "rejected " + e.number("commandNumber") + " " + e.text("reason");
            case "CommandRefused" -> "refused " + e.number("commandNumber") + " " + e.text("reason") + ", expected "
                + e.number("expectedCommandNumber");
            case "AlreadyDecided" -> "already decided " + e.number("commandNumber") + " at "
                + e.number("decidedSequence") + " " + id(e.number("orderId")) + " " + e.text("result");
            case "LogonAccepted", "TestResponse" -> e.name() + " epoch " + e.number("epoch") + ", commands "
                + e.number("lastCommandNumber") + ", events " + e.number("lastEventNumber") + ", newest at "
                + e.number("lastEventSequence");
            case "OrderInstructions" -> "with" + instructions(e);
            case "OrderTriggered" -> "triggered " + id(e.number("orderId")) + " by " + price(e, "price", "a fill");
            case "OrderDisplayed" -> "shows " + order(e) + (e.number("displayId") < 0 ? " again" : "");
            case "MatchPrevented" -> "prevented " + order(e) + ", leaves " + e.number("leavesQuantity") + ", "
                + e.text("liquidity") + ", " + e.text("mode") + ", match " + e.number("preventedMatchId");
            case "OrderRepeated" -> "repeats " + id(e.number("orderId")) + " of " + e.number("instrument")
                + ", leaves " + e.number("leavesQuantity") + ", done " + e.number("executedQuantity")
                + (", " + e.text("endReason")).replace(", NULL_VAL", "");
            case "CancelFailed" -> "not cancelled: " + e.text("reason");
            default -> ofInstrument(e);
        };
    }

    private static String ofInstrument(final Event e) {
        return switch (e.name()) {
            case "InstrumentStateChanged" -> e.text("state") + " by " + e.text("reason");
            case "InstrumentRemoved" -> "removed, remaining " + e.number("remaining");
            case "InstrumentStateScheduled" -> "scheduled " + e.text("state") + " at " + e.number("atNs");
            case "Uncrossed", "IndicativePrice" -> e.name() + " " + e.number("quantity") + " at "
                + price(e, "price", "no price") + ", imbalance " + e.number("imbalance");
            case "DeadMansSwitchSet" -> "dead man's switch at " + e.number("dueNs");
            case "AccountChanged" -> "account " + e.number("account") + (e.flag("enabled") ? " on" : " off")
                + ", cancelled " + e.number("cancelled") + ", remaining " + e.number("remaining");
            case "MassQuoteAccepted" -> "quoted " + e.number("entered") + ", left out " + e.number("unprocessed");
            case "MarketMakerProtectionTriggered" -> "protection triggered by " + e.number("quantity");
            default -> ofMoney(e);
        };
    }

    private static String ofMoney(final Event e) {
        return switch (e.name()) {
            case "BalanceAdjusted" -> "balance " + e.number("balance") + ", reserved " + e.number("reserved");
            case "SettlementFailed" -> "trade " + e.number("tradeId") + " unsettled: " + e.text("reason");
            case "FillSettled" -> "pays " + e.number("fee") + " of " + e.number("asset") + " for trade "
                + e.number("tradeId");
            case "TradeBusted" -> "trade " + e.number("tradeId") + " of " + e.number("quantity") + " at "
                + e.number("price") + (e.number("correctedPrice") == NULL ? " is no more"
                : " now at " + e.number("correctedPrice"));
            default -> e.name();
        };
    }

    private static String instructions(final Event e) {
        final StringBuilder text = new StringBuilder();
        for (final String field : List.of("stopPrice", "displayQuantity", "quoteAmount", "protection")) {
            text.append(e.number(field) == NULL ? "" : " " + field + " " + e.number(field));
        }
        for (final String field : List.of("minQuantity", "expireTimeNs", "trailing")) {
            text.append(e.number(field) == 0 ? "" : " " + field + " " + e.number(field));
        }
        for (final String field : List.of("contingency", "selfTradePrevention")) {
            text.append("NULL_VAL".equals(e.text(field)) ? "" : " " + e.text(field));
        }
        return text + (e.number("linkedOrderId") == 0 ? "" : " " + id(e.number("linkedOrderId")));
    }

    private static String price(final Event e, final String field, final String none) {
        return e.number(field) == NULL ? none : Long.toString(e.number(field));
    }

    private static String order(final Event e) {
        final long price = e.number("price");
        return id(e.number("orderId")) + " " + e.text("side") + " " + e.number("quantity") + " at "
            + (price == NULL ? "market" : price);
    }

    private static String id(final long orderId) {
        return orderId == 0 ? "none" : "#" + ((orderId >> 24) & 0xFFFFFF) + "." + (orderId & 0xFFFFFF);
    }
}
