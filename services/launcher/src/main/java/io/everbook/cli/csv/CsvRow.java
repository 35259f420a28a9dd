package io.everbook.cli.csv;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One row of a CSV file. An invalid or ambiguous value causes an {@link IllegalArgumentException} that gives its line
 * and column.
 */
public final class CsvRow {
    /** A single comma or point before three digits is rejected: it could be a thousands or a decimal separator. */
    private static final Pattern SPELLED = Pattern.compile(
        "([-+]?(?:\\d+|\\d{1,3}(?:(?:[\\h'\u2019]\\d{3})+|(?:,\\d{3}){2,}|(?:\\.\\d{3}){2,})))(?:[.,]00?)?");

    /** The whole part, its thousands separator if it has one, and the fraction after another separator. */
    private static final Pattern DECIMAL = Pattern.compile(
        "([-+]?(?:\\d*|[1-9]\\d{0,2}([\\h'\u2019,.])\\d{3}(?:\\2\\d{3})*))(?:(?!\\2)[.,](\\d+))?");

    private static final Pattern SCIENTIFIC = Pattern.compile("[-+]?\\d{1,40}(?:[.,]\\d{1,40})?[Ee][-+]?\\d{1,3}");

    /** From here on, a spreadsheet rounds a number to a few digits and an exponent. */
    private static final BigDecimal ROUNDED = new BigDecimal("1E+11");

    private final CsvLayout layout;
    private final long line;
    private final String[] cells;

    CsvRow(final CsvLayout layout, final long line, final String[] cells) {
        this.layout = layout;
        this.line = line;
        this.cells = cells;
        for (int i = layout.heading().size(); i > 0 && i < cells.length; i++) {
            if (!cells[i].isEmpty() && !layout.places().containsValue(i)) {
                throw fault(i + 1, "the header has no column for the value", cells[i]);
            }
        }
    }

    /**
     * Refuses a row in which a separator inside a number may have shifted the cells.
     *
     * @param column the name of the column with such numbers.
     */
    public void requireAligned(final String column) {
        final List<String> heading = layout.heading();
        final int next = layout.places().get(column) + 1;
        for (int i = next; i < cells.length; i++) {
            final boolean isUnnamed = i >= heading.size() || heading.get(i).isEmpty();
            final boolean isGroup = i == next && cells.length > heading.size() && cells[i].matches("\\d{3}(\\.\\d+)?");
            if (isUnnamed && !cells[i].isEmpty() || isGroup) {
                throw fault(i + 1, "the row has more fields than the header; remove any thousands separator before",
                    cells[i]);
            }
        }
    }

    /**
     * Reads a cell as text.
     *
     * @return the text, which is empty if the row ends before the column.
     */
    public String text(final String column) {
        final int place = layout.places().get(column);
        return place < 0 || place >= cells.length ? "" : cells[place].replace('\u00a0', ' ').strip();
    }

    /** Reads a cell as a 64-bit integer. */
    public long number(final String column) {
        return number(column, text(column));
    }

    /**
     * Reads an optional cell as a 64-bit integer.
     *
     * @return the value, or 0 if the cell is empty.
     */
    public long numberOrZero(final String column) {
        return text(column).isEmpty() ? 0 : number(column);
    }

    /** Reads a cell as a 32-bit integer. */
    public int index(final String column) {
        final long index = number(column);
        if (index != (int) index) {
            throw fault(column, "expected a 32-bit integer, not", text(column));
        }
        return (int) index;
    }

    /**
     * Reads all cells as integers. An empty cell is read as 0.
     *
     * @param group the row must consist of complete groups of this many cells.
     */
    public long[] numbers(final int group) {
        final int count = cells.length - cells.length % group;
        if (count == 0 || !String.join("", Arrays.copyOfRange(cells, count, cells.length)).isEmpty()) {
            throw fault(cells.length, "expected complete groups of " + group + " cells, but the row ends at",
                cells[cells.length - 1]);
        }
        return IntStream.range(0, count).mapToLong(i -> cells[i].isEmpty() ? 0 : number(i + 1, cells[i])).toArray();
    }

    /**
     * Reads a cell that holds one of a set of words, ignoring case.
     *
     * @param meanings the value of each word, with the words in upper case.
     * @param <T> the type of the values.
     * @return the value of the word in the cell.
     */
    public <T> T choice(final String column, final Map<String, T> meanings) {
        final T meaning = meanings.get(text(column).toUpperCase(Locale.ROOT));
        if (meaning == null) {
            throw fault(column, "expected one of " + new TreeSet<>(meanings.keySet()) + ", not", text(column));
        }
        return meaning;
    }

    /**
     * Indexes enum constants for {@link #choice}.
     *
     * @param constants the constants to accept.
     * @param <E> the enum type.
     */
    public static <E extends Enum<E>> Map<String, E> byName(final Set<E> constants) {
        return constants.stream().collect(Collectors.toMap(Enum::name, constant -> constant));
    }

    /** {@return whether the header names an optional column, and this row has a value in it} */
    public boolean has(final String column) {
        return layout.names(column) && !text(column).isEmpty();
    }

    /** {@return a decimal amount in its smallest units, without rounding} */
    public BigInteger units(final String column, final int decimals) {
        final String text = text(column).replace('\u2212', '-');
        final BigDecimal amount =
            SCIENTIFIC.matcher(text).matches() ? scientific(column, text) : decimal(column, text, decimals);
        final BigDecimal units = amount.movePointRight(decimals);
        if (units.stripTrailingZeros().scale() > 0) {
            throw fault(column, "expected at most " + decimals + " decimals, not", text);
        }
        return units.toBigInteger();
    }

    private BigDecimal scientific(final String column, final String text) {
        final BigDecimal amount = new BigDecimal(text.replace(',', '.'));
        if (amount.scale() < 0 && amount.abs().compareTo(ROUNDED) >= 0) {
            throw fault(column, "write all digits, because a spreadsheet may have rounded", text);
        }
        return amount;
    }

    private BigDecimal decimal(final String column, final String text, final int decimals) {
        final Matcher parts = DECIMAL.matcher(text);
        if (!parts.matches() || !text.matches(".*\\d")) {
            throw fault(column, "expected an amount in plain digits, such as 1234.5, not", text);
        }
        final boolean hasDecimalPoint =
            text.contains(".") && decimals >= 3 && ",".equals(layout.format().getDelimiterString());
        if (text.matches("[-+]?[1-9]\\d{0,2}[.,]\\d{3}") && !hasDecimalPoint) {
            throw fault(column, "remove the thousands separator, or add a zero after the decimals, in", text);
        }
        return new BigDecimal(parts.group(1).replaceAll("[^-\\d]", "") + '.' + Objects.toString(parts.group(3), "0"));
    }

    /**
     * {@return an exception that gives a cell's place and value, and what was expected instead}
     *
     * @param expected describes the valid values.
     */
    public IllegalArgumentException unexpected(final String column, final String expected) {
        return fault(column, "expected " + expected + ", not", text(column));
    }

    private long number(final Object column, final String text) {
        try {
            return Long.parseLong(text);
        } catch (final NumberFormatException e) {
            final String digits = digits(text);
            if (digits.equals(text)) {
                throw fault(column, "expected a 64-bit integer in plain digits, not", text);
            }
            return number(column, digits);
        }
    }

    /** Normalises a number. Scientific notation is accepted only if no digit was lost to rounding. */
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
