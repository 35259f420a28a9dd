package io.everbook.cli.daily;

import io.everbook.api.ClientOrderId;
import io.everbook.api.EverbookException;
import io.everbook.client.query.Row;
import io.everbook.protocol.OrderAnswerDecoder;
import io.everbook.protocol.QueryResult;

import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Presents orders: open ones from the engine, and ended ones from an outcomes reader. */
final class OrderTables {
    private OrderTables() {
    }

    static ResultTable open(final Lookup lookup, final List<Row> orders) {
        final ResultTable table = new ResultTable(">orderId", "clientOrderId", "status", ">session", "account",
            "instrument", "side", "type", "timeInForce", ">price", ">stopPrice", ">quantity", ">open");
        for (final Row order : orders) {
            final Row instrument = lookup.find("instrument", Lookup.id(order.text("instrument")));
            table.row(order.text("id"), order.text("clientId"), "OPEN", order.integer("session"),
                order.integer("account") == 0 ? null : Lookup.label(lookup.find("account", order.text("account"))),
                Lookup.label(instrument), order.text("side"), order.text("type"), order.text("timeInForce"),
                DecimalText.price(instrument, order.number("price")),
                DecimalText.price(instrument, order.number("stopPrice")),
                DecimalText.quantity(instrument, order.number("quantity")),
                DecimalText.quantity(instrument, order.number("open")));
        }
        return table;
    }

    /** With a session, the id is a client order id. */
    static ResultTable find(final Lookup lookup, final String id, final Integer session) {
        final UUID clientId = ClientOrderId.parse(session == null ? "" : id);
        final long orderId = session == null ? orderId(id) : 0;
        final List<Row> open = lookup.rows("order", session == null ? id
            : session + " " + clientId.getMostSignificantBits() + " " + clientId.getLeastSignificantBits());
        if (!open.isEmpty()) {
            return open(lookup, open);
        }
        final OrderAnswerDecoder answer = lookup.state().outcome(orderId, session == null ? 0 : session, clientId);
        if (answer == null || answer.result() != QueryResult.ANSWERED) {
            throw new EverbookException("order " + id + " is not open, and " + (answer == null
                ? "no outcomes reader responded; search with 'everbook journal dump'"
                : "the outcomes reader reports " + answer.result() + "; ended orders need a key with DROP_COPY"));
        }
        return ended(lookup, answer);
    }

    private static long orderId(final String id) {
        try {
            return Long.parseLong(id);
        } catch (final NumberFormatException ex) {
            throw new EverbookException("ORDER is '" + id + "'; expected a number, or a client order id together with"
                + " --session", ex);
        }
    }

    private static ResultTable ended(final Lookup lookup, final OrderAnswerDecoder order) {
        final Row instrument = lookup.rows("instrument", Lookup.id(order.instrument())).stream().findFirst()
            .orElse(new Row(
            Map.of("id", order.instrument() + " (removed; in units)", "priceDecimals", "0", "quantityDecimals", "0")));
        return new ResultTable("orderId", "clientOrderId", "status", "endReason", "session", "instrument", "side",
            "type", "timeInForce", "price", "quantity", "open", "executed", "averagePrice")
            .row(Long.toString(order.orderId()), ClientOrderId.text(order.clientOrderId()), name(order.status()),
                name(order.endReason()), order.session(), Lookup.label(instrument), name(order.side()),
                name(order.orderType()), name(order.timeInForce()), DecimalText.price(instrument, order.price()),
                DecimalText.quantity(instrument, order.quantity()),
                DecimalText.quantity(instrument, order.openQuantity()),
                DecimalText.quantity(instrument, order.executedQuantity()),
                DecimalText.price(instrument, order.averagePrice()));
    }

    private static String name(final Enum<?> value) {
        return "NULL_VAL".equals(value.name()) ? null : value.name();
    }
}
