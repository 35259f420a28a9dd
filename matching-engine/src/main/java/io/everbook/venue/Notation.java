package io.everbook.venue;

import io.everbook.api.KeyRight;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Defines how the file spells values. */
final class Notation {
    /** The words of each bit set, from the lowest bit. */
    static final List<String> ROLES =
        List.of("trader", "risk", "market-ops", "system", "custody", "withdraw", "enrol", "prices");
    static final List<String> RIGHTS = words(KeyRight.values());
    static final List<String> ORDER_LIMITS =
        List.of("minimums-on-market", "min-notional-on-amend", "close-below-minimums", "fee-within-amount",
            "fee-in-received-asset");

    static final Map<String, Long> TIME_UNITS = Map.of("ns", 1L, "us", 1_000L, "ms", 1_000_000L, "s", 1_000_000_000L,
        "m", 60_000_000_000L, "h", 3_600_000_000_000L);

    static final String NONE = "none";

    private static final Pattern PLAIN = Pattern.compile("(?!null$)-?\\w[\\w./%-]*");

    /** A symbol of digits, which would be read as an id without its quotes. */
    record Quoted(String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    private Notation() {
    }

    /** Makes {@code min-price}, {@code MIN_PRICE} and {@code minPrice} equal. */
    static String fold(final String word) {
        return word.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "").replace(" ", "");
    }

    static String word(final Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Leaves out the constants that SBE appends. */
    static List<String> words(final Enum<?>[] constants) {
        return Stream.of(constants).map(Notation::word)
            .takeWhile(word -> !"null-val".equals(word) && !"sbe-unknown".equals(word)).toList();
    }

    static List<String> words(final int bits, final List<String> all) {
        return IntStream.range(0, all.size()).filter(bit -> (bits >> bit & 1) != 0).mapToObj(all::get).toList();
    }

    static String decimal(final long units, final int decimals) {
        return BigDecimal.valueOf(units, decimals).stripTrailingZeros().toPlainString();
    }

    static String duration(final long ns) {
        final Map.Entry<String, Long> unit = TIME_UNITS.entrySet().stream().filter(each -> ns % each.getValue() == 0)
            .max(Map.Entry.comparingByValue()).orElseThrow();
        return ns / unit.getValue() + unit.getKey();
    }

    /** Writes maps, lists and printable text on one line. */
    static String inline(final Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream().map(each -> inline(each.getKey()) + ": " + inline(each.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(Notation::inline).collect(Collectors.joining(", ", "[", "]"));
        }
        final String text = value.toString();
        return PLAIN.matcher(text).matches() && !(value instanceof Quoted) ? text
            : "'" + text.replace("'", "''") + "'";
    }
}
