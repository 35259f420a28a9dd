package io.everbook.venue;

import io.everbook.engine.book.Instrument.Filters;
import io.everbook.protocol.CallPrices;
import io.everbook.protocol.CallTies;
import java.util.Collections;
import java.util.NavigableMap;

/** An instrument's terms as a value that can be compared. The tick table maps a price to the tick from there on. */
record Terms(Scale scale, NavigableMap<Long, Long> ticks, CallPrices prices, CallTies ties) {
    static final Terms NONE = new Terms(Scale.NONE, Collections.emptyNavigableMap(), CallPrices.LIMITS, CallTies.ALL);

    boolean fit(final Filters filters) {
        return ticks.values().stream().allMatch(tick -> tick % filters.tickSize() == 0)
            && scale.base().fraction(1, filters.lotSize()) == 0;
    }
}
