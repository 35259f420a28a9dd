package io.everbook.history.query;

import io.everbook.gateway.history.HistoryException;
import io.everbook.gateway.history.HistoryReader;
import io.everbook.gateway.history.OrderFilter;
import io.everbook.gateway.history.Page;
import io.everbook.gateway.history.PerpetualHistory;
import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.Execution;
import io.everbook.gateway.state.Interval;
import io.everbook.gateway.state.Market;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.state.Symbol;
import io.everbook.history.HistoryDatabase;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers a gateway's queries from PostgreSQL or SQLite. Each page is read from index ranges. It is used by one thread.
 */
final class JdbcReader implements HistoryReader {
    /** Takes the text from {@link #instruments}, so that any set of them uses the same prepared statement. */
    static final String IN_INSTRUMENTS = "? LIKE ('%,' || instrument || ',%')";

    private static final String ORDERS = "SELECT * FROM orders WHERE session = ? AND instrument = ?";
    private static final String LISTS = "SELECT * FROM orders WHERE session = ? AND list_id = order_id";
    /** Adding 0 to a column rules out its plain indexes, so that the planner has only one choice. */
    private static final String OWN_ORDER = "session + 0 = ? AND order_id = ?";
    /** The orders that extensions request belong to session 1. */
    private static final String REQUESTED = "session + 0 = 1 AND profit IS NULL AND account = ? AND participant = ?";
    private static final String FROM_ID = " AND order_id + 0 >= ? AND time_ns + 0 BETWEEN ? AND ?";
    private static final String IN_TIME = " AND time_ns BETWEEN ? AND ?";
    private static final String BY_TIME = "time_ns, sequence, ordinal";

    private final ReadConnection sql;

    private record Gap(long fromNs, long untilNs) {
    }

    private record Owner(String condition, List<Integer> values) {
    }

    JdbcReader(final HistoryDatabase database) {
        sql = new ReadConnection(database);
    }

    @Override
    public boolean begin(final long sequence, final long checksum, final long deadlineNs) {
        return sql.begin(sequence, checksum, deadlineNs);
    }

    @Override
    public void end() {
        sql.end();
    }

    @Override
    public long sequence() {
        return sql.number(0, "SELECT sequence FROM history_position");
    }

    @Override
    public List<OrderRow> orders(final int session, final Symbol symbol, final OrderFilter filter, final Page page) {
        final String selected = ORDERS + switch (filter) {
            case ALL -> "";
            case WORKING -> " AND is_working";
            case CONDITIONAL -> " AND NOT (is_working AND type IN ('LIMIT', 'LIMIT_MAKER', 'MARKET'))";
        };
        final ReadConnection.Mapper<OrderRow> mapper = row -> RowMappers.order(row, symbol);
        final List<OrderRow> rows = page.isById()
            ? sql.page(selected + FROM_ID, "order_id + 0", true, mapper,
                session, symbol.id(), page.fromId(), page.startNs(), page.endNs(), page.limit())
            : sql.page(selected + IN_TIME, BY_TIME, page.isForward(), mapper,
                session, symbol.id(), page.startNs(), page.endNs(), page.limit());
        return complete(page, rows, row -> row.order().enteredNs());
    }

    @Override
    public OrderRow order(final int session, final Map<Integer, Symbol> among, final long id, final String name) {
        return certain(sql.first("SELECT * FROM orders WHERE " + IN_INSTRUMENTS + " AND "
            + (id == 0 ? "session = ? AND client_order_id = ? ORDER BY sequence DESC" : OWN_ORDER),
            row -> RowMappers.order(row, among.get(row.getInt("instrument"))), instruments(among.keySet()), session,
            id == 0 ? name : id));
    }

    @Override
    public long enteredNs(final long firstId, final long lastId) {
        return sql.number(
            0, "SELECT time_ns FROM orders WHERE order_id BETWEEN ? AND ? ORDER BY order_id DESC", firstId, lastId);
    }

    @Override
    public List<ListRow> lists(final int session, final Set<Integer> omittedInstruments, final Page page) {
        final String selected = LISTS + " AND NOT " + IN_INSTRUMENTS;
        final String omitted = instruments(omittedInstruments);
        final ReadConnection.Mapper<ListRow> mapper = listMapper();
        final List<ListRow> rows = page.isById()
            ? sql.page(selected + FROM_ID, "order_id + 0", true, mapper,
                session, omitted, page.fromId(), page.startNs(), page.endNs(), page.limit())
            : sql.page(selected + IN_TIME, BY_TIME, page.isForward(), mapper,
                session, omitted, page.startNs(), page.endNs(), page.limit());
        return complete(page, rows, ListRow::enteredNs);
    }

    @Override
    public ListRow list(final int session, final long id, final String name) {
        return certain(sql.first(id == 0 ? LISTS + " AND list_client_order_id = ? ORDER BY sequence DESC"
            : "SELECT * FROM orders WHERE list_id + 0 = order_id AND " + OWN_ORDER,
            listMapper(), session, id == 0 ? name : id));
    }

