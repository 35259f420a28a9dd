package io.everbook.gateway.random;

import io.everbook.engine.VenueView;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.stream.Stream;

/** Compares FIX fields with an order in the engine, by the definitions of FIX 4.4 and the manual. */
final class FixTerms {
    static final int SELF_TRADE_PREVENTION = 25001;

    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    private FixTerms() {
    }

    static char status(final OrderState order) {
        final boolean hasFills = order.executed > order.busted;
        if (order.isLive() || order.end == null && order.executed == 0) {
            return hasFills ? '1' : '0';
        }
        if (order.end == EndReason.DAY_END || order.end == EndReason.GOOD_TILL_DATE) {
            return 'C';
        }
        return hasFills && order.executed - order.busted == orderQty(order) ? '2' : '4';
    }

    private static long orderQty(final OrderState order) {
        final long quantity = order.end == EndReason.AMENDED_BELOW_EXECUTED ? order.executed : order.quantity;
        return quantity - order.bustedWhileLive;
    }

    static int side(final OrderState order) {
        return order.entry.side() == Side.BUY ? 1 : 2;
    }

    static void checkState(final Fields report, final OrderState order) {
        final long filled = order.executed - order.busted;
        final double average = filled == 0 ? 0 : (order.notional - order.bustedNotional) / 100.0 / filled;
        checkEntry(report, order);
        report.expect(37, order.id()).expect(39, status(order)).expectQuantity(38, orderQty(order))
            .expectQuantity(151, order.leaves).expectQuantity(14, filled).expectPrice(44, order.price)
            .require(Math.abs(Double.parseDouble(report.get(6)) - average) < 1e-7, "6 should be " + average);
    }

    private static void checkEntry(final Fields fields, final OrderState order) {
        fields.expect(55, order.symbol()).expect(54, side(order)).expect(40, switch (order.entry.type()) {
            case MARKET -> '1';
            case LIMIT -> '2';
            case STOP -> '3';
            case STOP_LIMIT -> '4';
            case MARKET_IF_TOUCHED, LIMIT_IF_TOUCHED -> 'J';
            default -> 'P';
        });
    }

    /** A bust that overtakes a replace lowers OrderQty, as if it had come right after the replace. */
    static void checkQuantity(final Fields request, final OrderState order, final long bustedMeanwhile) {
        final long shortfall = request.units(38, Fields.QUANTITY_PLACES) - orderQty(order);
        request.require(request.has(152) || shortfall <= bustedMeanwhile && (shortfall >= 0 || order.end != null),
            "the engine should have this quantity");
    }

    /** Checks that a confirmed order or replace is in force. A field that a replace omits keeps its value. */
    static void checkApplied(
        final Fields request, final Fields earlier, final Oracle.Fact fact, final Oracle.Live live) {
        final OrderState order = fact.order();
        checkEntry(request, order);
        if (order.end != null) {
            return;
        }
        final Fields wanted = earlier.with(request.toString());
        if (order.entry.type() != OrderType.PEGGED) {
            wanted.expectPrice(44, order.price);
        } else if (fact.kind() == Oracle.Kind.AMENDED) {
            request.require(order.price == fact.before().price, "a replace should not move a pegged order");
        }
        if (fact.kind() == Oracle.Kind.AMENDED) {
            // The engine keeps no trace of these for some orders, and has no command that changes them.
            Stream.of(110, 211).forEach(tag -> wanted.expect(tag, earlier.get(tag)));
            wanted.expect(18, earlier.get(18)).expectUnits(835, earlier.number(835), 0);
        }
        if (live != null) {
            checkLive(wanted, live);
            final SelfTradePrevention mode = live.details().selfTradePrevention();
            wanted.expectUnits(SELF_TRADE_PREVENTION, mode == SelfTradePrevention.NULL_VAL ? 0 : mode.value() + 1, 0);
            if (live.details().pegPrice() != PegPrice.NULL_VAL) {
                wanted.expectPrice(44, live.details().pegLimit());
            }
        }
    }

    /** Checks the terms in a request or a report against the engine's state. */
    static void checkLive(final Fields fields, final Oracle.Live live) {
        final VenueView.OrderDetails details = live.details();
        fields.expect(1, details.account()).expect(59, live.order().timeInForce().value())
            .expect(126,
                details.expireTimeNs() == 0 ? "" : TIME.format(Instant.EPOCH.plusNanos(details.expireTimeNs())))
            .expectQuantity(111, details.displayQuantity())
            .require(fields.has(111) == (details.displayQuantity() != VenueView.NO_PRICE), "111 should apply")
            .require(fields.get(18).contains("6") == details.isPostOnly()
                && fields.get(18).contains("E") == details.isReduceOnly(), "18 should match " + details);
        if (details.trailing() != 0) {
            fields.expect(211, details.trailing());
        } else {
            fields.expectPrice(99, details.stopPrice());
        }
        if (details.pegPrice() != PegPrice.NULL_VAL) {
            final String peg =
                details.pegPrice() == PegPrice.MID ? "M" : details.pegPrice() == PegPrice.MARKET ? "P" : "R";
            fields.expectPrice(211, details.pegOffset()).expectUnits(835, 0, 0)
                .require(fields.get(18).contains(peg), "18 should have " + peg);
        } else if (details.type() == OrderType.PEGGED) {
            fields.expect(835, 1);
        }
    }
}
