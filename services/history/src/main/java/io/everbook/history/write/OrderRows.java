package io.everbook.history.write;

import io.everbook.engine.VenueView;
import io.everbook.gateway.json.OrderDescriptions;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Fill;
import io.everbook.gateway.state.Instructions;
import io.everbook.gateway.state.Order;
import io.everbook.history.sql.Partition;
import io.everbook.history.sql.RowBuffer;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;
import io.everbook.protocol.Side;
import org.agrona.collections.LongArrayList;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Produces the rows of executions and orders. An order that is entered and closed in one partition is appended with
 * its last execution. If it is open at a commit, it waits among the {@link OpenOrders}. Other orders are mutable.
 */
final class OrderRows {
    private static final String MUTABLE = Table.ORDERS.mutable();

    /** The orders that are appendable, or have changed in this batch. */
    private final Map<Long, OrderRow> rows = new HashMap<>();
    private final List<OrderRow> changed = new ArrayList<>();
    private final LongArrayList busted = new LongArrayList();
    private final Sql sql;
    private final RowBatch batch;
    private final EventRows events;
    private final OpenOrders open;
    private final UnfilledOrders unfilled;
    private final ExchangeView exchange;
    private final OrderDescriptions descriptions;

    OrderRows(
        final Sql sql, final RowBatch batch, final ExchangeView exchange, final OrderDescriptions descriptions,
        final NameRows names, final UnfilledOrders unfilled) {
        this.unfilled = unfilled;
        this.sql = sql;
        this.batch = batch;
        this.exchange = exchange;
        this.descriptions = descriptions;
        events = new EventRows(sql, batch, exchange, names);
        open = new OpenOrders(sql);
    }

    static boolean isBust(final Execution execution) {
        return execution.fill() != null && execution.kind() != Execution.Kind.TRADED;
    }

    /**
     * Adds an execution. The view forgets closed orders and has incomplete ones after a start from a snapshot, so the
     * stored order is the basis in those cases. Before a bust, all earlier records must be committed.
     *
     * @param otherOrderId the other order, if this is the first side of a trade; otherwise 0.
     * @param bustedPrice the price of the trade that this record busts or corrects, before it does so.
     */
    void onExecution(final Execution execution, final long otherOrderId, final long bustedPrice) {
        final Order order = execution.order();
        final Execution.Kind kind = execution.kind();
        if (!isBust(execution) && unfilled.omits(order)) {
            omit(execution);
            return;
        }
        OrderRow row = isBust(execution) ? find(order.id(), Table.ORDERS.toString())
            : order.enteredNs() == 0 ? find(order.id(), MUTABLE) : null;
        if (row != null) {
            continueStored(row, execution, bustedPrice);
        } else if (order.terms().side() == Side.NULL_VAL) {
            // Only its trigger is known. Its next event, or the end of the gap, adds the order.
            return;
        } else if (isBust(execution) && !order.isLive() && hasDroppedRows()) {
            // The order is in the archive, and a bust does not have its terms.
            return;
        } else {
            row = rows.computeIfAbsent(order.id(), id -> enter(order));
            row.isAppendable |= kind == Execution.Kind.ACCEPTED && OrderEncoder.canEncode(order);
            row.state(order, descriptions.status(order));
            begin(row, execution, execution.before(), order.terms().name());
        }
        if (kind == Execution.Kind.TRADED) {
            events.fill(row, execution, otherOrderId);
        }
        end(row, row.isAppendable && (order.ended() != null || kind == Execution.Kind.TRADED && !order.isLive()));
    }

    /** Remembers the entry for a later fill. The other rows keep the ordinals that they have in a full history. */
    private void omit(final Execution execution) {
        final Order order = execution.order();
        if (!order.isLive()) {
            rows.remove(order.id());
        } else if (execution.kind() == Execution.Kind.ACCEPTED) {
            final OrderRow row = enter(order);
            row.isAppendable = true;
            rows.put(row.id, row);
        }
        batch.skip(Table.EXECUTIONS);
    }

    private boolean hasDroppedRows() {
        return !sql.list(Partition::read, Partition.ALL).stream().allMatch(Partition::isRetained);
    }

