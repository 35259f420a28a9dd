package io.everbook.engine.reference;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.TimeInForce;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * An order type with a time in force, and which of them a state takes.
 */
record Terms(OrderType type, TimeInForce timeInForce) {
    private static final Map<InstrumentState, List<Terms>> LEGAL = new EnumMap<>(InstrumentState.class);

    static {
        for (final InstrumentState state : InstrumentState.values()) {
            LEGAL.put(state, Arrays.stream(OrderType.values()).filter(type -> type != OrderType.NULL_VAL)
                .flatMap(type -> Arrays.stream(TimeInForce.values()).filter(time -> time != TimeInForce.NULL_VAL)
                    .map(time -> new Terms(type, time))).filter(terms -> terms.areLegalIn(state)).toList());
        }
    }

    static List<Terms> legalIn(final InstrumentState state) {
        return LEGAL.get(state);
    }

    private boolean areLegalIn(final InstrumentState state) {
        final ReferenceOrder order = new ReferenceOrder();
        order.instrument = new ReferenceInstrument(1);
        order.instrument.state = state;
        order.type = type;
        order.timeInForce = timeInForce;
        order.quantity = 1;
        order.price = Kinds.WITH_LIMIT.contains(type) ? 1 : CommandBytes.NULL;
        order.stopPrice = Kinds.STOPS.contains(type) ? 1 : CommandBytes.NULL;
        order.trailing = Kinds.TRAILING.contains(type) ? 1 : 0;
        order.pegPrice = type == OrderType.PEGGED ? PegPrice.PRIMARY : PegPrice.NULL_VAL;
        return !ReferenceChecks.isRefusedByState(order) && !ReferenceChecks.hasInvalidField(order, 0)
            && !ReferenceChecks.hasInvalidCombination(order);
    }
}
