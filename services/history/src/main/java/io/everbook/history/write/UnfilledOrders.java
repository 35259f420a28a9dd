package io.everbook.history.write;

import io.everbook.gateway.state.Order;
import io.everbook.history.sql.Schema;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;
import org.agrona.collections.LongHashSet;

/** Decides which orders are left out because they have not traded. */
final class UnfilledOrders {
    /** The open orders that were stored with the full detail. They are followed to their end. */
    private final LongHashSet stored = new LongHashSet();
    private final boolean areOmitted;

    /** Must be called outside a transaction, before the first record is written. */
    UnfilledOrders(final Sql sql, final boolean areOmitted, final long firstSequence) {
        this.areOmitted = areOmitted;
        if (areOmitted) {
            if (!sql.call(Schema::omitsOrders)) {
                sql.execute("CREATE TABLE " + Schema.OMISSIONS + " AS SELECT CAST(" + firstSequence
                    + " AS BIGINT) AS first_sequence");
            }
            sql.forEach(row -> stored.add(row.getLong(1)), "SELECT order_id FROM open_orders UNION ALL"
                + " SELECT order_id FROM " + Table.ORDERS.mutable() + " WHERE " + Table.IS_OPEN);
        }
    }

    /** Returns whether an order in this state is left out. The closed state must be the last that is passed. */
    boolean omits(final Order order) {
        if (!areOmitted) {
            return false;
        }
        final boolean isStored = order.isLive() ? stored.contains(order.id()) : stored.remove(order.id());
        return !isStored && order.executed() == 0 && OrderEncoder.canEncode(order);
    }
}
