package io.everbook.engine.access;

import io.everbook.engine.table.Words;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The hashes of the proofs that were most recently revoked or replaced, from logic version 7 on. They keep an outdated
 * venue file from restoring a key. No decision of the engine depends on them.
 */
public final class RevokedKeys {
    /** The number of hashes kept. Beyond it, each new one overwrites the oldest. */
    static final int CAPACITY = 1 << 16;

    private long[] hashes = new long[1];
    private long added;

    RevokedKeys() {
    }

    /** Remembers a proof. */
    public void add(final String proof) {
        final int place = (int) (added++ % CAPACITY);
        if (place == hashes.length) {
            hashes = Arrays.copyOf(hashes, Math.min(CAPACITY, 2 * place));
        }
        hashes[place] = Keys.hash(proof);
    }

    /** {@return the number of hashes} */
    public int count() {
        return (int) Math.min(added, CAPACITY);
    }

    /** {@return the hash at a place, which it keeps until it is overwritten} */
    public long at(final int place) {
        return hashes[place];
    }

    /** Writes the complete state. */
    public void write(final LongConsumer out) {
        out.accept(added);
        for (int place = 0; place < count(); place++) {
            out.accept(hashes[place]);
        }
    }

    /** Reads what {@link #write} wrote. */
    public void read(final LongSupplier in) {
        added = Words.atLeast("the number of revoked keys", in, 1);
        hashes = new long[count()];
        Arrays.setAll(hashes, place -> in.getAsLong());
    }
}
