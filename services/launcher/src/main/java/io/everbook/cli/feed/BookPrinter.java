package io.everbook.cli.feed;

import io.everbook.api.InstrumentDecimals;
import io.everbook.cli.support.Report;
import io.everbook.cli.support.VenueNames;
import io.everbook.feed.FeedBook;
import io.everbook.feed.FollowedInstrument;
import io.everbook.feed.InstrumentFacts;
import io.everbook.feed.MarketDataListener;
import io.everbook.feed.ReceiverState;
import io.everbook.protocol.FeedInstrumentDecoder;
import io.everbook.protocol.FeedTradeDecoder;
import io.everbook.protocol.MissedTradeDecoder;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Side;
import io.everbook.site.aeron.validation.PlainText;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Prints order books at a limited rate, with the asks above the bids. Not thread-safe. */
final class BookPrinter implements MarketDataListener {
    private final Map<Integer, FollowedInstrument> instruments = new TreeMap<>();
    private final Report report;
    private final String only;
    private final int depth;
    private final long intervalNs;
    private FetchTrades missed = (from, to) -> { };
    private boolean changed;
    private boolean whole;
    private long nextNs = System.nanoTime();
    private long sequence;
    private long trades;

    BookPrinter(final Report report, final String only, final int depth, final long intervalNs) {
        this.report = report;
        this.only = only;
        this.depth = depth;
        this.intervalNs = intervalNs;
    }

    /** Fetches the trades of a range of records. */
    @FunctionalInterface
    interface FetchTrades {
        void fetch(long fromSequence, long toSequence);
    }

    void fetchMissedTradesBy(final FetchTrades fetch) {
        missed = fetch;
    }

    void poll(final long nowNs) {
        if (changed && whole && nowNs - nextNs >= 0) {
            nextNs = nowNs + intervalNs;
            print();
        }
    }

    void print() {
        changed = false;
        selected().forEach(this::print);
        if (only != null && whole && selected().isEmpty()) {
            report.line("there is no instrument with the symbol or id '%s' at sequence %d", only, sequence);
        }
    }

    private List<FollowedInstrument> selected() {
        final List<FollowedInstrument> named = instruments.values().stream()
            .filter(each -> only == null || VenueNames.isSame(NameKind.INSTRUMENT, each.facts().symbol(), only))
            .toList();
        final int id = only == null ? 0 : VenueNames.number(only).orElse(0);
        return named.isEmpty() ? instruments.values().stream().filter(each -> each.facts().id() == id).toList() : named;
    }

    /** Returns the symbol and the decimals of every book. */
    Map<String, Object> definitions() {
        final Map<String, Object> all = new TreeMap<>();
        selected().stream().map(FollowedInstrument::facts).forEach(facts -> all.put(String.valueOf(facts.id()),
            new TreeMap<>(Map.of("symbol", facts.symbol(), "priceDecimals", facts.decimals().price(),
                "quantityDecimals", facts.decimals().quantity()))));
        return all;
    }

    private void print(final FollowedInstrument instrument) {
        final InstrumentFacts facts = instrument.facts();
        final InstrumentDecimals places = facts.decimals();
        report.line("%ninstrument %s  %s  sequence %d  trades %d",
            facts.symbol().isEmpty() ? facts.id() : PlainText.of(facts.symbol()), facts.state(), sequence, trades);
        final FeedBook book = instrument.book();
        for (int level = Math.min(depth, book.levels(Side.SELL)) - 1; level >= 0; level--) {
            report.line("%30s %12s x %-10s", "", VenueNames.decimal(book.price(Side.SELL, level), places.price()),
                VenueNames.decimal(book.quantity(Side.SELL, level), places.quantity()));
        }
        for (int level = 0; level < Math.min(depth, book.levels(Side.BUY)); level++) {
            report.line("%12s x %-14s", VenueNames.decimal(book.quantity(Side.BUY, level), places.quantity()),
                VenueNames.decimal(book.price(Side.BUY, level), places.price()));
        }
    }

    /** Returns every book, with each level as price, quantity and order count. */
    Map<String, Object> books() {
        final Map<String, Object> books = new TreeMap<>();
        selected().forEach(instrument -> books.put(String.valueOf(instrument.facts().id()), Map.of(
            "bids", levels(instrument.book(), Side.BUY), "asks", levels(instrument.book(), Side.SELL))));
        return books;
    }

    private List<List<Long>> levels(final FeedBook book, final Side side) {
        final List<List<Long>> levels = new ArrayList<>();
        for (int level = 0; level < Math.min(depth, book.levels(side)); level++) {
            levels.add(List.of(
                book.price(side, level), book.quantity(side, level), (long) book.orders(side, level)));
        }
        return levels;
    }

    long trades() {
        return trades;
    }

    @Override
    public void onReceiverState(final ReceiverState before, final ReceiverState now, final String why) {
        report.line("%s: %s", now, why);
    }

    @Override
    public void onBooksReset() {
        instruments.clear();
        whole = false;
    }

    @Override
    public void onInstrument(final FollowedInstrument instrument, final FeedInstrumentDecoder message) {
        instruments.put(instrument.facts().id(), instrument);
    }

    @Override
    public void onTrade(final FollowedInstrument instrument, final FeedTradeDecoder message) {
        trades++;
    }

    @Override
    public void onTradesMissed(final long fromSequence, final long toSequence) {
        missed.fetch(fromSequence, toSequence);
    }

    @Override
    public void onMissedTrade(final MissedTradeDecoder trade) {
        trades += trade.busted() == 0 ? 1 : 0;
    }

    @Override
    public void onMissedTradesEnd(final long fromSequence, final long toSequence, final String missing) {
        report.line("recovered the trades of sequences %d to %d%s", fromSequence, toSequence,
            missing == null ? "" : "; missing: " + missing);
    }

    @Override
    public void onEndOfEvent(final long newSequence, final long timeNs) {
        sequence = newSequence;
        changed = true;
        whole = true;
    }
}
