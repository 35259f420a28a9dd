package io.everbook.engine.access;

import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;
import io.everbook.engine.session.Connections;
import io.everbook.engine.session.Session;
import io.everbook.engine.table.DueTimes;
import io.everbook.engine.table.IdIndex;
import io.everbook.engine.table.ObjectTable;
import io.everbook.engine.table.Words;

import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The access control state: keys, participant settings and dual-control approvals. Until a command changes it, it is
 * omitted from the hash and the snapshot, which keeps both compatible with older builds.
 */
public final class Access {
    private static final int REVOKED = 1;
    private static final int CUSTOMER = 2;

    private final Keys keys = new Keys(this::isCustomer);
    private final Approvals approvals = new Approvals();
    private final RecoveryApprovals recovery = new RecoveryApprovals();
    private final RevokedKeys revoked = new RevokedKeys();
    private final transient IdIndex index = new IdIndex();
    private final ObjectTable<Terms> terms = new ObjectTable<>();
    /** Participants whose terms have changed since they were last taken; not part of the state. */
    private final transient DueTimes changedTerms = new DueTimes();
    private long changes;
    private long dismissals;

    private record Terms(int participant, boolean isConfiguredRevoked, boolean isCustomer, Quota quota) {
    }

    /** {@return the keys that the log has defined} */
    public Keys keys() {
        return keys;
    }

    /** {@return the dual-control settings and proposals} */
    public Approvals approvals() {
        return approvals;
    }

    /** {@return the members' approvals of a new operator key, which are hashed and stored separately} */
    public RecoveryApprovals recovery() {
        return recovery;
    }

    /** {@return the keys that were revoked or replaced, which are hashed and stored separately} */
    public RevokedKeys revoked() {
        return revoked;
    }

    /** Whether anything was ever set. */
    public boolean isUsed() {
        return changes > 0;
    }

    /** {@return how often something was set, or connections were ended} */
    public long changes() {
        return changes;
    }

    /** Counts a change. */
    public void changed() {
        changes++;
    }

    /** Counts a connection that the engine has ended. */
    public void dismissed() {
        dismissals++;
    }

    /** {@return the number of such connections since this engine was created; not part of the state} */
    public long dismissals() {
        return dismissals;
    }

    /** Whether a key authenticates a participant at a given time. Key 0 means the credentials in the configuration. */
    public boolean admits(final int participant, final int id, final long timeNs) {
        if (id == 0) {
            return !isConfiguredRevoked(participant);
        }
        final ParticipantKey key = keys.find(id);
        return key != null && key.participant() == participant && !key.isExpired(timeNs) && !isCustomer(participant);
    }

    /** Whether a session may be logged on from a connection. */
    public boolean opens(final Connections connections, final long connection, final Session session) {
        final ParticipantKey key = keys.find(connections.keyOf(connection));
        return key == null ? connections.isOpenAs(connection, session.participant())
            : key.opens(session.id(), session.participant(), session.roles());
    }

    /** Whether the participant's credentials in the sites' configurations are revoked. */
    public boolean isConfiguredRevoked(final int participant) {
        final int place = index.find(participant);
        return place != IdIndex.MISSING && terms.get(place).isConfiguredRevoked();
    }

    /** Permanently revokes a participant's configured credentials. */
    public void revokeConfigured(final int participant) {
        put(new Terms(participant, true, isCustomer(participant), quota(participant)));
    }

    /** Whether an ENROL session created the participant (ENR-1). */
    public boolean isCustomer(final int participant) {
        final int place = index.find(participant);
        return place != IdIndex.MISSING && terms.get(place).isCustomer();
    }

    /** Marks a new participant as a retail customer. */
    public void addCustomer(final int participant) {
        put(new Terms(participant, false, true, Quota.NONE));
    }

    public Quota quota(final int participant) {
        final int place = index.find(participant);
        return place == IdIndex.MISSING ? Quota.NONE : terms.get(place).quota();
    }

    public void quota(final int participant, final Quota quota) {
        put(new Terms(participant, isConfiguredRevoked(participant), isCustomer(participant), quota));
    }

    private void put(final Terms next) {
        final int place = index.find(next.participant());
        if (place == IdIndex.MISSING) {
            index.put(next.participant(), terms.size());
            terms.set(terms.size(), next);
        } else {
            terms.set(place, next);
        }
        if (!next.isCustomer()) {
            changedTerms.set(next.participant(), 0);
        }
    }

    /** Visits the participants whose quota or configured key has changed since the last call. */
    public void takeChangedParticipants(final IntConsumer action) {
        while (changedTerms.firstNs() != DueTimes.NEVER) {
            action.accept((int) changedTerms.firstKey());
            changedTerms.remove(changedTerms.firstKey());
        }
    }

    /** Writes the access state and the key of each connection. */
    public void write(final LongConsumer out, final Connections connections) {
        out.accept(changes);
        keys.write(out);
        approvals.write(out);
        out.accept(terms.size());
        for (int i = 0; i < terms.size(); i++) {
            write(terms.get(i), out);
        }
        for (int place = 0; place < connections.count(); place++) {
            out.accept(connections.keyAt(place));
        }
    }

    private static void write(final Terms set, final LongConsumer out) {
        out.accept(set.participant());
        out.accept((set.isCustomer() ? CUSTOMER : 0) | (set.isConfiguredRevoked() ? REVOKED : 0));
        out.accept(set.quota().connections());
        out.accept(set.quota().messages());
        out.accept(set.quota().questions());
    }

    /** Reads what {@link #write} wrote, once the connections are there. */
    public void read(final LongSupplier in, final Connections connections) {
        changes = Words.atLeast("the changes of keys", in, 1);
        keys.read(in);
        approvals.read(in);
        for (long left = in.getAsLong(); left > 0; left--) {
            final int participant = Words.within("a quota's participant", in, 1, Integer.MAX_VALUE);
            final int flags = Words.within("a participant's flags", in, 0, CUSTOMER | REVOKED);
            if ((flags & CUSTOMER) != 0 && !isCustomer(participant)) {
                keys.onCustomerRead(participant);
            }
            put(new Terms(participant, (flags & REVOKED) != 0, (flags & CUSTOMER) != 0,
                new Quota(limit(in), limit(in), limit(in))));
        }
        for (int place = 0; place < connections.count(); place++) {
            connections.keyAt(place, Words.within("a connection's key", in, 0, keys.nextId() - 1));
        }
    }

    private static int limit(final LongSupplier in) {
        return Words.within("a quota", in, 0, Integer.MAX_VALUE);
    }
}
