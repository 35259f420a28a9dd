package io.everbook.engine.reference;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.TimeInForce;

import java.util.Set;

/**
 * What order types, times in force and states have in common.
 */
final class Kinds {
    static final Set<OrderType> STOPS = Set.of(
        OrderType.STOP, OrderType.STOP_LIMIT, OrderType.MARKET_IF_TOUCHED, OrderType.LIMIT_IF_TOUCHED);
    static final Set<OrderType> TRAILING = Set.of(OrderType.TRAILING_STOP, OrderType.TRAILING_STOP_LIMIT);
    static final Set<OrderType> WITH_LIMIT = Set.of(
        OrderType.LIMIT, OrderType.STOP_LIMIT, OrderType.LIMIT_IF_TOUCHED, OrderType.TRAILING_STOP_LIMIT);
    static final Set<OrderType> PROTECTABLE = Set.of(
        OrderType.MARKET, OrderType.STOP, OrderType.MARKET_IF_TOUCHED, OrderType.TRAILING_STOP);
    static final Set<TimeInForce> RESTING = Set.of(TimeInForce.GTC, TimeInForce.DAY, TimeInForce.GTD);
    static final Set<TimeInForce> OF_AUCTIONS = Set.of(TimeInForce.AT_OPEN, TimeInForce.AT_CLOSE);
    static final Set<InstrumentState> COLLECTING = Set.of(
        InstrumentState.PRE_OPEN, InstrumentState.OPENING_AUCTION, InstrumentState.CLOSING_AUCTION);
    static final Set<InstrumentState> MATCHING = Set.of(
        InstrumentState.CONTINUOUS, InstrumentState.POST_ONLY, InstrumentState.LIMIT_ONLY);

    private Kinds() {
    }

    static boolean isParked(final OrderType type) {
        return STOPS.contains(type) || TRAILING.contains(type);
    }
}
