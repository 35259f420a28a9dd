package io.everbook.engine.reference;

import java.util.Comparator;
import java.util.Set;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * An order as its events tell of it.
 */
final class LedgerOrder {
    static final Comparator<LedgerOrder> PRIORITY = Comparator
        .comparing((LedgerOrder order) -> order.buy ? -order.price : order.price)
        .thenComparing(order -> order.hidden)
        .thenComparing(order -> order.rank);
    private static final Set<String> PARKED = Set.of("STOP", "STOP_LIMIT", "MARKET_IF_TOUCHED", "LIMIT_IF_TOUCHED",
        "TRAILING_STOP", "TRAILING_STOP_LIMIT");

    final long id;
    final int session;
    final int instrument;
    final boolean buy;
    final String type;
    final String timeInForce;
    final int execInst;
    ClientId clientId;
    Place place;
    /** A leg that waits for its working order to fill. */
    boolean pending;
    long price;
    long original;
    long executed;
    long prevented;
    long ended;
    long rank;
    /** What shows, by the newest event that said so. */
    long tip;
    boolean hidden;
    /** Whether its instructions hide it; {@link #hidden} is set only once it rests. */
    boolean displaysNothing;

    LedgerOrder(final Event accepted, final ClientId clientId) {
        this.id = accepted.number("orderId");
        this.session = accepted.integer("session");
        this.instrument = accepted.integer("instrument");
        this.buy = "BUY".equals(accepted.text("side"));
        this.type = accepted.text("orderType");
        this.timeInForce = accepted.text("timeInForce");
        this.execInst = accepted.integer("execInst");
        this.clientId = clientId;
        this.price = accepted.number("price");
        this.original = accepted.number("quantity");
        this.place = PARKED.contains(type) ? Place.PARKED : Place.TAKING;
    }

    long open() {
        return original - executed - prevented - ended;
    }

    boolean isMarket() {
        return price == NULL;
    }

    boolean isPostOnly() {
        return (execInst & ReferenceOrder.POST_ONLY) != 0;
    }

    boolean isSpecial() {
        return (execInst & ReferenceOrder.SPECIAL) != 0;
    }

    boolean isStop() {
        return PARKED.contains(type);
    }

    boolean allows(final long tradePrice) {
        return isMarket() || (buy ? tradePrice <= price : tradePrice >= price);
    }

    String ownersName() {
        return session + " " + clientId;
    }

    @Override
    public String toString() {
        return Long.toHexString(id) + (buy ? " buy " : " sell ") + open() + " at " + price + " " + place;
    }

    /**
     * Where an order is.
     */
    enum Place {
        /** On its way through the book, or just come to rest without an event. */
        TAKING,
        /** At a price. */
        RESTING,
        /** Among the market orders of a call. */
        CALLED,
        /** A stop, or a leg that waits. */
        PARKED
    }
}
