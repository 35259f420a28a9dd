package io.everbook.console;

import io.everbook.feed.AuctionFacts;
import io.everbook.feed.FeedBook;
import io.everbook.feed.FollowedInstrument;
import io.everbook.feed.InstrumentFacts;
import io.everbook.feed.MarketDataListener;
import io.everbook.protocol.FeedInstrumentDecoder;
import io.everbook.protocol.FeedInstrumentRemovedDecoder;
import io.everbook.protocol.FeedTradeBustedDecoder;
import io.everbook.protocol.FeedTradeDecoder;
import io.everbook.protocol.Side;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Holds the order books, recent trades and auctions for the page. Numbers are sent as strings, because JavaScript would
 * round large values. The caller synchronises access.
 */
final class MarketView implements MarketDataListener {
    private static final int LEVELS = 100;
    private static final int TRADES = 20;

    private final NavigableMap<Integer, FollowedInstrument> instruments = new TreeMap<>();
    private final Map<Integer, Deque<List<String>>> trades = new HashMap<>();

    Map<String, Object> describe(final int wanted) {
        if (instruments.isEmpty()) {
            return Map.of("missing", "No instrument is defined yet.");
        }
        final FollowedInstrument shown = instruments.getOrDefault(wanted, instruments.firstEntry().getValue());
        final InstrumentFacts facts = shown.facts();
        return Map.of("instruments", List.copyOf(instruments.keySet()), "instrument", facts.id(),
            "state", facts.state(), "auction", auction(facts.auction()),
            "bids", levels(shown.book(), Side.BUY), "asks", levels(shown.book(), Side.SELL),
            "trades", List.copyOf(trades.getOrDefault(facts.id(), new ArrayDeque<>())));
    }

    private static String auction(final AuctionFacts auction) {
        return auction.price() == AuctionFacts.NO_PRICE || auction.quantity() == 0 ? "" : "Auction, " + auction.stage()
            + ": " + auction.quantity() + " at " + auction.price() + ", imbalance " + auction.imbalance();
    }

    private static List<List<String>> levels(final FeedBook book, final Side side) {
        return IntStream.range(0, Math.min(LEVELS, book.levels(side))).mapToObj(level ->
            texts(book.price(side, level), book.quantity(side, level), book.orders(side, level))).toList();
    }

    private static List<String> texts(final Object... values) {
        return Stream.of(values).map(String::valueOf).toList();
    }

    @Override
    public void onBooksReset() {
        instruments.clear();
        trades.clear();
    }

    @Override
    public void onInstrument(final FollowedInstrument instrument, final FeedInstrumentDecoder message) {
        instruments.put(instrument.facts().id(), instrument);
    }

    @Override
    public void onInstrumentRemoved(final FollowedInstrument instrument, final FeedInstrumentRemovedDecoder message) {
        instruments.remove(instrument.facts().id());
        trades.remove(instrument.facts().id());
    }

    @Override
    public void onTrade(final FollowedInstrument instrument, final FeedTradeDecoder trade) {
        final Deque<List<String>> last = trades.computeIfAbsent(instrument.facts().id(), id -> new ArrayDeque<>());
        if (last.size() == TRADES) {
            last.removeLast();
        }
        last.addFirst(texts(trade.tradeId(), trade.price(), trade.quantity()));
    }

    @Override
    public void onTradeBusted(final FollowedInstrument instrument, final FeedTradeBustedDecoder bust) {
        trades.getOrDefault(instrument.facts().id(), new ArrayDeque<>())
            .removeIf(trade -> trade.get(0).equals(Long.toString(bust.tradeId())));
    }
}
