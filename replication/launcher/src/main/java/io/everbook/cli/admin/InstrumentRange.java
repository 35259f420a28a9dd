package io.everbook.cli.admin;

import io.everbook.api.EverbookException;
import io.everbook.site.validation.PlainText;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An inclusive range of instrument ids. The range from 0 to 0 means all instruments.
 */
record InstrumentRange(int first, int last) {
    static final InstrumentRange ALL = new InstrumentRange(0, 0);

    private static final Pattern FORM = Pattern.compile("(\\d{1,10})(?:\\s*[-\u2013]\\s*(\\d{1,10}))?");

    /** Parses {@code all} or a list such as {@code 1-20, 35}. */
    static List<InstrumentRange> parseAll(final String text) {
        return text.strip().equalsIgnoreCase("all") ? List.of(ALL)
            : Stream.of(text.split("[,;]", -1)).map(String::strip).map(InstrumentRange::parse).toList();
    }

    private static InstrumentRange parse(final String text) {
        final Matcher ids = FORM.matcher(text);
        final long first = ids.matches() ? Long.parseLong(ids.group(1)) : 0;
        final long last = first == 0 || ids.group(2) == null ? first : Long.parseLong(ids.group(2));
        if (first == 0 || last < first || last > Integer.MAX_VALUE) {
            throw new EverbookException("'" + PlainText.of(text) + "' is not a valid instrument list; expected 'all',"
                + " or ids and ranges such as '1-20, 35'");
        }
        return new InstrumentRange((int) first, (int) last);
    }

    boolean overlaps(final InstrumentRange other) {
        return first == 0 || other.first == 0 || first <= other.last && other.first <= last;
    }

    @Override
    public String toString() {
        return first == 0 ? "all instruments" : first == last ? "instrument " + first
            : "instruments " + first + "-" + last;
    }
}
