package io.everbook.engine.match;

import io.everbook.engine.book.Book;
import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.table.Budget;
import io.everbook.engine.table.LongTable;
import io.everbook.protocol.CallPrices;
import io.everbook.protocol.CallTies;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/**
 * Determines an auction's uncrossing price (AUC-1) without changing the book. The criteria are, in order: the largest
 * executable volume; the smallest surplus; the highest price if all surplus is on the buy side, or the lowest if it is
 * on the sell side; the price closest to the reference; the lowest price. Full open quantities count, and sums saturate
 * at {@link Long#MAX_VALUE}.
 *
 * <p>The search reads one level at a time and can pause between any two.
 */
public final class AuctionPrice {
    private static final long NO_PRICE = InstrumentRules.NO_PRICE;
    private static final int BUY = Side.BUY.value();
    private static final int SELL = Side.SELL.value();

    private final Pairing pairing;
    /** Entry i is what market orders and the best i bid levels buy together. */
    private final LongTable demand = new LongTable();
    private Stage stage = Stage.IDLE;
    private long progress;
    private int bid;
    private int ask;
    private int bidLevels;
    private long bought;
    private long supply;
    private long nextTick;
    private long price;
    private long quantity;
    private long imbalance;
    private long bestVolume;
    private long leastSurplus;
    private long lowestTied;
    private long highestTied;
    private long highestWithBuyers;
    private long lowestWithSellers;

    public AuctionPrice(final OrderSlab slab) {
        pairing = new Pairing(slab);
    }

    /**
     * Starts or continues a search. The book must not change until the search is finished.
     *
     * @param instrument whose orders are to trade.
     * @param isExact whether a volume beyond 63 bits is maximised exactly.
     * @param budget pays for each level.
     */
    public boolean find(final Instrument instrument, final boolean isExact, final Budget budget) {
        do {
            advance(instrument, isExact);
            budget.spend(1);
        } while (stage != Stage.IDLE && !budget.isSpent());
        return stage == Stage.IDLE;
    }

    /** {@return how many steps an unfinished search has made, or 0} */
    public long progress() {
        return progress;
    }

    /**
     * Repeats that many steps on a restored book, so that a snapshot needs nothing else of the search.
     *
     * @param steps what {@link #progress()} returned.
     */
    public void restore(final Instrument instrument, final long steps) {
        for (long step = 0; step < steps && progress == step; step++) {
            advance(instrument, true);
        }
    }

    private void advance(final Instrument instrument, final boolean isExact) {
        final Book book = instrument.book();
        stage = switch (stage) {
            case IDLE -> start(instrument, book);
            case SUM_DEMAND -> sumDemand(book.side(BUY), book.side(SELL));
            case TRY_PRICES -> hasCandidate()
                ? tryNext(instrument, book.side(BUY), book.side(SELL)) : choose(instrument, isExact);
            case PAIR -> pair(book);
            case MEASURE -> measure(book.side(BUY), book.side(SELL));
        };
        progress = stage == Stage.IDLE ? 0 : progress + 1;
    }

    private Stage start(final Instrument instrument, final Book book) {
        quantity = 0;
        imbalance = 0;
        bestVolume = 0;
        bidLevels = 0;
        rewind(book);
        demand.set(0, bought);
        nextTick = referenceTick(instrument) == NO_PRICE ? Long.MAX_VALUE : referenceTick(instrument);
        if (bid != BookSide.NONE || ask != BookSide.NONE) {
            return Stage.SUM_DEMAND;
        }
        price = Math.min(bought, supply) > 0 ? instrument.reference() : NO_PRICE;
        return price == NO_PRICE ? Stage.IDLE : Stage.MEASURE;
    }

    private void rewind(final Book book) {
        bid = book.side(BUY).best();
        ask = book.side(SELL).best();
        bought = book.market(BUY).quantity();
        supply = book.market(SELL).quantity();
    }

    /** Sums the bids from the best price down, while there is supply at their price. */
    private Stage sumDemand(final BookSide bids, final BookSide asks) {
        if (bid != BookSide.NONE && (supply > 0 || asks.isReachedBy(asks.key(bids.price(bid))))) {
            bought = sum(bought, bids.quantity(bid));
            demand.set(++bidLevels, bought);
            bid = bids.worseThan(bid);
            return Stage.SUM_DEMAND;
        }
        bid = bid == BookSide.NONE ? bids.worst() : bids.betterThan(bid);
        return Stage.TRY_PRICES;
    }

    /** Demand falls as the price rises, so no higher price can do better once it is below the best volume. */
    private boolean hasCandidate() {
        return (bid != BookSide.NONE || ask != BookSide.NONE) && demand.get(bidLevels) >= Math.max(1, bestVolume);
    }

