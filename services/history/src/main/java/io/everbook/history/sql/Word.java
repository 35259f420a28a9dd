package io.everbook.history.sql;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The columns whose frequent values are stored as one digit. Any other value is stored in full, so a new enumerated
 * value needs no migration. The lists are part of the schema, and never change.
 */
public enum Word {
    KIND("ACCEPTED", "TRADED", "AMENDED", "ENDED", "TRADE", "FEE", "PROFIT", "FUNDING"),
    TYPE("LIMIT", "LIMIT_MAKER", "MARKET"),
    TIME_IN_FORCE("GTC", "IOC"),
    STATUS("NEW", "PARTIALLY_FILLED", "FILLED", "CANCELED", "EXPIRED"),
    END_REASON("REQUESTED", "REPLACED", "MASS_CANCEL"),
    SIDE("BUY", "SELL"),
    LIQUIDITY("MAKER", "TAKER");

    private final Map<String, String> digits = new LinkedHashMap<>();

    Word(final String... values) {
        for (final String value : values) {
            digits.put(value, Integer.toString(digits.size()));
        }
    }

    /** Returns the stored form of a value, which may be null. */
    public String of(final String value) {
        return digits.getOrDefault(value, value);
    }

    /** Replaces each {@code word(column)} in a script with the expression for the column's full value. */
    static String expand(final String script) {
        return Pattern.compile("word\\((\\w+)\\)").matcher(script).replaceAll(call -> {
            final String column = call.group(1);
            return valueOf(column.replaceFirst("_\\d", "").toUpperCase(Locale.ROOT)).digits.entrySet().stream()
                .map(word -> " WHEN '" + word.getValue() + "' THEN '" + word.getKey() + "'")
                .collect(Collectors.joining("", "CAST(CASE " + column, " ELSE " + column + " END AS TEXT)"));
        });
    }
}
