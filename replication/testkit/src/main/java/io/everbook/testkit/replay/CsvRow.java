package io.everbook.testkit.replay;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One row of a CSV file. What can't be read, or could mean two things, is refused with its line and column.
 */
final class CsvRow {
    /** One comma or point before three digits may group them or end the whole number: that isn't guessed. */
    private static final Pattern SPELLED = Pattern.compile(
        "([-+]?(?:\\d+|\\d{1,3}(?:(?:[\\h'\u2019]\\d{3})+|(?:,\\d{3}){2,}|(?:\\.\\d{3}){2,})))(?:[.,]00?)?");

    private final CsvLayout layout;
    private final long line;
    private final String[] cells;

    CsvRow(final CsvLayout layout, final long line, final String[] cells) {
        this.layout = layout;
        this.line = line;
        this.cells = cells;
        for (int i = layout.heading().size(); i > 0 && i < cells.length; i++) {
            if (!cells[i].isEmpty() && !layout.places().containsValue(i)) {
                throw fault(i + 1, "the heading has no such column, for", cells[i]);
            }
        }
    }

    /** Empty where the row ends before it. */
    String text(final String column) {
        final int place = layout.places().get(column);
        return place < 0 || place >= cells.length ? "" : cells[place].replace('\u00a0', ' ').strip();
    }

    long number(final String column) {
        return number(column, text(column));
    }

    long numberOrZero(final String column) {
        return text(column).isEmpty() ? 0 : number(column);
    }

    int index(final String column) {
        final long index = number(column);
        if (index != (int) index) {
            throw fault(column, "too large:", text(column));
        }
        return (int) index;
    }

    /** All cells, in groups of a size; an empty one is 0. */
    long[] numbers(final int group) {
        final int count = cells.length - cells.length % group;
        if (count == 0 || !String.join("", Arrays.copyOfRange(cells, count, cells.length)).isEmpty()) {
            throw fault(cells.length, "the row ends amid a group of " + group + ", at", cells[cells.length - 1]);
        }
        return IntStream.range(0, count).mapToLong(i -> cells[i].isEmpty() ? 0 : number(i + 1, cells[i])).toArray();
    }

    /** One of some words, which are given in capitals. */
    <T> T choice(final String column, final Map<String, T> meanings) {
        final T meaning = meanings.get(text(column).toUpperCase(Locale.ROOT));
        if (meaning == null) {
            throw fault(column, "expected one of " + new TreeSet<>(meanings.keySet()) + ", not", text(column));
        }
        return meaning;
    }

    /** For {@link #choice}. */
    static <E extends Enum<E>> Map<String, E> byName(final Set<E> constants) {
        return constants.stream().collect(Collectors.toMap(Enum::name, constant -> constant));
    }

    private long number(final Object column, final String text) {
        try {
            return Long.parseLong(text);
        } catch (final NumberFormatException e) {
            final String digits = digits(text);
            if (digits.equals(text)) {
                throw fault(column, "expected the plain digits of a whole number of 64 bits, not", text);
            }
            return number(column, digits);
        }
    }

    /** An exponent counts only if no digit was rounded away. */
    private static String digits(final String text) {
        if (text.matches("[-+]?\\d\\.\\d{1,18}[Ee]\\+?\\d\\d?")) {
            final BigDecimal number = new BigDecimal(text);
            return number.scale() < 0 || number.stripTrailingZeros().scale() > 0 ? text
                : number.toBigInteger().toString();
        }
        final Matcher spelled = SPELLED.matcher(text.replace('\u2212', '-'));
        return spelled.matches() ? spelled.group(1).replaceAll("[^-\\d]", "") : text;
    }

    private IllegalArgumentException fault(final Object column, final String what, final String text) {
        return new IllegalArgumentException("line %d, column %s: %s '%.60s'".formatted(line, column, what, text));
    }
}
