package io.everbook.console;

import io.everbook.api.InstrumentDecimals;
import io.everbook.api.NameSyntax;
import io.everbook.feed.AuctionFacts;
import io.everbook.feed.FeedBook;
import io.everbook.feed.FollowedInstrument;
import io.everbook.feed.InstrumentFacts;
import io.everbook.feed.MarketDataListener;
import io.everbook.feed.TradeFlags;
import io.everbook.protocol.FeedInstrumentDecoder;
import io.everbook.protocol.FeedInstrumentRemovedDecoder;
import io.everbook.protocol.FeedTradeBustedDecoder;
import io.everbook.protocol.FeedTradeDecoder;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Side;

import java.math.BigDecimal;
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

    Map<String, Object> describe(final String wanted) {
        if (instruments.isEmpty()) {
            return Map.of("missing", "No instrument is defined yet.");
        }
        final FollowedInstrument shown = instruments.values().stream()
            .filter(each -> wanted.equals(Integer.toString(each.facts().id()))).findFirst()
            .or(() -> instruments.values().stream().filter(each -> hasSymbol(each.facts(), wanted)).findFirst())
            .orElse(instruments.firstEntry().getValue());
        final InstrumentFacts facts = shown.facts();
        return Map.of("instruments", List.copyOf(instruments.keySet()), "instrument", facts.id(),
            "symbols", instruments.values().stream().map(each -> each.facts().symbol()).toList(),
            "state", facts.state(), "auction", auction(facts.auction(), facts.decimals()),
            "bids", levels(shown, Side.BUY), "asks", levels(shown, Side.SELL),
            "trades", List.copyOf(trades.getOrDefault(facts.id(), new ArrayDeque<>())));
    }

    private static boolean hasSymbol(final InstrumentFacts facts, final String symbol) {
        return !facts.symbol().isEmpty() && NameSyntax
            .key(NameKind.INSTRUMENT, facts.symbol()).equals(NameSyntax.key(NameKind.INSTRUMENT, symbol));
    }

    private static String auction(final AuctionFacts auction, final InstrumentDecimals places) {
        return auction.price() == AuctionFacts.NO_PRICE || auction.quantity() == 0 ? "" : "Auction, " + auction.stage()
            + ": " + decimal(auction.quantity(), places.quantity()) + " at " + decimal(auction.price(), places.price())
            + ", imbalance " + decimal(auction.imbalance(), places.quantity());
    }

    private static List<List<String>> levels(final FollowedInstrument instrument, final Side side) {
        final FeedBook book = instrument.book();
        final InstrumentDecimals places = instrument.facts().decimals();
        return IntStream.range(0, Math.min(LEVELS, book.levels(side))).mapToObj(level -> texts(
            decimal(book.price(side, level), places.price()), decimal(book.quantity(side, level), places.quantity()),
            book.orders(side, level))).toList();
    }

    private static String decimal(final long units, final int places) {
        return BigDecimal.valueOf(units, places).toPlainString();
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
        if (TradeFlags.isOffBook(trade)) {
            return;
        }
        final Deque<List<String>> last = trades.computeIfAbsent(instrument.facts().id(), id -> new ArrayDeque<>());
        if (last.size() == TRADES) {
            last.removeLast();
        }
        final InstrumentDecimals places = instrument.facts().decimals();
        last.addFirst(texts(
            trade.tradeId(), decimal(trade.price(), places.price()), decimal(trade.quantity(), places.quantity())));
    }

    @Override
    public void onTradeBusted(final FollowedInstrument instrument, final FeedTradeBustedDecoder bust) {
        trades.getOrDefault(instrument.facts().id(), new ArrayDeque<>())
            .removeIf(trade -> trade.get(0).equals(Long.toString(bust.tradeId())));
    }
}
