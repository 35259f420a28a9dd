package io.everbook.history.write;

import io.everbook.api.PositionTie;
import io.everbook.api.StopTrigger;
import io.everbook.gateway.json.OrderDescriptions;
import io.everbook.gateway.state.Instructions;
import io.everbook.gateway.state.Order;

import java.sql.ResultSet;
import java.sql.SQLException;

/** An order's row while the writer holds it. Its values are built only for the mutable table. */
final class OrderRow {
    final long id;
    final int participant;
    final int session;
    final int account;
    final long listId;
    final long sequence;
    final int ordinal;
    /** The order as the writer first saw it, or null if the row was read from the database. */
    final Order entered;
    /** Whether its closing execution will hold it. */
    boolean isAppendable;
    /** Whether it is among the {@link OpenOrders}. */
    boolean isWritten;
    boolean isChanged;
    long updatedNs;
    private Object[] fixed;
    private Order order;
    private String status;
    private OrderColumns state;

    /** The fixed columns matter only if the order is not in the database yet. */
    OrderRow(final Order entered, final int participant, final int account, final long sequence, final int ordinal) {
        this.entered = entered;
        this.participant = participant;
        this.account = account;
        this.sequence = sequence;
        this.ordinal = ordinal;
        id = entered.id();
        session = entered.session();
        listId = entered.terms().listId();
    }

    /** Reads the columns of {@link Table#ORDERS}. */
    OrderRow(final ResultSet row) throws SQLException {
        id = row.getLong("order_id");
        participant = row.getInt("participant");
        session = row.getInt("session");
        account = row.getInt("account");
        listId = row.getLong("list_id");
        sequence = row.getLong("sequence");
        ordinal = row.getInt("ordinal");
        entered = null;
        state = OrderColumns.read(row);
        fixed = new Object[row.findColumn("updated_ns") - 1];
        for (int i = 0; i < fixed.length; i++) {
            fixed[i] = row.getObject(i + 1);
        }
    }

    void state(final Order current, final String currentStatus) {
        order = current;
        status = currentStatus;
        state = null;
    }

    void state(final OrderColumns current) {
        state = current;
    }

    OrderColumns state() {
        return state == null ? OrderColumns.of(order, status) : state;
    }

    void encodeState(final OrderEncoder encoder) {
        if (state == null) {
            encoder.state(order, status);
        } else {
            encoder.state(state);
        }
    }

    String attributes() {
        return entered.terms().attributes().isEmpty() ? null : entered.terms().attributes();
    }

    String stopTrigger() {
        final StopTrigger trigger = entered.terms().instructions().trigger();
        return trigger == StopTrigger.LAST ? null : trigger.name();
    }

    Object[] values() {
        return RowBatch.join(
            entered == null ? fixed : valuesAtEntry(), RowBatch.join(new Object[] {updatedNs}, state().values()));
    }

    private Object[] valuesAtEntry() {
        final Instructions instructions = entered.terms().instructions();
        final Instructions.Peg peg = instructions.peg();
        return new Object[] {sequence, ordinal, entered.enteredNs(), id, participant, session, account,
            entered.symbol().id(), OrderColumns.text(entered.terms().side()),
            OrderColumns.amount(entered.symbol().quoteUnits(), instructions.quoteAmount()),
            RowBatch.unlessZero(instructions.trailingDelta()), OrderColumns.text(instructions.selfTradePrevention()),
            RowBatch.unlessZero(listId), listId == id ? OrderDescriptions.listName(entered) : null,
            listId == 0 ? null : OrderColumns.text(instructions.contingency()),
            peg == null ? null : OrderColumns.text(peg.kind()), peg == null ? null : peg.offset(), attributes(),
            entered.isRequested() ? entered.origin().name() : null, instructions.isReduceOnly(), stopTrigger(),
            instructions.tie() == PositionTie.NONE ? null : instructions.tie().name()};
    }
}
