package io.everbook.engine.session;

import io.everbook.engine.table.DueTimes;
import io.everbook.engine.table.Groups;
import io.everbook.engine.table.IdIndex;
import io.everbook.engine.table.IntTable;
import io.everbook.engine.table.ObjectTable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;

/** All sessions, in slots in the order in which they were defined. */
public final class Sessions {
    private final transient IdIndex index = new IdIndex();
    private final transient SessionIndex groups = new SessionIndex();
    private final transient IdIndex firstOfParticipant = new IdIndex();
    private final transient IdIndex lastOfParticipant = new IdIndex();
    private final transient List<Session> oneOfEachKind = new ArrayList<>();
    private final Leases leases;
    private final transient boolean[] kindsSeen = new boolean[2 * (Role.ALL + 1)];
    private int bound;
    private final ObjectTable<Session> sessions = new ObjectTable<>();
    private final IntTable ids = new IntTable();
    private int count;
    private boolean keepsClientIds;

    /**
     * Creates an empty set.
     *
     * @param bound the maximum number of sessions.
     * @param switchKeys maps a session's id to the timer key of its dead man's switch.
     */
    public Sessions(final int bound, final DueTimes timers, final IntToLongFunction switchKeys) {
        this.bound = bound;
        leases = new Leases(timers, switchKeys);
    }

    /** {@return the leases that dead man's switches are tied to} */
    public Leases leases() {
        return leases;
    }

    /** How many there are. */
    public int count() {
        return count;
    }

    /**
     * Changes the capacity limit.
     *
     * @param most how many there may be from now on, at least as many as there are.
     */
    public void bound(final int most) {
        bound = most;
    }

    /**
     * Returns whether the bound is reached.
     *
     * @return whether no more can be added.
     */
    public boolean isFull() {
        return count == bound;
    }

    /**
     * Finds a session by its id.
     *
     * @return the session, or null.
     */
    public Session find(final int id) {
        final int slot = index.find(id);
        return slot == IdIndex.MISSING ? null : sessions.get(slot);
    }

    /**
     * The session of a slot.
     *
     * @param slot below {@link #count()}.
     */
    public Session at(final int slot) {
        return sessions.get(slot);
    }

    /**
     * Adds a session that is not there yet.
     *
     * @param roles bits as the schema's set has them.
     * @param window how many decided commands it remembers.
     */
    public Session add(final int id, final int participant, final int roles, final int window) {
        final Session session = new Session(count, id, participant, roles, window, groups);
        appendToParticipant(session);
        noteKind(session);
        sessions.set(count, session);
        ids.set(count, id);
        index.put(id, count);
        count++;
        return session;
    }

    /**
     * Resizes a session's client id window and keeps the newest ids. A size of 0 removes it (ID-3).
     *
     * @param size up to {@link ClientIdWindow#MOST}.
     */
    public void keepClientIds(final Session session, final int size) {
        session.keepClientIds(size);
        keepsClientIds = true;
    }

    /** {@return whether any session may have such a window; if not, closing an order need not read its session} */
    public boolean keepClientIds() {
        return keepsClientIds;
    }

    /** {@return one session per set of roles among the operator's sessions, and one among all other sessions} */
    public List<Session> oneOfEachKind() {
        return oneOfEachKind;
    }

    private void noteKind(final Session session) {
        final int kind = 2 * session.roles() + (session.participant() == Operator.PARTICIPANT ? 1 : 0);
        if (!kindsSeen[kind]) {
            kindsSeen[kind] = true;
            oneOfEachKind.add(session);
        }
    }

    private void appendToParticipant(final Session session) {
        final int last = lastOfParticipant.find(session.participant());
        if (last == IdIndex.MISSING) {
            firstOfParticipant.put(session.participant(), session.slot());
        } else {
            sessions.get(last).nextOfParticipant(session.slot());
        }
        lastOfParticipant.put(session.participant(), session.slot());
    }

    /**
     * {@return a participant's first session in slot order, or null}
     *
     * @param participant the participant's id.
     */
    public Session firstOfParticipant(final int participant) {
        final int slot = firstOfParticipant.find(participant);
        return slot == IdIndex.MISSING ? null : sessions.get(slot);
    }

    /** {@return the slot of a session, or a negative number} */
    public int slotOf(final int id) {
        return index.find(id);
    }

    /** {@return the id of the session in a slot} A frozen state need not copy the session for it. */
    public int idAt(final int slot) {
        return ids.get(slot);
    }

    /** {@return the next session of the same participant in slot order, or null} */
    public Session nextOfParticipant(final Session session) {
        return session.nextOfParticipant() == 0 ? null : sessions.get(session.nextOfParticipant());
    }

    /** {@return the number of participants that have a logged-on session with the TRADER role} */
    public int loggedOnTraders() {
        return groups.traders.count();
    }

    /** {@return whether an account is the default account of any session} */
    public boolean isDefaultAccount(final int accountKey) {
        return groups.byAccount.first(accountKey) != Groups.NONE;
    }

    /**
     * Visits the sessions that are logged on from a connection, in slot order. The action may log them off.
     *
     * @param connection the connection's id.
     * @param action     called for each one.
     */
    public void forEachOfConnection(final long connection, final Consumer<Session> action) {
        forEach(groups.byConnection, connection, action);
    }

    /**
     * Visits the sessions whose grace period is running, in slot order. The action may end or restart it.
     *
     * @param action called for each one.
     */
    public void forEachInGrace(final Consumer<Session> action) {
        forEach(groups.inGrace, SessionIndex.ALL, action);
    }

    /** Selects the sessions that have a default account, in slot order, for {@link #selected}. */
    public int selectOfAccount(final int accountKey) {
        return groups.byAccount.sort(accountKey);
    }

    /**
     * {@return a session of the last selection}
     *
     * @param place its index, from 0.
     */
    public Session selected(final int place) {
        return sessions.get(groups.byAccount.sortedAt(place));
    }

    private void forEach(final Groups members, final long group, final Consumer<Session> action) {
        final int size = members.sort(group);
        for (int i = 0; i < size; i++) {
            action.accept(sessions.get(members.sortedAt(i)));
        }
    }
}