    /** Tries the next limit, the lowest first, and the ticks below it where those count (AUC-4). */
    private Stage tryNext(final Instrument instrument, final BookSide bids, final BookSide asks) {
        final long candidate = bid != BookSide.NONE && (ask == BookSide.NONE || bids.price(bid) <= asks.price(ask))
            ? bids.price(bid) : asks.price(ask);
        if (countsTicks(instrument) && nextTick < candidate) {
            considerTicks(instrument.ceiling(nextTick), instrument.floor(candidate - 1), demand.get(bidLevels), supply);
        }
        nextTick = candidate + 1;
        if (ask != BookSide.NONE && asks.price(ask) == candidate) {
            addSupply(asks);
        }
        consider(candidate, demand.get(bidLevels), supply);
        if (bid != BookSide.NONE && bids.price(bid) == candidate) {
            bid = bids.betterThan(bid);
            bidLevels--;
        }
        return Stage.TRY_PRICES;
    }

    private void addSupply(final BookSide asks) {
        supply = sum(supply, asks.quantity(ask));
        ask = asks.worseThan(ask);
    }

    private static boolean countsTicks(final Instrument instrument) {
        return instrument.terms().callPrices() == CallPrices.TICKS;
    }

    private Stage choose(final Instrument instrument, final boolean isExact) {
        final long reference = referenceTick(instrument);
        if (countsTicks(instrument) && reference > nextTick - 1) {
            considerTicks(instrument.ceiling(nextTick), reference, demand.get(0), supply);
        }
        price = bestVolume > 0 ? chosen(instrument) : NO_PRICE;
        rewind(instrument.book());
        if (isExact && bestVolume == Long.MAX_VALUE) {
            pairing.begin(instrument.book());
            return Stage.PAIR;
        }
        return price == NO_PRICE ? Stage.IDLE : Stage.MEASURE;
    }

    private Stage pair(final Book book) {
        if (!pairing.hasNext()) {
            return Stage.MEASURE;
        }
        price = pairing.next(book, price);
        return Stage.PAIR;
    }

    private Stage measure(final BookSide bids, final BookSide asks) {
        if (bid != BookSide.NONE && bids.price(bid) >= price) {
            bought = sum(bought, bids.quantity(bid));
            bid = bids.worseThan(bid);
        } else if (ask != BookSide.NONE && asks.price(ask) <= price) {
            addSupply(asks);
        } else {
            quantity = Math.min(bought, supply);
            imbalance = bought - supply;
            return Stage.IDLE;
        }
        return Stage.MEASURE;
    }

    /**
     * The price.
     *
     * @return {@link InstrumentRules#NO_PRICE} if nothing trades.
     */
    public long price() {
        return price;
    }

    /**
     * How much trades at the price.
     *
     * @return in quantity units.
     */
    public long quantity() {
        return quantity;
    }

    /**
     * Returns demand minus supply at the auction price.
     *
     * @return a positive value for a buy surplus.
     */
    public long imbalance() {
        return imbalance;
    }

    /**
     * Market orders can also trade outside the limit prices, up to a reference price that is valid for the instrument.
     */
    private static long referenceTick(final Instrument instrument) {
        final long tick = instrument.floor(instrument.reference());
        return instrument.reference() != NO_PRICE && instrument.priceFault(tick) == Reason.NONE ? tick : NO_PRICE;
    }

    /** All ticks between two limit prices give the same volume, so only the lowest and the highest are evaluated. */
    private void considerTicks(final long lowest, final long highest, final long buys, final long sells) {
        if (lowest <= highest) {
            consider(lowest, buys, sells);
            consider(highest, buys, sells);
        }
    }

    private void consider(final long candidate, final long buys, final long sells) {
        final long volume = Math.min(buys, sells);
        final long surplus = buys - sells;
        if (volume > bestVolume || volume == bestVolume && volume > 0 && Math.abs(surplus) < leastSurplus) {
            bestVolume = volume;
            leastSurplus = Math.abs(surplus);
            lowestTied = candidate;
            highestWithBuyers = NO_PRICE;
            lowestWithSellers = NO_PRICE;
        } else if (volume < bestVolume || volume == 0 || Math.abs(surplus) > leastSurplus) {
            return;
        }
        highestTied = candidate;
        highestWithBuyers = surplus > 0 ? candidate : highestWithBuyers;
        lowestWithSellers = surplus < 0 && lowestWithSellers == NO_PRICE ? candidate : lowestWithSellers;
    }

    /** The surplus falls as the price rises: buyers are left at the lower of the tied prices, sellers at the higher. */
    private long chosen(final Instrument instrument) {
        if (highestWithBuyers == highestTied) {
            return highestTied;
        }
        if (lowestWithSellers == lowestTied) {
            return lowestTied;
        }
        return leastSurplus > 0 && instrument.terms().callTies() == CallTies.TURN
            ? nearReference(instrument, highestWithBuyers, lowestWithSellers)
            : nearReference(instrument, lowestTied, highestTied);
    }

    private static long nearReference(final Instrument instrument, final long lowest, final long highest) {
        final long reference = instrument.reference();
        return reference == NO_PRICE ? lowest : instrument.floor(Math.max(lowest, Math.min(reference, highest)));
    }

    private static long sum(final long a, final long b) {
        return a + b < 0 ? Long.MAX_VALUE : a + b;
    }

    private enum Stage { IDLE, SUM_DEMAND, TRY_PRICES, PAIR, MEASURE }
}