    static String instruments(final Set<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(",", ",", ","));
    }

    private ReadConnection.Mapper<ListRow> listMapper() {
        final Map<Integer, String> pairs = new HashMap<>();
        return head -> RowMappers.list(head, pairs.computeIfAbsent(head.getInt("instrument"), this::pair),
            sql.rows("SELECT * FROM orders WHERE list_id = ?", RowMappers::leg, head.getLong("order_id")));
    }

    private String pair(final int instrument) {
        final String name = sql.first("SELECT name FROM name_changes WHERE kind = 'INSTRUMENT' AND id = ?"
            + " AND name IS NOT NULL ORDER BY sequence DESC", row -> row.getString(1), instrument);
        return name == null ? Integer.toString(instrument) : name.replace("/", "");
    }

    @Override
    public List<Execution> fills(
        final int session, final PerpetualHistory.Holder holder, final Symbol symbol, final long orderId,
        final Page page) {
        final long enteredNs = orderId == 0 ? 0 : sql.number(-1, "SELECT time_ns FROM orders WHERE order_id = ?"
            + " AND instrument + 0 = ? AND (session + 0 = ? OR session + 0 = 1 AND account = ? AND participant = ?)",
            orderId, symbol.id(), session, holder.account(), holder.participant());
        final Owner own = new Owner("session = ?", List.of(session));
        return session == 1 ? fills(symbol, orderId, enteredNs, page, own) : fills(symbol, orderId, enteredNs, page,
            own, new Owner(REQUESTED, List.of(holder.account(), holder.participant())));
    }

    @Override
    public List<Execution> fills(
        final PerpetualHistory.Holder holder, final Symbol symbol, final long orderId, final Page page) {
        final long enteredNs = orderId == 0 ? 0 : sql.number(-1, "SELECT time_ns FROM orders WHERE order_id = ?"
            + " AND instrument + 0 = ? AND account = ? AND participant = ?",
            orderId, symbol.id(), holder.account(), holder.participant());
        return fills(symbol, orderId, enteredNs, page, new Owner(
            "account = ? AND participant = ? AND profit IS NOT NULL", List.of(holder.account(), holder.participant())));
    }

    @Override
    public PerpetualHistory perpetuals() {
        return new PerpetualQueries(sql, this);
    }

    /** The time of entry is negative if the order is not the owner's. */
    private List<Execution> fills(
        final Symbol symbol, final long orderId, final long enteredNs, final Page page, final Owner... owners) {
        final long base = sql.number(0, "SELECT base_asset FROM name_changes WHERE kind = 'INSTRUMENT' AND id = ?"
            + " AND base_asset <> 0 ORDER BY sequence DESC", symbol.id());
        final ReadConnection.Mapper<Execution> mapper = row -> RowMappers.fill(row, symbol, base);
        final String select = "SELECT * FROM fills WHERE trade_id BETWEEN ? AND ? AND status <> 'BUSTED' AND ";
        final long firstId = Math.max(page.fromId(), firstTradeId(symbol, page.startNs()));
        final long lastId = lastTradeId(symbol, page.endNs());
        final List<Execution> rows = page.cut(enteredNs < 0 ? List.of() : orderId == 0
            ? Stream.of(owners).flatMap(owner -> sql.page(
                select + owner.condition() + " AND instrument = ?", "trade_id, ordinal", page.isForward(), mapper,
                Stream.of(List.of(firstId, lastId), owner.values(), List.of(symbol.id(), page.limit() + 1))
                    .flatMap(List::stream).toArray()).stream())
                .sorted(Comparator.comparingLong(row -> row.fill().tradeId())).toList()
            : sql.page(select + "order_id = ?", "trade_id", page.isForward(), mapper,
                firstId, lastId, orderId, page.limit()), row -> row.fill().tradeId());
        requireTrades(symbol, page, Math.max(enteredNs, page.reachNs(rows, row -> row.order().changedNs())),
            endNs(page, rows, row -> row.order().changedNs()));
        return rows;
    }

    @Override
    public List<Amendment> amendments(final int session, final Symbol symbol, final long orderId, final Page page) {
        return !hasWholeOrder(session, symbol, orderId) ? List.of() : sql.page("SELECT * FROM (SELECT e.*, (SELECT"
            + " quantity FROM executions p WHERE p.order_id = e.order_id AND (p.sequence, p.ordinal) < (e.sequence,"
            + " e.ordinal) ORDER BY p.sequence DESC, p.ordinal DESC LIMIT 1) AS old_quantity FROM executions e"
            + " WHERE order_id = ? AND kind = 'AMENDED' AND execution_id >= ?) a WHERE old_quantity <> quantity",
            "sequence, ordinal", true, RowMappers::amendment, orderId, page.fromId(), page.limit());
    }

    @Override
    public List<PreventedMatch> preventedMatches(
        final int session, final Symbol symbol, final long orderId, final Page page) {
        final String select = "SELECT m.*, (SELECT quantity FROM prevented_matches o WHERE o.instrument = m.instrument"
            + " AND o.match_id = m.match_id AND o.liquidity <> m.liquidity) AS other_quantity"
            + " FROM prevented_matches m WHERE ";
        if (orderId == 0) {
            final PreventedMatch match = certain(sql.first(select + "instrument = ? AND match_id = ? AND session = ?",
                RowMappers::preventedMatch, symbol.id(), page.fromId(), session));
            return match == null ? List.of() : List.of(match);
        }
        return !hasWholeOrder(session, symbol, orderId) ? List.of() : sql.page(
            select + "order_id = ? AND match_id >= ?", "match_id", true, RowMappers::preventedMatch, orderId,
            page.fromId(), page.limit());
    }

    /** Returns whether the order is the session's, and throws if records of its lifetime are missing. */
    private boolean hasWholeOrder(final int session, final Symbol symbol, final long orderId) {
        final OrderRow row = order(session, Map.of(symbol.id(), symbol), orderId, null);
        if (row != null) {
            final Order order = row.order();
            require(order.enteredNs(), order.isLive() ? Long.MAX_VALUE : order.changedNs(), gap -> true);
        }
        return row != null;
    }

    @Override
    public List<Market.Trade> trades(final Symbol symbol, final Page page) {
        final List<Market.Trade> rows = sql.page("SELECT trade_id, time_ns, original_price, quantity, is_buyer_maker"
            + " FROM trades WHERE instrument = ? AND trade_id BETWEEN ? AND ? AND NOT is_off_book", "trade_id",
            page.isForward(), row -> RowMappers.trade(row, symbol), symbol.id(),
            Math.max(page.fromId(), firstTradeId(symbol, page.startNs())), lastTradeId(symbol, page.endNs()),
            page.limit());
        requireTrades(symbol, page, page.reachNs(rows, Market.Trade::timeNs), endNs(page, rows, Market.Trade::timeNs));
        return rows;
    }

    @Override
    public List<Candles.Candle> candles(final Symbol symbol, final Interval interval, final Page page) {
        final List<Candles.Candle> rows = new CandleQuery(sql, symbol, interval, page).read();
        final ToLongFunction<Candles.Candle> openNs = candle -> TimeUnit.MILLISECONDS.toNanos(candle.openMs());
        final long lastMs = TimeUnit.NANOSECONDS.toMillis(endNs(page, rows, openNs));
        requireTrades(symbol, page, page.reachNs(rows, openNs),
            TimeUnit.MILLISECONDS.toNanos(interval.next(lastMs)) - 1);
        return rows;
    }

    private long firstTradeId(final Symbol symbol, final long fromNs) {
        return fromNs <= 0 ? 0 : sql.number(Long.MAX_VALUE, "SELECT trade_id FROM trades WHERE instrument = ?"
            + " AND time_ns >= ? ORDER BY time_ns, trade_id", symbol.id(), fromNs);
    }

    private long lastTradeId(final Symbol symbol, final long untilNs) {
        return sql.number(0, "SELECT trade_id FROM trades WHERE instrument = ?"
            + " AND time_ns <= ? ORDER BY time_ns DESC, trade_id DESC", symbol.id(), untilNs);
    }

    private static <T> long endNs(final Page page, final List<T> rows, final ToLongFunction<T> timeNs) {
        return page.isForward() && rows.size() >= page.limit() ? timeNs.applyAsLong(rows.get(rows.size() - 1))
            : page.endNs();
    }

    /** Trade ids are consecutive, which shows whether a gap has any trades of the instrument. */
    private void requireTrades(final Symbol symbol, final Page page, final long fromNs, final long untilNs) {
        require(Math.max(page.sinceNs(), fromNs), untilNs, gap -> gap.fromNs() == gap.untilNs()
            || firstTradeId(symbol, gap.untilNs()) > Math.max(page.fromId(), lastTradeId(symbol, gap.fromNs()) + 1));
    }

    /** Throws if a gap may have rows of the page. Old order ids do not rise, so by id any later gap may. */
    <T> List<T> complete(final Page page, final List<T> rows, final ToLongFunction<T> timeNs) {
        require(Math.max(page.sinceNs(), page.reachNs(rows, timeNs)),
            page.isById() ? page.endNs() : endNs(page, rows, timeNs), gap -> true);
        return rows;
    }

    private <T> T certain(final T found) {
        if (found == null) {
            require(0, Long.MAX_VALUE, gap -> true);
        }
        return found;
    }

    private void require(final long fromNs, final long untilNs, final Predicate<Gap> matters) {
        for (final Gap gap : sql.rows("SELECT from_ns, until_ns FROM gaps WHERE missing = 'ALL' AND until_ns >= ?"
            + " AND from_ns <= ? ORDER BY first_sequence DESC", row -> new Gap(row.getLong(1), row.getLong(2)),
            fromNs, untilNs)) {
            if (matters.test(gap)) {
                throw HistoryException.incomplete(gap.untilNs());
            }
        }
    }

    Set<String> statements() {
        return sql.statements();
    }

    @Override
    public void close() {
        sql.close();
    }
}
