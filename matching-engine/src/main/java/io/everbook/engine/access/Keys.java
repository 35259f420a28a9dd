package io.everbook.engine.access;

import io.everbook.api.ParticipantKey;
import io.everbook.engine.state.Invariant;
import io.everbook.engine.state.Words;
import io.everbook.protocol.DefineKeyDecoder;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The keys that the log has defined and not revoked, by their ids. One that has expired stays until it is revoked.
 */
public final class Keys {
    /** How many one participant may have: a logon is tried against each. */
    public static final int PER_PARTICIPANT = 64;

    private final List<ParticipantKey> keys = new ArrayList<>();
    private int lastId;

    /** {@return all, the oldest first; not to be changed} */
    public List<ParticipantKey> all() {
        return keys;
    }

    /** {@return the id that the next key is to have} */
    public int nextId() {
        return lastId + 1;
    }

    /** {@return the key of an id, or null} */
    public ParticipantKey find(final int id) {
        int low = 0;
        int high = keys.size();
        while (low < high) {
            final int middle = low + high >>> 1;
            if (keys.get(middle).id() < id) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low < keys.size() && keys.get(low).id() == id ? keys.get(low) : null;
    }

    /** {@return a participant's key of a name, whatever its case, or null} */
    public ParticipantKey find(final int participant, final String name) {
        for (final ParticipantKey key : keys) {
            if (key.participant() == participant && key.name().equalsIgnoreCase(name)) {
                return key;
            }
        }
        return null;
    }

    /** {@return how many are of a kind} */
    public int count(final Predicate<ParticipantKey> kind) {
        int count = 0;
        for (final ParticipantKey key : keys) {
            count += kind.test(key) ? 1 : 0;
        }
        return count;
    }

    /** Adds one whose id is above all before. */
    public void add(final ParticipantKey key) {
        Invariant.atLeast("a key's id", lastId + 1L, key.id());
        keys.add(key);
        lastId = key.id();
    }

    /** Removes one for good. */
    public void remove(final ParticipantKey key) {
        keys.removeIf(other -> other == key);
    }

    void write(final LongConsumer out) {
        out.accept(keys.size());
        for (int i = 0; i < keys.size(); i++) {
            write(keys.get(i), out);
        }
        out.accept(lastId);
    }

    private static void write(final ParticipantKey key, final LongConsumer out) {
        out.accept(key.id());
        out.accept(key.participant());
        Words.writeText(out, key.name());
        Words.writeText(out, key.proof());
        out.accept(key.rights());
        out.accept(key.sessions().size());
        for (int i = 0; i < key.sessions().size(); i++) {
            out.accept(key.sessions().get(i));
        }
        Words.writeText(out, key.networks());
        out.accept(key.expireTimeNs());
    }

    void read(final LongSupplier in) {
        for (long left = in.getAsLong(); left > 0; left--) {
            add(new ParticipantKey(
                Words.within("a key's id", in, 1, Integer.MAX_VALUE),
                Words.within("a key's participant", in, 1, Integer.MAX_VALUE),
                Words.text("a key's name", in, DefineKeyDecoder.nameLength()),
                Words.text("a key's proof", in, DefineKeyDecoder.proofLength()),
                Words.within("a key's rights", in, 1, KeyForm.RIGHTS),
                readSessions(in),
                Words.text("a key's networks", in, DefineKeyDecoder.networksLength()),
                Words.atLeast("a key's expiry", in, 0)));
        }
        lastId = Words.within("the last key's id", in, lastId, Integer.MAX_VALUE);
    }

    private static List<Integer> readSessions(final LongSupplier in) {
        final Integer[] ids = new Integer[Words.within("a key's sessions", in, 0, DefineKeyDecoder.sessionsLength())];
        Arrays.setAll(ids, i -> Words.within("a key's session", in, 1, Integer.MAX_VALUE));
        return List.of(ids);
    }
}
