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
import io.everbook.history.query.Sources.Selection;
import io.everbook.history.sql.Partition;
import io.everbook.history.sql.Table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

    private static final String LISTS = " WHERE session = ? AND list_id = order_id";
    /** Adding 0 to a column rules out its plain indexes, so that the planner has only one choice. */
    private static final String OWN_ORDER = "session + 0 = ? AND order_id = ?";
    /** The orders that extensions request belong to session 1. */
    private static final String REQUESTED = "session + 0 = 1 AND profit IS NULL AND account = ? AND participant = ?";
    private static final String FORCED = "origin IS NOT NULL AND account = ? AND participant = ?";
    private static final String FROM_ID = " AND order_id + 0 >= ? AND time_ns + 0 BETWEEN ? AND ?";
    private static final String IN_TIME = " AND time_ns BETWEEN ? AND ?";
    private static final String BY_TIME = "time_ns, sequence, ordinal";

    private final ReadConnection sql;
    private Sources sources;

    private record Gap(long fromNs, long untilNs) {
    }

    private record Owner(String condition, List<Number> values) {
    }

    JdbcReader(final HistoryDatabase database) {
        sql = new ReadConnection(database);
    }

    @Override
    public boolean begin(final long sequence, final long checksum, final long deadlineNs) {
        sources = null;
        return sql.begin(sequence, checksum, deadlineNs);
    }

    private Sources sources() {
        if (sources == null) {
            sources = new Sources(sql);
        }
        return sources;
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
    public List<OrderRow> orders(
        final int session, final PerpetualHistory.Holder holder, final Symbol symbol, final OrderFilter filter,
        final Page page) {
        final String selected = "session = ? AND instrument = ?" + switch (filter) {
            case ALL -> "";
            case WORKING -> " AND is_working";
            case CONDITIONAL -> " AND NOT (is_working AND type IN ('LIMIT', 'LIMIT_MAKER', 'MARKET'))";
        };
        final ReadConnection.Mapper<OrderRow> mapper = row -> RowMappers.order(row, symbol);
        final Predicate<Partition> during = sources().during(page.startNs(), page.endNs());
        final List<OrderRow> rows = new ArrayList<>(page.isById()
            ? sources().page(new Selection(Table.ORDERS, during.and(Sources.withOrders(page.fromId(), Long.MAX_VALUE)),
                selected + FROM_ID, session, symbol.id(), page.fromId(), page.startNs(), page.endNs()),
                Sources.BY_ORDER_ID, true, page.limit(), mapper)
            : sources().page(new Selection(Table.ORDERS, during, selected + IN_TIME,
                session, symbol.id(), page.startNs(), page.endNs()), BY_TIME, page.isForward(), page.limit(), mapper));
        if (session != 1 && filter != OrderFilter.CONDITIONAL) {
            // The ids of forced orders rise with time, so one index serves both kinds of page.
            rows.addAll(sql.page(mutableOrders() + " WHERE " + FORCED + " AND instrument + 0 = ? AND order_id + 0 >= ?"
                + " AND CAST(executed_quantity AS REAL) > 0" + IN_TIME, BY_TIME, page.isForward(), mapper,
                holder.account(), holder.participant(), symbol.id(), page.fromId(), page.startNs(), page.endNs(),
                page.limit()));
            rows.sort(Comparator.comparingLong(row -> page.isById() ? row.order().id() : row.order().enteredNs()));
        }
        return complete(page, page.slice(rows), row -> row.order().enteredNs());
    }

    @Override
    public OrderRow forcedOrder(final PerpetualHistory.Holder holder, final Map<Integer, Symbol> among, final long id) {
        return sql.first(mutableOrders() + " WHERE order_id = ? AND account + 0 = ? AND participant = ?"
            + " AND origin IS NOT NULL AND " + IN_INSTRUMENTS,
            row -> RowMappers.order(row, among.get(row.getInt("instrument"))),
            id, holder.account(), holder.participant(), instruments(among.keySet()));
    }

    @Override
    public OrderRow order(final int session, final Map<Integer, Symbol> among, final long id, final String name) {
        final String listed = instruments(among.keySet());
        final ReadConnection.Mapper<OrderRow> mapper =
            row -> RowMappers.order(row, among.get(row.getInt("instrument")));
        final String named = " AND session = ? AND client_order_id = ? AND "
            + (sql.isSqlite() ? "client_order_id = ?" : "hashtext(client_order_id) = hashtext(?)");
        final OrderRow found = id != 0 ? order(id, mapper, IN_INSTRUMENTS + " AND " + OWN_ORDER, listed, session, id)
            : name == null ? null : sources().one(new Selection(Table.ORDERS, any -> true, IN_INSTRUMENTS + named,
                listed, session, name, name), "sequence", false, mapper);
        if (found == null && sql.omitsOrders()) {
            // It may have existed without a fill.
            throw HistoryException.archived(0);
        }
        return certain(found);
    }

    private <T> T order(
        final long id, final ReadConnection.Mapper<T> mapper, final String condition, final Object... values) {
        return sources().one(
            new Selection(Table.ORDERS, Sources.withOrders(id, id), condition, values), "order_id", true, mapper);
    }

    String mutableOrders() {
        return "SELECT * FROM " + sources().mutable(Table.ORDERS);
    }

    @Override
    public long enteredNs(final long firstId, final long lastId) {
        return Objects.requireNonNullElse(sources().one(new Selection(Table.ORDERS, Sources.withOrders(firstId, lastId),
            "order_id BETWEEN ? AND ?", firstId, lastId), "order_id", false, row -> row.getLong("time_ns")), 0L);
    }

    @Override
    public List<ListRow> lists(final int session, final Set<Integer> omittedInstruments, final Page page) {
        final String selected = mutableOrders() + LISTS + " AND NOT " + IN_INSTRUMENTS;
        final String omitted = instruments(omittedInstruments);
        final ReadConnection.Mapper<ListRow> mapper = listMapper();
        final List<ListRow> rows = page.isById()
            ? sql.page(selected + FROM_ID, Sources.BY_ORDER_ID, true, mapper,
                session, omitted, page.fromId(), page.startNs(), page.endNs(), page.limit())
            : sql.page(selected + IN_TIME, BY_TIME, page.isForward(), mapper,
                session, omitted, page.startNs(), page.endNs(), page.limit());
        return complete(page, rows, ListRow::enteredNs);
    }

    @Override
    public ListRow list(final int session, final long id, final String name) {
        return certain(sql.first(mutableOrders() + (id == 0
            ? LISTS + " AND list_client_order_id = ? ORDER BY sequence DESC"
            : " WHERE list_id + 0 = order_id AND " + OWN_ORDER),
            listMapper(), session, id == 0 ? name : id));
    }

    static String instruments(final Set<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(",", ",", ","));
    }

    private ReadConnection.Mapper<ListRow> listMapper() {
        final Map<Integer, String> pairs = new HashMap<>();
        return head -> RowMappers.list(head, pairs.computeIfAbsent(head.getInt("instrument"), this::pair),
            sql.rows(mutableOrders() + " WHERE list_id = ?", RowMappers::leg, head.getLong("order_id")));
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
        final long enteredNs = entryOf(orderId, "order_id = ?"
            + " AND instrument + 0 = ? AND (session + 0 = ? OR session + 0 = 1 AND account = ? AND participant = ?)",
            orderId, symbol.id(), session, holder.account(), holder.participant());
        final Owner own = new Owner("session = ?", List.of(session));
        return session == 1 ? fills(symbol, orderId, enteredNs, page, own) : fills(symbol, orderId, enteredNs, page,
            own, new Owner(REQUESTED, List.of(holder.account(), holder.participant())));
    }

    @Override
    public List<Execution> fills(
        final PerpetualHistory.Holder holder, final Symbol symbol, final long orderId, final Page page) {
        final long enteredNs = entryOf(orderId, "order_id = ?"
            + " AND instrument + 0 = ? AND account = ? AND participant = ?",
            orderId, symbol.id(), holder.account(), holder.participant());
        return fills(symbol, orderId, enteredNs, page, new Owner(
            "account = ? AND participant = ? AND profit IS NOT NULL", List.of(holder.account(), holder.participant())));
    }

    @Override
    public PerpetualHistory perpetuals() {
        return new PerpetualQueries(sql, this);
    }

    private long entryOf(final long orderId, final String condition, final Object... values) {
        return orderId == 0 ? 0
            : Objects.requireNonNullElse(order(orderId, row -> row.getLong("time_ns"), condition, values), -1L);
    }

    /** The time of entry is negative if the order is not the owner's. */
    private List<Execution> fills(
        final Symbol symbol, final long orderId, final long enteredNs, final Page page, final Owner... owners) {
        final long base = sql.number(0, "SELECT base_asset FROM name_changes WHERE kind = 'INSTRUMENT' AND id = ?"
            + " AND base_asset <> 0 ORDER BY sequence DESC", symbol.id());
        final ReadConnection.Mapper<Execution> mapper = row -> RowMappers.fill(row, symbol, base);
        final String select = "trade_id BETWEEN ? AND ? AND status <> 'BUSTED' AND ";
        final long firstId = Math.max(page.fromId(), firstTradeId(symbol, page.startNs()));
        final long lastId = lastTradeId(symbol, page.endNs());
        final ToLongFunction<Execution> timeNs = row -> row.order().changedNs();
        final List<Execution> found = new ArrayList<>();
        Predicate<Partition> partitions =
            sources().withTrades(symbol.id(), page).and(sources().during(enteredNs, Long.MAX_VALUE));
        final List<Owner> conditions = enteredNs < 0 ? List.of() : orderId == 0 ? List.of(owners)
            : List.of(new Owner("order_id = ?", List.of(orderId)));
        for (final Owner owner : conditions) {
            final Selection selection = new Selection(Table.FILLS, partitions,
                select + owner.condition() + (orderId == 0 ? " AND instrument = ?" : " AND instrument + 0 = ?"),
                Stream.of(List.of(firstId, lastId), owner.values(), List.of(symbol.id())).flatMap(List::stream)
                    .toArray());
            final List<Execution> own = sources().page(
                selection, orderId == 0 ? "trade_id, ordinal" : "trade_id", page.isForward(), page.limit() + 1, mapper);
            found.addAll(own);
            if (own.size() > page.limit()) {
                // The next owner rarely has fills, and would otherwise search every partition beyond this full page.
                partitions = partitions.and(page.isForward()
                    ? sources().during(0, timeNs.applyAsLong(own.get(page.limit())))
                    : sources().during(timeNs.applyAsLong(own.get(0)), Long.MAX_VALUE));
            }
        }
        found.sort(Comparator.comparingLong(row -> row.fill().tradeId()));
        final List<Execution> rows = page.cut(found, row -> row.fill().tradeId());
        requireTrades(symbol, page, Math.max(enteredNs, page.reachNs(rows, timeNs)), endNs(page, rows, timeNs),
            orderId != 0 || hasBound(page));
        return rows;
    }

    @Override
    public List<Amendment> amendments(final int session, final Symbol symbol, final long orderId, final Page page) {
        final Order order = wholeOrder(session, symbol, orderId);
        return order == null ? List.of() : sql.page("SELECT * FROM (SELECT *,"
            + " LAG(quantity) OVER (ORDER BY sequence + 0, ordinal) AS old_quantity FROM executions"
            + " WHERE order_id = ?" + sources().inPeriod(order.enteredNs(), order.changedNs())
            + ") a WHERE kind = 'AMENDED' AND execution_id >= ? AND old_quantity <> quantity",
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
        return wholeOrder(session, symbol, orderId) == null ? List.of() : sql.page(
            select + "order_id = ? AND match_id >= ?", "match_id", true, RowMappers::preventedMatch, orderId,
            page.fromId(), page.limit());
    }

    /** Returns the session's order or null, and throws if records of its lifetime are missing. */
    private Order wholeOrder(final int session, final Symbol symbol, final long orderId) {
        final OrderRow row = order(session, Map.of(symbol.id(), symbol), orderId, null);
        if (row != null) {
            final Order order = row.order();
            require(order.enteredNs(), order.isLive() ? Long.MAX_VALUE : order.changedNs(), true, gap -> true);
        }
        return row == null ? null : row.order();
    }

    @Override
    public List<Market.Trade> trades(final Symbol symbol, final Page page) {
        final Selection selection = new Selection(Table.TRADES, sources().withTrades(symbol.id(), page),
            "instrument = ? AND trade_id BETWEEN ? AND ? AND NOT is_off_book", symbol.id(),
            Math.max(page.fromId(), firstTradeId(symbol, page.startNs())), lastTradeId(symbol, page.endNs()));
        final List<Market.Trade> rows =
            sources().page(selection, "trade_id", page.isForward(), page.limit(), row -> RowMappers.trade(row, symbol));
        requireTrades(symbol, page, page.reachNs(rows, Market.Trade::timeNs), endNs(page, rows, Market.Trade::timeNs),
            hasBound(page));
        return rows;
    }

    @Override
    public List<Candles.Candle> candles(final Symbol symbol, final Interval interval, final Page page) {
        final List<Candles.Candle> rows = new CandleQuery(sql, symbol, interval, page).read();
        final ToLongFunction<Candles.Candle> openNs = candle -> TimeUnit.MILLISECONDS.toNanos(candle.openMs());
        final long lastMs = TimeUnit.NANOSECONDS.toMillis(endNs(page, rows, openNs));
        requireTrades(symbol, page, page.reachNs(rows, openNs),
            TimeUnit.MILLISECONDS.toNanos(interval.next(lastMs)) - 1, false);
        return rows;
    }

    private long firstTradeId(final Symbol symbol, final long fromNs) {
        return fromNs <= 0 ? 0
            : Objects.requireNonNullElse(tradeId(symbol, fromNs, Long.MAX_VALUE, true), Long.MAX_VALUE);
    }

    private long lastTradeId(final Symbol symbol, final long untilNs) {
        return untilNs == Long.MAX_VALUE ? Long.MAX_VALUE
            : Objects.requireNonNullElse(tradeId(symbol, 0, untilNs, false), 0L);
    }

    private Long tradeId(final Symbol symbol, final long fromNs, final long untilNs, final boolean isFirst) {
        return sources().one(new Selection(Table.TRADES, sources().during(fromNs, untilNs), "instrument = ?" + IN_TIME,
            symbol.id(), fromNs, untilNs), "time_ns, trade_id", isFirst, row -> row.getLong("trade_id"));
    }

    /** A request for the latest rows gets those that retention has left. */
    private static boolean hasBound(final Page page) {
        return page.isForward() || page.endNs() != Long.MAX_VALUE;
    }

    private static <T> long endNs(final Page page, final List<T> rows, final ToLongFunction<T> timeNs) {
        return page.isForward() && rows.size() >= page.limit() ? timeNs.applyAsLong(rows.get(rows.size() - 1))
            : page.endNs();
    }

    /** Trade ids are consecutive, which shows whether a gap has any trades of the instrument. */
    private void requireTrades(
        final Symbol symbol, final Page page, final long fromNs, final long untilNs, final boolean needsDropped) {
        require(Math.max(page.sinceNs(), fromNs), untilNs, needsDropped, gap -> gap.fromNs() == gap.untilNs()
            || firstTradeId(symbol, gap.untilNs()) > Math.max(page.fromId(), lastTradeId(symbol, gap.fromNs()) + 1));
    }

    /** Throws if a gap may have rows of the page. Old order ids do not rise, so by id any later gap may. */
    <T> List<T> complete(final Page page, final List<T> rows, final ToLongFunction<T> timeNs) {
        require(Math.max(page.sinceNs(), page.reachNs(rows, timeNs)),
            page.isById() ? page.endNs() : endNs(page, rows, timeNs), hasBound(page), gap -> true);
        return rows;
    }

    private <T> T certain(final T found) {
        if (found == null) {
            require(0, Long.MAX_VALUE, true, gap -> true);
        }
        return found;
    }

    private void require(
        final long fromNs, final long untilNs, final boolean needsDropped, final Predicate<Gap> matters) {
        for (final Gap gap : sql.rows("SELECT from_ns, until_ns FROM gaps WHERE missing = 'ALL' AND until_ns >= ?"
            + " AND from_ns <= ? ORDER BY first_sequence DESC", row -> new Gap(row.getLong(1), row.getLong(2)),
            fromNs, untilNs)) {
            if (matters.test(gap)) {
                throw HistoryException.incomplete(gap.untilNs());
            }
        }
        final long droppedNs = sources().droppedNs();
        if (needsDropped && droppedNs > 0 && droppedNs >= fromNs && matters.test(new Gap(0, droppedNs + 1))) {
            throw HistoryException.archived(droppedNs);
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
