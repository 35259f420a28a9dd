package io.everbook.testkit.flow;

import io.everbook.api.DefineInstrument;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Defines the instruments of the order flows. Those of the generated flow have tick and lot sizes above one, so that
 * the flow can contain invalid prices and quantities.
 */
public final class FlowInstruments {
    /** The first instrument of the generated flow. */
    public static final int GENERATED_FIRST = 1;
    /** How many instruments the generated flow has. */
    public static final int GENERATED = 3;
    /** The instrument of recorded orders. */
    public static final int RECORDED = 9;
    /** The lot size of the generated flow's instruments. */
    public static final long LOT = 10;
    static final int UNKNOWN = 77;
    static final long TICK = 5;
    static final long MAX_QUANTITY = 100_000;

    private FlowInstruments() {
    }

    /** {@return the commands that define the instruments of the generated flow} */
    public static List<DefineInstrument> generated() {
        return IntStream.range(GENERATED_FIRST, GENERATED_FIRST + GENERATED)
            .mapToObj(id -> new DefineInstrument().instrument(id).tickSize(TICK).lotSize(LOT)
                .priceRange(TICK, 10_000_000).quantityRange(LOT, MAX_QUANTITY))
            .toList();
    }

    /** Defines the instrument of recorded orders. */
    public static DefineInstrument recorded() {
        return new DefineInstrument().instrument(RECORDED).priceRange(1, 1_000_000_000).quantityRange(1, 10_000_000);
    }
}
