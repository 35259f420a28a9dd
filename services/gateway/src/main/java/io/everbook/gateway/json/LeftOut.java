package io.everbook.gateway.json;

import java.util.Map;
import java.util.regex.Pattern;

/** Explains why a part of Binance's API is not offered. This class is stateless. */
final class LeftOut {
    private static final Map<Pattern, String> METHODS = Map.of(
        Pattern.compile("\\bsor[./]order|myAllocations"), "The exchange does not route orders between symbols.",
        Pattern.compile("[bB]lockTrades"), "The exchange has no block trades.",
        Pattern.compile(" /fapi/"),
        "The futures API has no statistics or index price candles.",
        Pattern.compile(" /[sdep]api/"),
        "The gateway offers spot trading and linear perpetuals only: no wallet, loans or other derivatives.");
    private static final Map<Pattern, String> PARAMETERS = Map.of(
        Pattern.compile("^pegOffset"), "An order can be pegged only to the best price.",
        Pattern.compile("IcebergQty|TrailingDelta|Peg|Strategy"),
        "An order of a list cannot be an iceberg, trail, be pegged or have a strategy.");

    private LeftOut() {
    }

    /** Returns a sentence to append to the error about an unknown method or route; empty if there is none. */
    static String method(final String name) {
        return reason(METHODS, name);
    }

    /** Returns such a sentence for a parameter. */
    static String parameter(final String name) {
        return reason(PARAMETERS, name);
    }

    private static String reason(final Map<Pattern, String> reasons, final String name) {
        return reasons.entrySet().stream().filter(each -> each.getKey().matcher(name).find())
            .map(each -> ' ' + each.getValue()).sorted().findFirst().orElse("");
    }
}
