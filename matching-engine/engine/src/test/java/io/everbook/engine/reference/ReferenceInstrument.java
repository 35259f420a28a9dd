package io.everbook.engine.reference;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * An instrument and its book: two lists, best order first, each price in time order with what is hidden last; beside
 * them the market orders of a call, and what is parked.
 */
final class ReferenceInstrument {
    static final long NEVER = Long.MAX_VALUE;

    final int id;
    final List<ReferenceOrder> bids = new ArrayList<>();
    final List<ReferenceOrder> asks = new ArrayList<>();
    final List<ReferenceOrder> marketBids = new ArrayList<>();
    final List<ReferenceOrder> marketAsks = new ArrayList<>();
    final List<ReferenceOrder> parked = new ArrayList<>();
    /** Time and price of each trade that the breaker looks back at. */
    final List<long[]> window = new ArrayList<>();
    ReferenceRules rules = ReferenceRules.none();
    ReferenceTerms terms = ReferenceTerms.NONE;
    /** By account, how often its position has changed its sign. */
    final Map<Integer, Integer> endedPositions = new HashMap<>();
    /** By account. */
    final Map<Integer, Long> positions = new HashMap<>();
    /** A trade for the generator to aim a bust at; 0: none. */
    long tradeOfClosedAccount;
    /** The best bid and offer that its pegs went by last; null: they are yet to. */
    List<Long> followed;
    int limitOptions;
    int mostParts = ReferenceCounts.MOST_PARTS;
    int mostParked = Integer.MAX_VALUE;
    int mostPegs = 20;
    boolean isClosingOnly;
    /** For the generator, which corrects it. */
    long lastUnsettledTrade;
    int lastDisabledAccount;
    long tickSize;
    long lotSize;
    long minPrice;
    long maxPrice;
    long minQuantity;
    long maxQuantity;
    long lastTradeId;
    long lastPreventedMatchId;
    long lastPrice = NULL;
    InstrumentState state;
    long scheduledAt = NEVER;
    InstrumentState scheduledState;
    long indicativeAt = NEVER;
    /** From when the band no longer extends its auction (AUC-5). */
    long extendedUntil = NEVER;
    /** How many auctions the engine has started in a row, and until when a further one would count (AUC-6). */
    int auctionsInARow;
    long rowLastsUntil;
    boolean isInOwnAuction;
    /** The operator's transition that follows the engine's own auction, or null. */
    InstrumentState afterAuction;
    long afterAuctionAt;

    ReferenceInstrument(final int id) {
        this.id = id;
    }

    List<ReferenceOrder> side(final Side side) {
        return side == Side.BUY ? bids : asks;
    }

    List<ReferenceOrder> marketSide(final Side side) {
        return side == Side.BUY ? marketBids : marketAsks;
    }

    List<ReferenceOrder> opposite(final Side side) {
        return side == Side.BUY ? asks : bids;
    }

    boolean restsAt(final long timeNs) {
        return auctionsInARow == 3 && (isInOwnAuction || timeNs < rowLastsUntil);
    }

    boolean collects() {
        return Kinds.COLLECTING.contains(state);
    }

    boolean matches() {
        return Kinds.MATCHING.contains(state);
    }

    /** What bands and stops are measured by; null: nothing. */
    long reference() {
        return lastPrice == NULL ? rules.staticPrice() : lastPrice;
    }

    long tickAt(final long price) {
        return terms.rows().stream().filter(row -> row[0] <= price).mapToLong(row -> row[1])
            .reduce(tickSize, (below, tick) -> tick);
    }

    /** The tick at a price, or the next below or above it; the other where there is no such number. */
    long rounded(final long price, final boolean down) {
        final BigInteger tick = Sums.big(tickAt(price));
        final BigInteger below = Sums.floor(Sums.big(price), tick).multiply(tick);
        final BigInteger above = below.equals(Sums.big(price)) ? below : below.add(tick);
        return (above.bitLength() > 63 || down && below.abs().bitLength() <= 63 ? below : above).longValueExact();
    }

    /** Where an order rests that may go up to a price. */
    long restingPrice(final boolean buy, final long price) {
        return rounded(buy ? Math.min(price, maxPrice) : Math.max(price, minPrice), buy);
    }

    boolean takes(final long price) {
        return price % tickAt(price) == 0 && price >= minPrice && price <= maxPrice;
    }

    /** Every live order: bids best first, offers best first, market orders of a call, parked by entry. */
    List<ReferenceOrder> orders() {
        return Stream.of(bids, asks, marketBids, marketAsks,
                parked.stream().sorted((a, b) -> Long.compare(a.entryNumber, b.entryNumber)).toList())
            .flatMap(List::stream).toList();
    }
}
