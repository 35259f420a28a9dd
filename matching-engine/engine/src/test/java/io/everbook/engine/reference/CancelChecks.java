package io.everbook.engine.reference;

import io.everbook.engine.MatchingEngine;
import io.everbook.engine.VenueView.LiveOrder;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What must hold for cancels that arrive while work is pending (WRK-2): none is rejected as BUSY, a pending one gets
 * exactly one result, and the orders that they name are gone when the work is done.
 */
final class CancelChecks {
    private static final int FIRST_QUOTE = 64;
    private static final int QUOTE_LENGTH = 40;

    private final Set<Long> awaitingResult = new HashSet<>();
    private final Set<Long> mustEnd = new HashSet<>();
    private final Set<Long> quotes = new HashSet<>();
    private final MatchingEngine engine;
    private final Tally tally;

    CancelChecks(final MatchingEngine engine, final Tally tally) {
        this.engine = engine;
        this.tally = tally;
    }

    /** The command is null in a record without a client's command. */
    void record(final CommandBytes command, final List<Event> events) {
        for (final Event event : events) {
            switch (event.name()) {
                case "CommandRejected" -> tally.require("WRK-2 no cancel is BUSY",
                    !event.text("reason").equals("BUSY") || !isCancel(command), event::toString);
                case "CommandAccepted" -> accepted(command);
                case "MassCancelled" -> massCancelled(command, event);
                case "MassQuoteAccepted" -> quoted(command, event.integer("entered"));
                case "OrderAccepted" -> entered(command, event);
                case "OrderCancelled", "CancelFailed" -> ended(event);
                default -> {
                }
            }
        }
    }

    void checkAtRest() {
        tally.require("WRK-2 result of a cancel", awaitingResult.isEmpty(), awaitingResult::toString);
        engine.venue().forEachOrder(
            order -> tally.require("WRK-2 cancelled order", !mustEnd.contains(order.orderId()), order::toString));
        mustEnd.clear();
    }

    private static boolean isCancel(final CommandBytes c) {
        if (c.template() != CommandBytes.MASS_QUOTE) {
            return c.template() == CommandBytes.CANCEL_ORDER || c.template() == CommandBytes.MASS_CANCEL;
        }
        for (int at = FIRST_QUOTE; at < c.length() && c.i32(at + 32) != 0; at += QUOTE_LENGTH) {
            if (!isEmptyQuote(c, at)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isEmptyQuote(final CommandBytes c, final int at) {
        return c.i64(at + 8) == 0 && c.i64(at + 24) == 0;
    }

    private void accepted(final CommandBytes c) {
        if (c != null && c.template() == CommandBytes.CANCEL_ORDER) {
            final Set<Long> named = live(order -> c.i64(48) != 0 ? order.orderId() == c.i64(48)
                : order.session() == c.session()
                    && c.clientId(56).equals(new ClientId(order.clientIdHigh(), order.clientIdLow())));
            tally.require("WRK-2 pending cancel", named.size() == 1, c::toString);
            awaitingResult.addAll(named);
        }
    }

    /** A live order does not show its account, so only the first comparison covers a mass cancel of one account. */
    private void massCancelled(final CommandBytes c, final Event response) {
        final int session = c.i32(48) == 0 ? c.session() : c.i32(48);
        final Set<Long> left = live(order -> order.session() == session
            && (c.instrument() == 0 || order.instrument() == c.instrument())
            && (c.u8(52) == CommandBytes.NULL_ENUM || order.side().value() == c.u8(52)));
        if (response.integer("remaining") > 0) {
            tally.require("WRK-2 pending mass cancel", !left.isEmpty(), response::toString);
        }
        if (c.length() <= 56 || c.i32(56) == 0) {
            mustEnd.addAll(left);
        }
    }

    private void quoted(final CommandBytes c, final int entered) {
        for (int at = FIRST_QUOTE; at < FIRST_QUOTE + entered * QUOTE_LENGTH; at += QUOTE_LENGTH) {
            final int instrument = c.i32(at + 32);
            if (isEmptyQuote(c, at)) {
                mustEnd.addAll(live(order -> quotes.contains(order.orderId()) && order.session() == c.session()
                    && order.instrument() == instrument));
            }
        }
    }

    private void entered(final CommandBytes c, final Event order) {
        if (c != null && c.template() == CommandBytes.MASS_QUOTE) {
            quotes.add(order.number("orderId"));
        }
    }

    private void ended(final Event event) {
        if (event.number("commandNumber") != 0) {
            tally.require("WRK-2 result of a cancel", !event.is("OrderCancelled")
                || !event.text("reason").equals("REQUESTED") || !awaitingResult.contains(event.number("orderId")),
                event::toString);
        } else if (event.is("CancelFailed") || event.text("reason").equals("REQUESTED")) {
            tally.count("pending", event.name());
            tally.require("WRK-2 result of a cancel", awaitingResult.remove(event.number("orderId")), event::toString);
        }
    }

    private Set<Long> live(final Predicate<LiveOrder> filter) {
        final Set<Long> ids = new HashSet<>();
        engine.venue().forEachOrder(order -> {
            if (filter.test(order)) {
                ids.add(order.orderId());
            }
        });
        return ids;
    }
}
