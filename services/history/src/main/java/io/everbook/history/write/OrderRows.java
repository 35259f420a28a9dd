package io.everbook.history.write;

import io.everbook.api.PositionTie;
import io.everbook.api.StopTrigger;
import io.everbook.engine.VenueView;
import io.everbook.gateway.json.OrderDescriptions;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Fill;
import io.everbook.gateway.state.Instructions;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.OrderTerms;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;
import io.everbook.protocol.Side;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Produces the rows of executions, and one row for each order that changes in a batch. */
final class OrderRows {
    private static final String RESTATED = "RESTATED";

    private final Map<Long, Row> changed = new LinkedHashMap<>();
    private final Sql sql;
    private final RowBatch batch;
    private final ExchangeView exchange;
    private final OrderDescriptions descriptions;

    /** Whose order it is. */
    record Owner(int participant, int session, int account, Long listId) {
    }

    /** The values of the fixed columns matter only if the order is not in the database yet. */
    private record Row(Object[] fixed, Owner owner, long updatedNs, OrderColumns state) {
    }

    OrderRows(final Sql sql, final RowBatch batch, final ExchangeView exchange, final OrderDescriptions descriptions) {
        this.sql = sql;
        this.batch = batch;
        this.exchange = exchange;
        this.descriptions = descriptions;
    }

    /**
     * Adds an execution. The view forgets closed orders and has incomplete ones after a start from a snapshot, so the
     * stored order is the basis in those cases.
     *
     * @param bustedPrice the price of the trade that this record busts or corrects, before it does so.
     */
    Owner onExecution(final Execution execution, final long bustedPrice) {
        final Order order = execution.order();
        final Fill fill = execution.fill();
        final boolean isBust = fill != null && execution.kind() != Execution.Kind.TRADED;
        final Row stored = isBust || order.enteredNs() == 0 ? find(order.id()) : null;
        if (stored == null && order.terms().side() == Side.NULL_VAL) {
            // Only its trigger is known. Its next event, or the end of the gap, adds the order.
            return null;
        }
        OrderColumns state = OrderColumns.of(order, descriptions.status(order));
        if (stored != null) {
            state = isBust ? stored.state().corrected(order.symbol().notional(fill.price(), fill.quantity())
                .subtract(order.symbol().notional(bustedPrice, fill.quantity())))
                : state.after(stored.state(), order, fill, execution.kind() == Execution.Kind.AMENDED);
        }
        final String before = stored == null ? execution.before() : stored.state().name();
        final Row row = stored != null ? stored : changed.computeIfAbsent(order.id(), id -> enter(order));
        change(order.id(), row, state, order.id(), execution.id(), execution.kind().name(),
            fill == null ? null : fill.tradeId(), before.equals(state.name()) ? null : before);
        return row.owner();
    }

    /** Brings the open orders up to date after a gap. */
    void restate() {
        final Set<Long> ended = new TreeSet<>(sql.list(row -> row.getLong(1),
            "SELECT order_id FROM orders WHERE status IN ('PENDING_NEW', 'NEW', 'PARTIALLY_FILLED')"));
        for (final int session : exchange.sessions()) {
            for (final Order order : exchange.orderCache(session).liveOrders()) {
                ended.remove(order.id());
                final Row stored = find(order.id());
                final OrderColumns state = OrderColumns.of(order, descriptions.status(order));
                restate(order.id(), stored == null ? enter(order) : stored,
                    stored == null ? state : state.after(stored.state(), order, null, true));
            }
        }
        for (final long id : ended) {
            final Row stored = find(id);
            restate(id, stored, stored.state().with("UNKNOWN", false));
        }
    }

    private void restate(final long id, final Row row, final OrderColumns state) {
        if (!state.equals(row.state())) {
            change(id, row, state, id, null, RESTATED, null, null);
        }
    }

    private void change(final long id, final Row row, final OrderColumns state, final Object... execution) {
        changed.put(id, new Row(row.fixed(), row.owner(), batch.timeNs(), state));
        batch.addNumbered(Table.EXECUTIONS, RowBatch.join(execution, state.values()));
    }

    private Row enter(final Order order) {
        final OrderTerms terms = order.terms();
        final Instructions instructions = terms.instructions();
        final Instructions.Peg peg = instructions.peg();
        final VenueView.OrderDetails live = order.enteredNs() == 0 ? exchange.view().details(order.id()) : null;
        final int participant =
            order.isRequested() ? instructions.participant() : exchange.orderCache(order.session()).participant();
        final Owner owner = new Owner(participant, order.session(),
            live == null ? instructions.account() : live.account(), RowBatch.unlessZero(terms.listId()));
        return new Row(new Object[] {batch.sequence(), batch.ordinal(Table.EXECUTIONS), order.enteredNs(), order.id(),
            owner.participant(), owner.session(), owner.account(), order.symbol().id(), OrderColumns.text(terms.side()),
            OrderColumns.amount(order.symbol().quoteUnits(), instructions.quoteAmount()),
            RowBatch.unlessZero(instructions.trailingDelta()), OrderColumns.text(instructions.selfTradePrevention()),
            owner.listId(), terms.listId() == order.id() ? OrderDescriptions.listName(order) : null,
            terms.listId() == 0 ? null : OrderColumns.text(instructions.contingency()),
            peg == null ? null : OrderColumns.text(peg.kind()), peg == null ? null : peg.offset(),
            terms.attributes().isEmpty() ? null : terms.attributes(),
            order.isRequested() ? order.origin().name() : null, instructions.isReduceOnly(),
            instructions.trigger() == StopTrigger.LAST ? null : instructions.trigger().name(),
            instructions.tie() == PositionTie.NONE ? null : instructions.tie().name()}, owner, 0, null);
    }

    private Row find(final long id) {
        return changed.containsKey(id) ? changed.get(id)
            : sql.one(OrderRows::read, "SELECT * FROM orders WHERE order_id = ?", id);
    }

    private static Row read(final ResultSet row) throws SQLException {
        final Object[] fixed = new Object[row.findColumn("updated_ns") - 1];
        for (int i = 0; i < fixed.length; i++) {
            fixed[i] = row.getObject(i + 1);
        }
        final Object[] added = {row.getObject("origin"), row.getObject("is_reduce_only"),
            row.getObject("stop_trigger"), row.getObject("position_tie")};
        return new Row(RowBatch.join(fixed, added),
            new Owner(row.getInt("participant"), row.getInt("session"), row.getInt("account"),
            RowBatch.unlessZero(row.getLong("list_id"))), row.getLong("updated_ns"), OrderColumns.read(row));
    }

    /** Adds the changed orders to the batch. */
    void flush() {
        changed.values().forEach(row -> batch.add(Table.ORDERS,
            RowBatch.join(row.fixed(), RowBatch.join(new Object[] {row.updatedNs()}, row.state().values()))));
        changed.clear();
    }
}
