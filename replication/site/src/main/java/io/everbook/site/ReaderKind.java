package io.everbook.site;

import io.everbook.api.EverbookException;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/**
 * The readers that can follow a site's journal.
 */
public enum ReaderKind {
    /** Stores the outcomes of commands, orders and trades, and serves queries for them. */
    OUTCOMES,
    /** Publishes market data. */
    MARKET_DATA,
    /** Publishes execution reports to subscribers. */
    DROP_COPY;

    /**
     * Parses a comma-separated list of readers.
     *
     * @param text a list such as {@code outcomes,market-data,drop-copy}; may be empty.
     * @return the kinds.
     * @throws EverbookException if a name is unknown.
     */
    public static Set<ReaderKind> parseAll(final String text) {
        final Set<ReaderKind> kinds = EnumSet.noneOf(ReaderKind.class);
        for (final String name : text.split(",")) {
            if (!name.isBlank()) {
                kinds.add(parse(name.trim()));
            }
        }
        return kinds;
    }

    private static ReaderKind parse(final String name) {
        return Arrays.stream(values()).filter(kind -> kind.toString().equals(name)).findFirst().orElseThrow(() ->
            new EverbookException("there is no reader '" + name + "'; choose from " + EnumSet.allOf(ReaderKind.class)));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
