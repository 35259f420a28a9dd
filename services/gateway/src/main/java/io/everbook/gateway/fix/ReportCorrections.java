package io.everbook.gateway.fix;

import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.LostRecords;
import io.everbook.gateway.state.Order;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Builds the messages that take back one session's void reports. They are sent newest first, so each shows the order
 * as it was before the report that it takes back. Cancels and replaces need none, because the order is restated.
 */
final class ReportCorrections {
    static final String LOST = "LOST";

    private final Map<String, String> averagePrices = new HashMap<>();
    private final ExchangeView exchange;
    private final LostRecords loss;

    ReportCorrections(final ExchangeView exchange, final LostRecords loss) {
        this.exchange = exchange;
        this.loss = loss;
    }

    /**
     * Takes the void messages, the oldest first. Returns the body of the correction, or null if the message needs none.
     */
    String of(final StoredMessage stored) {
        final String body = stored.body();
        final String execType = stored.type() == '8' ? field(body, Tags.EXEC_TYPE) : "";
        if (!"0".equals(execType) && !"F".equals(execType)) {
            return null;
        }
        final Map<Integer, Object> changes = new LinkedHashMap<>();
        changes.put(Tags.EXEC_ID, loss.lastVoidId() + 1 + stored.executionId() - loss.firstVoidId());
        changes.put(Tags.TEXT, LOST);
        if ("F".equals(execType)) {
            cancelTrade(stored, changes);
        } else {
            changes.putAll(Map.of(Tags.EXEC_TYPE, '4', Tags.ORD_STATUS, '4', Tags.LEAVES_QTY, 0));
        }
        return with(body, changes);
    }

    private void cancelTrade(final StoredMessage stored, final Map<Integer, Object> changes) {
        final String body = stored.body();
        final String orderId = field(body, Tags.ORDER_ID);
        final Order kept = exchange.orderCache(stored.session()).order(Long.parseLong(orderId));
        final BigDecimal quantity = new BigDecimal(field(body, Tags.LAST_QTY));
        final BigDecimal executed = new BigDecimal(field(body, Tags.CUM_QTY)).subtract(quantity);
        changes.putAll(Map.of(Tags.EXEC_TYPE, 'H', Tags.EXEC_REF_ID, stored.executionId(),
            Tags.ORD_STATUS, executed.signum() == 0 ? '0' : '1', Tags.CUM_QTY, executed.toPlainString(),
            Tags.LEAVES_QTY, new BigDecimal(field(body, Tags.LEAVES_QTY)).add(quantity).toPlainString(),
            Tags.AVG_PX, Objects.requireNonNullElse(averagePrices.put(orderId, field(body, Tags.AVG_PX)),
                kept == null ? "0" : kept.averagePrice().toPlainString())));
    }

    private static String field(final String body, final int tag) {
        final String name = tag + "=";
        final int start = (Body.END + body).indexOf(Body.END + name) + name.length();
        return body.substring(start, body.indexOf(Body.END, start));
    }

    /** Replaces fields in place, which keeps repeating groups intact, and appends the new ones. */
    private static String with(final String body, final Map<Integer, Object> changes) {
        final Body changed = new Body();
        for (final String field : body.split(String.valueOf(Body.END))) {
            final String[] tagAndValue = field.split("=", 2);
            final int tag = Integer.parseInt(tagAndValue[0]);
            changed.add(tag, Objects.toString(changes.remove(tag), tagAndValue[1]));
        }
        changes.forEach((tag, value) -> changed.add(tag, value.toString()));
        return changed.toString();
    }
}
