package io.everbook.history.write;

import io.everbook.gateway.json.OrderDescriptions;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.Fill;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.OrderTerms;
import io.everbook.gateway.state.Symbol;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;
import io.everbook.protocol.Side;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;

/** The values of {@link Table#ORDER_STATE}. */
record OrderColumns(
    String name, Pricing pricing, BigDecimal quantity, BigDecimal executed, BigDecimal notional, String status,
    String endReason, boolean isWorking) {

    /** The terms that only an amend changes. */
    record Pricing(String type, String timeInForce, BigDecimal price, BigDecimal stopPrice, BigDecimal display) {
    }

    static OrderColumns of(final Order order, final String status) {
        final OrderTerms terms = order.terms();
        final Decimals price = order.symbol().price();
        final Decimals quantity = order.symbol().quantity();
        return new OrderColumns(terms.name(),
            new Pricing(OrderDescriptions.type(order), text(terms.timeInForce()), amount(price, terms.price()),
                amount(price, terms.stopPrice()), amount(quantity, terms.displayQuantity())),
            quantity.of(terms.quantity()), quantity.of(order.executed()), order.notional(), status,
            text(order.ended()), order.isWorking());
    }

    static OrderColumns read(final ResultSet row) throws SQLException {
        return new OrderColumns(row.getString("client_order_id"),
            new Pricing(row.getString("type"), row.getString("time_in_force"), Sql.amount(row, "price"),
                Sql.amount(row, "stop_price"), Sql.amount(row, "display_quantity")),
            Sql.amount(row, "quantity"), Sql.amount(row, "executed_quantity"),
            Sql.amount(row, "executed_quote_quantity"), row.getString("status"), row.getString("end_reason"),
            row.getBoolean("is_working"));
    }

    static BigDecimal amount(final Decimals decimals, final long units) {
        return units == OrderTerms.NONE ? null : decimals.of(units);
    }

    static String text(final Enum<?> value) {
        return value == null || "NULL_VAL".equals(value.name()) ? null : value.name();
    }

    OrderColumns corrected(final BigDecimal change) {
        return new OrderColumns(name, pricing, quantity, executed, notional.add(change), status, endReason, isWorking);
    }

    OrderColumns with(final String newStatus, final boolean isNowWorking) {
        return new OrderColumns(name, pricing, quantity, executed, notional, newStatus, endReason, isNowWorking);
    }

    /**
     * Completes an order that was pieced together from a snapshot or an event with what the database knows of it.
     *
     * @param fill the fill since the stored state, or null.
     */
    OrderColumns after(final OrderColumns stored, final Order order, final Fill fill, final boolean hasNewTerms) {
        if (order.terms().side() == Side.NULL_VAL) {
            // Only the event of its trigger is known.
            return stored.with("PENDING_NEW".equals(stored.status) ? "NEW" : stored.status, isWorking);
        }
        final Symbol symbol = order.symbol();
        final BigDecimal filled = fill == null ? BigDecimal.ZERO : symbol.quantity().of(fill.quantity());
        final BigDecimal value = fill == null ? BigDecimal.ZERO : symbol.notional(fill.price(), fill.quantity());
        // Above zero if the event does not state the executed quantity, and below zero if fills are in a gap.
        final BigDecimal omitted = stored.executed.add(filled).subtract(executed);
        final BigDecimal added = omitted.max(BigDecimal.ZERO);
        return new OrderColumns(order.terms().hasName(stored.name) ? stored.name : name,
            hasNewTerms ? pricingAfter(stored, order) : stored.pricing, quantity.add(added), executed.add(added),
            omitted.signum() < 0 ? notional : stored.notional.add(value),
            added.signum() > 0 && order.isLive() ? stored.status : status, endReason, isWorking);
    }

    /** The engine forgets the type of a stop when it triggers, and never knows that a trailing stop takes profit. */
    private Pricing pricingAfter(final OrderColumns stored, final Order order) {
        final String before = stored.pricing.type;
        final boolean takesProfit = before.startsWith("TAKE_PROFIT");
        final boolean hasTriggered = stored.isWorking && (takesProfit || before.startsWith("STOP_LOSS"));
        final String type = takesProfit && order.terms().instructions().trailingDelta() != 0
            ? pricing.type.replace("STOP_LOSS", "TAKE_PROFIT") : pricing.type;
        return new Pricing(
            hasTriggered ? before : type, pricing.timeInForce, pricing.price, pricing.stopPrice, pricing.display);
    }

    Object[] values() {
        return new Object[] {name, pricing.type, pricing.timeInForce, pricing.price, pricing.stopPrice, pricing.display,
            quantity, executed, notional, status, endReason, isWorking};
    }
}
