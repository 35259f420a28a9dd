package io.everbook.venue;

import io.everbook.protocol.NameKind;
import java.util.Comparator;
import java.util.Locale;

/** Identifies one entry of a venue. A key has its firm's id and its name in lower case; other entries have no name. */
record Subject(Kind kind, int id, String key) implements Comparable<Subject> {
    static final Subject LIMITS = Kind.LIMITS.of(0);
    static final Subject DEFAULT_FEES = Kind.FEES.of(0);

    private static final Comparator<Subject> ORDER =
        Comparator.comparing(Subject::kind).thenComparingInt(Subject::id).thenComparing(Subject::key);

    /** The kinds of entries, with the kind of their names in the engine. */
    enum Kind {
        EXTENSION(null),
        LIMITS(null), ASSET(NameKind.ASSET), CALENDAR(NameKind.CALENDAR), FEES(null), INSTRUMENT(NameKind.INSTRUMENT),
        FIRM(NameKind.PARTICIPANT), ACCOUNT(NameKind.ACCOUNT), SESSION(null), KEY(null), CHANNEL(null);

        final NameKind names;

        Kind(final NameKind names) {
            this.names = names;
        }

        boolean hasSymbols() {
            return this == ASSET || this == INSTRUMENT;
        }

        Subject of(final int id) {
            return new Subject(this, id, "");
        }
    }

    static Subject ofKey(final int firm, final String name) {
        return new Subject(Kind.KEY, firm, name.toLowerCase(Locale.ROOT));
    }

    @Override
    public int compareTo(final Subject other) {
        return ORDER.compare(this, other);
    }
}
