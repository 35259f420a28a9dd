package io.everbook.gateway.history;

import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Interval;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.SelfTradePrevention;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * One connection to the history database, used by one thread. Queries run between {@link #begin} and {@link #end}, and
 * see one state of the database. They throw a {@link HistoryException} if it fails, or if rows may be missing.
 */
public interface HistoryReader extends AutoCloseable {
    /** The service that the history library provides. */
    interface Provider {
        /** Checks the settings without connecting. The user and the password may be null. */
        Supplier<HistoryReader> readers(String url, String user, String password);
    }

    /** An order with its status in the JSON API. */
    record OrderRow(Order order, String status) {
    }

    /** An order list. The pair is its instrument's last known name. */
    record ListRow(
        long id, int instrument, String pair, String name, boolean isOco, long enteredNs, long changedNs,
        List<Leg> legs) {
    }

    /** An amend of an order's quantity. */
    record Amendment(
        long executionId, long timeNs, String oldName, String newName, BigDecimal oldQuantity, BigDecimal newQuantity) {
    }

    /** A prevented self-trade, with the quantity that each order lost. */
    record PreventedMatch(
        long id, long timeNs, SelfTradePrevention mode, BigDecimal price, long takerOrderId, BigDecimal takerQuantity,
        long makerOrderId, BigDecimal makerQuantity) {
    }

    /** An order of a list. */
    record Leg(long id, String name, boolean isLive) {
    }

    /**
     * Connects if necessary, and returns whether the database has the record with this sequence and checksum. The
     * deadline is a value of {@link System#nanoTime()}.
     */
    boolean begin(long sequence, long checksum, long deadlineNs);

    /** Follows every call of {@link #begin}, and never fails. */
    void end();

    /** {@return the sequence of the database's last record} */
    long sequence();

    /**
     * Returns a session's orders, and the account's forced orders that have traded: by id if the page begins at an id,
     * and otherwise by time of entry.
     */
    List<OrderRow> orders(int session, PerpetualHistory.Holder holder, Symbol symbol, OrderFilter filter, Page page);

    /** Returns the order with the id or, if that is 0, the newest with the name; null if there is none. */
    OrderRow order(int session, Map<Integer, Symbol> among, long id, String name);

    /** Returns an account's forced order, or null if the database has none with this id. */
    OrderRow forcedOrder(PerpetualHistory.Holder holder, Map<Integer, Symbol> among, long id);

    /** Returns the time of entry of the order with the highest id in an inclusive range, or 0 if there is none. */
    long enteredNs(long firstId, long lastId);

    /** Returns order lists, sorted like orders. */
    List<ListRow> lists(int session, Set<Integer> omittedInstruments, Page page);

    /** Returns the list with the id or, if that is 0, the newest with the name; null if there is none. */
    ListRow list(int session, long id, String name);

    /**
     * Returns a session's fills, and those that extensions requested for the account, at their current prices and
     * without busted ones. Order id 0 selects all orders.
     */
    List<Execution> fills(int session, PerpetualHistory.Holder holder, Symbol symbol, long orderId, Page page);

    /** Returns an account's fills in a perpetual likewise, including those of requested orders. */
    List<Execution> fills(PerpetualHistory.Holder holder, Symbol symbol, long orderId, Page page);

    /** {@return the queries about perpetuals} */
    PerpetualHistory perpetuals();

    /** Returns the first amends of an order from the page's execution id on. */
    List<Amendment> amendments(int session, Symbol symbol, long orderId, Page page);

    /** Returns an order's first prevented matches from the page's id on. Order id 0 selects exactly that match. */
    List<PreventedMatch> preventedMatches(int session, Symbol symbol, long orderId, Page page);

    /** Returns trades as they were published. */
    List<Market.Trade> trades(Symbol symbol, Page page);

    /** Returns the candles whose open times are within the page. */
    List<Candles.Candle> candles(Symbol symbol, Interval interval, Page page);

    @Override
    void close();
}
