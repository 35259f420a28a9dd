package io.everbook.engine.risk;

import io.everbook.engine.table.IdIndex;
import io.everbook.engine.table.Invariant;
import io.everbook.engine.table.ObjectTable;
import io.everbook.engine.table.Words;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** All quotes by session and instrument, in creation order. It allocates only when it grows. */
public final class Quotes {
    private final transient IdIndex index = new IdIndex();
    private final ObjectTable<Quote> quotes = new ObjectTable<>();

    /** Creates an empty instance. */
    public Quotes() {
    }

    /**
     * Finds a session's quote in an instrument.
     *
     * @param session    the session's slot.
     * @param instrument the instrument's slot.
     * @return the quote; null if it never had one.
     */
    public Quote find(final int session, final int instrument) {
        final int at = index.find(key(session, instrument));
        return at == IdIndex.MISSING ? null : quotes.get(at);
    }

    /**
     * A session's quote in an instrument, made where it has none yet.
     *
     * @param session the session's slot.
     * @param instrument the instrument's slot.
     */
    public Quote of(final int session, final int instrument) {
        final Quote found = find(session, instrument);
        return found == null ? add(session, instrument) : found;
    }

    /** {@return the number of quotes} */
    public int count() {
        return quotes.size();
    }

    /**
     * {@return the quote at a place}
     *
     * @param place from 0 to below {@link #count()}.
     */
    public Quote at(final int place) {
        return quotes.get(place);
    }

    private Quote add(final int session, final int instrument) {
        index.put(key(session, instrument), quotes.size());
        final Quote quote = new Quote(quotes.size(), session, instrument);
        quotes.set(quotes.size(), quote);
        return quote;
    }

    private static long key(final int session, final int instrument) {
        return (long) session << 32 | instrument;
    }

    /** Writes the complete state, for hash and snapshot. */
    public void write(final LongConsumer out) {
        out.accept(quotes.size());
        for (int i = 0; i < quotes.size(); i++) {
            quotes.get(i).write(out);
        }
    }

    /**
     * Reads what was written, into an empty set.
     *
     * @param sessions how many there are.
     * @param instruments how many there are.
     */
    public void read(final LongSupplier in, final int sessions, final int instruments) {
        final long written = in.getAsLong();
        for (long i = 0; i < written; i++) {
            final int session = Words.within("a quote's session", in, 0, sessions - 1);
            final int instrument = Words.within("a quote's instrument", in, 0, instruments - 1);
            Invariant.that(find(session, instrument) == null, "duplicate quote", session);
            add(session, instrument).read(in);
        }
    }
}
