package io.everbook.cli.admin;

import io.everbook.api.EverbookException;
import io.everbook.api.NameSyntax;
import io.everbook.protocol.NameKind;
import io.everbook.site.aeron.validation.PlainText;

import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An inclusive range of instrument ids. The range from 0 to 0 means all instruments. The symbol is null unless the
 * operator has given one.
 */
record InstrumentRange(int first, int last, String symbol) {
    static final InstrumentRange ALL = new InstrumentRange(0, 0, null);

    private static final Pattern FORM = Pattern.compile("\\+?(\\d{1,10})(?:\\s*[-\u2013]\\s*(\\d{1,10}))?");

    /** Parses {@code all} or a list such as {@code 1-20, 35, BTC/USDT}. The function returns 0 for no symbol. */
    static List<InstrumentRange> parseAll(final String text, final ToIntFunction<String> symbols) {
        return text.strip().equalsIgnoreCase("all") ? List.of(ALL)
            : Stream.of(text.split("[,;]", -1)).map(each -> parse(each.strip(), symbols)).toList();
    }

    private static InstrumentRange parse(final String text, final ToIntFunction<String> symbols) {
        final Matcher ids = FORM.matcher(text);
        final String symbol = text.toUpperCase(Locale.ROOT);
        if ((!ids.matches() || ids.group(2) == null) && NameSyntax.isValid(NameKind.INSTRUMENT, symbol)) {
            final int id = symbols.applyAsInt(symbol);
            if (id == 0 && !ids.matches()) {
                throw new EverbookException("there is no instrument with the symbol '" + symbol + "'");
            }
            if (id != 0 && !symbol.equals(Integer.toString(id))) {
                return new InstrumentRange(id, id, symbol);
            }
        }
        final long first = ids.matches() ? Long.parseLong(ids.group(1)) : 0;
        final long last = first == 0 || ids.group(2) == null ? first : Long.parseLong(ids.group(2));
        if (first == 0 || last < first || last > Integer.MAX_VALUE) {
            throw new EverbookException("'" + PlainText.of(text) + "' is not a valid instrument list; expected 'all',"
                + " or symbols, ids and ranges such as 'BTC/USDT, 1-20, 35'");
        }
        return new InstrumentRange((int) first, (int) last, null);
    }

    boolean overlaps(final InstrumentRange other) {
        return first == 0 || other.first == 0 || first <= other.last && other.first <= last;
    }

    @Override
    public String toString() {
        if (symbol != null) {
            return "instrument " + symbol + (FORM.matcher(symbol).matches() ? " (id " + first + ")" : "");
        }
        return first == 0 ? "all instruments" : first == last ? "instrument " + first
            : "instruments " + first + "-" + last;
    }
}
