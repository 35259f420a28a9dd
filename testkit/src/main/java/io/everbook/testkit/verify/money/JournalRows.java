package io.everbook.testkit.verify.money;

import io.everbook.api.Epoch;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.BalanceChange;
import io.everbook.protocol.BalanceChangedDecoder;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.Side;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rows that the history tables must have for the scenario's market, in the engine's units. They come from the
 * recorded events alone, without the code of the writer, the gateway or the engine. Not thread-safe.
 */
final class JournalRows implements EventListener {
    private static final long EXECUTION_IDS_PER_GENERATION = 100_000_000_000_000L;
    private static final long[] CANDLE_LENGTHS_MS = {1_000, 60_000, 3_600_000, 86_400_000};

    private final Map<HistoryTable, List<String>> rows = new EnumMap<>(HistoryTable.class);
    private final Map<Long, Order> orders = new HashMap<>();
    private final Map<Long, Long> firstSides = new HashMap<>();
    private final List<Trade> trades = new ArrayList<>();
    private final RecordView record = new RecordView();
    private final long after;

    record Trade(long id, long timeMs, long price, long quantity, boolean isBuyerMaker) {
    }

    private static final class Order {
        private String entry;
        private int account;
        private long price;
        private long quantity;
        private long executed;
        private long value;
        private long changedAt;
        private String state;
    }

    /** Reads a journal up to the last sequence, and keeps the rows that were added or changed after the other. */
    JournalRows(final Path journal, final long after, final long last) {
        this.after = after;
        final EventDispatcher dispatcher = new EventDispatcher();
        try (JournalReader reader = JournalReader.open(journal)) {
            for (long sequence = 1; sequence <= last; sequence++) {
                if (!reader.next(record)) {
                    throw new EverbookException(
                        "the database has sequence " + last + ", but " + journal + " ends at " + (sequence - 1));
                }
                dispatcher.dispatchAll(record.buffer(), record.eventsOffset(), record.eventsLength(), this);
            }
        }
        orders.values().stream().filter(order -> order.changedAt > after)
            .forEach(order -> of(HistoryTable.ORDERS).add(row(order.entry, order.state)));
        for (final long lengthMs : CANDLE_LENGTHS_MS) {
            trades.stream().collect(Collectors.groupingBy(trade -> trade.timeMs - trade.timeMs % lengthMs))
                .forEach((openMs, within) -> of(HistoryTable.CANDLES).add(row(lengthMs, openMs, candle(within))));
        }
    }

    /** Returns a table's rows, with the columns that {@link HistoryTable} selects. */
    List<String> of(final HistoryTable table) {
        return rows.computeIfAbsent(table, absent -> new ArrayList<>());
    }

    List<Trade> trades() {
        return trades;
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        final Order order = new Order();
        order.account = event.header().session();
        order.entry = row(record.sequence(), record.timeNs(), event.orderId(), event.header().session(), order.account,
            event.instrument(), event.side(), event.orderType(), event.timeInForce());
        order.price = event.price();
        order.quantity = event.quantity();
        orders.put(event.orderId(), order);
        execution(event.header(), event.orderId(), "ACCEPTED", null, null);
    }

    @Override
    public void onOrderAmended(final OrderAmendedDecoder event) {
        orders.get(event.orderId()).price = event.price();
        orders.get(event.orderId()).quantity = event.quantity();
        execution(event.header(), event.orderId(), "AMENDED", null, null);
    }

    @Override
    public void onOrderCancelled(final OrderCancelledDecoder event) {
        execution(event.header(), event.orderId(), "ENDED", null, event.reason());
    }

    @Override
    public void onOrderExpired(final OrderExpiredDecoder event) {
        execution(event.header(), event.orderId(), "ENDED", null, event.reason());
    }

    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        final Order order = orders.get(event.orderId());
        final long value = event.price() * event.quantity();
        final boolean buys = event.side() == Side.BUY;
        final String terms = row(event.instrument(), event.tradeId(), event.price(), event.quantity(), value, "TRADED");
        order.executed += event.quantity();
        order.value += value;
        execution(event.header(), event.orderId(), "TRADED", event.tradeId(), null);
        add(HistoryTable.FILLS,
            terms, event.orderId(), event.header().session(), order.account, event.side(), event.liquidity(), 0);
        add(HistoryTable.POSTINGS,
            "ACCOUNT", order.account, MoneyMarket.BASE, buys ? event.quantity() : -event.quantity(), "TRADE");
        add(HistoryTable.POSTINGS, "ACCOUNT", order.account, MoneyMarket.QUOTE, buys ? -value : value, "TRADE");

        final Long other = firstSides.put(event.tradeId(), event.orderId());
        if (other != null) {
            final boolean isBuyerMaker = event.liquidity() == (buys ? Liquidity.MAKER : Liquidity.TAKER);
            add(HistoryTable.TRADES,
                terms, isBuyerMaker, buys ? row(event.orderId(), other) : row(other, event.orderId()));
            trades.add(new Trade(event.tradeId(), TimeUnit.NANOSECONDS.toMillis(record.timeNs()), event.price(),
                event.quantity(), isBuyerMaker));
        }
    }

    @Override
    public void onBalanceChanged(final BalanceChangedDecoder event) {
        final BalanceChange kind = event.change();
        if (event.duplicate() == 0 && kind != BalanceChange.HOLD && kind != BalanceChange.RETURN) {
            add(HistoryTable.POSTINGS, "ACCOUNT", event.account(), event.asset(), event.amount(), kind);
            if (kind != BalanceChange.WITHDRAWAL_FEE && kind != BalanceChange.TRANSFER) {
                add(HistoryTable.POSTINGS, "CHANNEL", event.counterparty(), event.asset(), -event.amount(), kind);
            }
        }
    }

    private void execution(
        final EventHeaderDecoder header, final long id, final String kind, final Long tradeId, final EndReason end) {
        final Order order = orders.get(id);
        final String state = row(order.price, order.quantity, order.executed, order.value, status(order, end), end);
        final long offset = Epoch.generation(record.epoch()) / Epoch.SITES * EXECUTION_IDS_PER_GENERATION;
        order.changedAt = record.sequence();
        order.state = row(record.timeNs(), state);
        add(HistoryTable.EXECUTIONS, id, offset + header.executionId(), kind, tradeId, state);
    }

    private static String status(final Order order, final EndReason end) {
        if (end == null) {
            return order.executed == 0 ? "NEW" : order.executed < order.quantity ? "PARTIALLY_FILLED" : "FILLED";
        }
        return end == EndReason.REQUESTED ? "CANCELED" : end == EndReason.SELF_TRADE ? "EXPIRED_IN_MATCH" : "EXPIRED";
    }

    private static String candle(final List<Trade> within) {
        final Trade first = within.get(0);
        final Trade last = within.get(within.size() - 1);
        final LongSummaryStatistics prices = within.stream().mapToLong(Trade::price).summaryStatistics();
        return row(first.price, prices.getMax(), prices.getMin(), last.price, volumes(within),
            volumes(within.stream().filter(trade -> !trade.isBuyerMaker).toList()), within.size(), first.id, last.id);
    }

    private static String volumes(final List<Trade> some) {
        return row(some.stream().mapToLong(Trade::quantity).sum(),
            some.stream().mapToLong(trade -> trade.price * trade.quantity).sum());
    }

    private void add(final HistoryTable table, final Object... values) {
        if (record.sequence() > after) {
            of(table).add(row(record.sequence(), record.timeNs(), row(values)));
        }
    }

    private static String row(final Object... values) {
        return Stream.of(values).map(String::valueOf).collect(Collectors.joining(" "));
    }
}