    private void continueStored(final OrderRow row, final Execution execution, final long bustedPrice) {
        final Order order = execution.order();
        final Fill fill = execution.fill();
        final OrderColumns stored = row.state();
        if (isBust(execution)) {
            busted.addLong(row.id);
            row.state(stored.corrected(order.symbol().notional(fill.price(), fill.quantity())
                .subtract(order.symbol().notional(bustedPrice, fill.quantity()))));
        } else {
            row.state(OrderColumns.of(order, descriptions.status(order))
                .after(stored, order, fill, execution.kind() == Execution.Kind.AMENDED));
        }
        rows.put(row.id, row);
        begin(row, execution, stored.name(), row.state().name());
    }

    private void begin(final OrderRow row, final Execution execution, final String oldName, final String name) {
        events.begin(row, execution.id(), execution.kind().name(), execution.fill(),
            oldName.equals(name) ? null : oldName);
    }

    private void end(final OrderRow row, final boolean closes) {
        events.end(row, closes);
        if (closes) {
            rows.remove(row.id);
            open.remove(row);
        } else if (!row.isChanged) {
            changed.add(row);
        }
        row.isChanged = !closes;
        row.updatedNs = batch.timeNs();
    }

    /** Brings the open orders up to date after a gap. */
    void restate() {
        final Set<Long> ended = new TreeSet<>(sql.list(row -> row.getLong(1),
            "SELECT order_id FROM " + MUTABLE + " WHERE " + Table.IS_OPEN));
        for (final int session : exchange.sessions()) {
            for (final Order order : exchange.orderCache(session).liveOrders()) {
                ended.remove(order.id());
                final OrderRow stored = find(order.id(), MUTABLE);
                final OrderColumns state = OrderColumns.of(order, descriptions.status(order));
                final OrderColumns completed = stored == null ? state : state.after(stored.state(), order, null, true);
                if (stored == null ? !unfilled.omits(order) : !completed.equals(stored.state())) {
                    restate(stored == null ? enter(order) : stored, completed);
                }
            }
        }
        for (final long id : ended) {
            final OrderRow stored = find(id, MUTABLE);
            restate(stored, stored.state().with("UNKNOWN", false));
        }
    }

    private void restate(final OrderRow row, final OrderColumns state) {
        row.state(state);
        rows.put(row.id, row);
        events.begin(row, RowBuffer.NULL, "RESTATED", null, null);
        end(row, false);
    }

    private OrderRow enter(final Order order) {
        final Instructions instructions = order.terms().instructions();
        final VenueView.OrderDetails live = order.enteredNs() == 0 ? exchange.view().details(order.id()) : null;
        return new OrderRow(order,
            order.isRequested() ? instructions.participant() : exchange.orderCache(order.session()).participant(),
            live == null ? instructions.account() : live.account(), batch.sequence(), batch.ordinal(Table.EXECUTIONS));
    }

    private OrderRow find(final long id, final String source) {
        return rows.containsKey(id) ? rows.get(id) : sql.one(
            OrderRow::new, "SELECT " + Table.ORDERS.columns() + " FROM " + source + " WHERE order_id = ?", id);
    }

    /** Returns the work that follows a commit. */
    Runnable afterCommit() {
        return open.vacuumIfDue(rows.size());
    }

    /** Must be called in a transaction, after a commit. */
    void onNewPartition() {
        OpenOrders.moveToMutable(sql);
        rows.clear();
    }

    /** Hands over the executions and the open orders, and adds the other changed orders to the batch. */
    void flush(final List<Runnable> writes) {
        final List<Long> ids = List.copyOf(busted);
        writes.add(() -> sql.executeFor("UPDATE order_events SET entry_ordinal = NULL WHERE entry_ordinal IS NOT NULL"
            + " AND order_id IN (?)", ids));
        writes.add(events.take());
        for (final OrderRow row : changed) {
            if (row.isChanged && row.isAppendable) {
                open.put(row);
            } else if (row.isChanged) {
                batch.add(Table.ORDERS, row.values());
                rows.remove(row.id);
            }
            row.isChanged = false;
        }
        open.flush(writes);
        busted.clear();
        changed.clear();
    }
}
