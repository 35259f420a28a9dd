package io.everbook.engine.access;

import io.everbook.api.ParticipantKey;
import io.everbook.engine.table.Groups;
import io.everbook.engine.table.Hasher;
import io.everbook.engine.table.Invariant;
import io.everbook.engine.table.Words;
import io.everbook.protocol.DefineKeyDecoder;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The keys that the log has defined and not revoked, by their ids. One that has expired stays until it is revoked. */
public final class Keys {
    /** The maximum number of keys per participant. A logon is checked against each of them. */
    public static final int PER_PARTICIPANT = 64;

    /** Key ids by the hash of their proofs. */
    private final transient Groups byProof = new Groups();
    /** Ranked by id. */
    private IndexedList<ParticipantKey> keys = IndexedList.from(List.of(), Keys::indexKey);
    private final transient IntPredicate isCustomer;
    private IndexedList<ParticipantKey> ofFirms = keys;
    private int lastId;

    Keys(final IntPredicate isCustomer) {
        this.isCustomer = isCustomer;
    }

    /** {@return the value under which an {@link IndexedList} finds a key: its participant, then its id} */
    public static long indexKey(final ParticipantKey key) {
        return (long) key.participant() << Integer.SIZE | key.id();
    }

    /** {@return a participant's keys in such a list, the oldest first} */
    public static List<ParticipantKey> ofParticipant(final IndexedList<ParticipantKey> keys, final int participant) {
        final long first = (long) participant << Integer.SIZE;
        return keys.between(first, first + Integer.MAX_VALUE);
    }

    /** {@return all, the oldest first; immutable} */
    public List<ParticipantKey> all() {
        return keys;
    }

    /** {@return all except those of retail customers, the oldest first; immutable} */
    public List<ParticipantKey> ofFirms() {
        return ofFirms;
    }

    /** {@return a participant's keys, the oldest first} */
    public List<ParticipantKey> of(final int participant) {
        return ofParticipant(keys, participant);
    }

    public int nextId() {
        return lastId + 1;
    }

    /** {@return the key of an id, or null} */
    public ParticipantKey find(final int id) {
        return keys.ofRank(id);
    }

    /** {@return a participant's key of a name, whatever its case, or null} */
    public ParticipantKey find(final int participant, final String name) {
        for (final ParticipantKey key : ofParticipant(keys, participant)) {
            if (key.name().equalsIgnoreCase(name)) {
                return key;
            }
        }
        return null;
    }

    /** {@return the key with a proof, or null} */
    public ParticipantKey withProof(final String proof) {
        for (int id = byProof.first(hash(proof)); id != Groups.NONE; id = byProof.next(id)) {
            if (find(id).proof().equals(proof)) {
                return find(id);
            }
        }
        return null;
    }

    public static long hash(final String proof) {
        final Hasher hasher = new Hasher();
        Words.writeText(hasher::add, proof);
        return hasher.value();
    }

    /** {@return how many of a participant's keys are of a kind} */
    public int count(final int participant, final Predicate<ParticipantKey> kind) {
        int count = 0;
        for (final ParticipantKey key : ofParticipant(keys, participant)) {
            count += kind.test(key) ? 1 : 0;
        }
        return count;
    }

    /** Adds a key, whose id must be higher than all earlier ones. */
    public void add(final ParticipantKey key) {
        Invariant.atLeast("a key's id", lastId + 1L, key.id());
        keys = keys.with(key.id(), key);
        if (!isCustomer.test(key.participant())) {
            ofFirms = ofFirms.with(key.id(), key);
        }
        byProof.add(hash(key.proof()), key.id());
        lastId = key.id();
    }

    /** Removes one permanently. */
    public void remove(final ParticipantKey key) {
        keys = keys.without(key.id());
        if (!isCustomer.test(key.participant())) {
            ofFirms = ofFirms.without(key.id());
        }
        byProof.remove(hash(key.proof()), key.id());
    }

    /** A snapshot says which participants are customers only after their keys. */
    void onCustomerRead(final int participant) {
        of(participant).forEach(key -> ofFirms = ofFirms.without(key.id()));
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
                Words.within("a key's rights", in, 1, KeyCommandParser.RIGHTS),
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
