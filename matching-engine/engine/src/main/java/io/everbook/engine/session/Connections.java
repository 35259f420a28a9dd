package io.everbook.engine.session;

import io.everbook.engine.table.Groups;
import io.everbook.engine.table.IdIndex;
import io.everbook.engine.table.IntTable;
import io.everbook.engine.table.LongTable;

import java.util.function.LongConsumer;

/**
 * The open connections and their authenticated participants. Their order is part of the state: when a connection
 * closes, the last one takes its position.
 */
public final class Connections {
    /** The participant id under which the log records the sites' own connections. */
    public static final int SITES = -1;

    private final transient IdIndex index = new IdIndex();
    private final LongTable ids = new LongTable();
    private final IntTable participants = new IntTable();
    private final IntTable keys = new IntTable();
    private final transient Groups byParticipant = new Groups();
    private final transient Groups byKey = new Groups();
    private int bound;
    private int count;

    /**
     * Creates an empty set.
     *
     * @param bound how many may be open at once.
     */
    public Connections(final int bound) {
        this.bound = bound;
    }

    /** How many are open. */
    public int count() {
        return count;
    }

    /**
     * Changes the capacity limit.
     *
     * @param most how many may be open from now on, at least as many as are.
     */
    public void bound(final int most) {
        bound = most;
    }

    /**
     * Returns whether the bound is reached.
     *
     * @return whether no more can be opened.
     */
    public boolean isFull() {
        return count == bound;
    }

    /**
     * The connection of a place in the order.
     *
     * @param place an index below {@link #count()}.
     */
    public long idAt(final int place) {
        return ids.get(place);
    }

    /**
     * The participant of a place in the order.
     *
     * @param place an index below {@link #count()}.
     * @return the participant's id.
     */
    public int participantAt(final int place) {
        return participants.get(place);
    }

    /**
     * Returns the key that authenticated the connection at an index.
     *
     * @param place an index below the count.
     * @return the key id, or 0 for credentials from the configuration.
     */
    public int keyAt(final int place) {
        return keys.get(place);
    }

    /**
     * Restores a connection's key from a snapshot.
     *
     * @param place an index below the count.
     * @param key its id.
     */
    public void keyAt(final int place, final int key) {
        vacate(place);
        occupy(place, idAt(place), participantAt(place), key);
    }

    /**
     * Returns the key that authenticated a connection.
     *
     * @return the key id, or 0 for credentials from the configuration or a connection that is not open.
     */
    public int keyOf(final long id) {
        final int place = index.find(id);
        return place == IdIndex.MISSING ? 0 : keys.get(place);
    }

    public boolean isOpen(final long id) {
        return index.find(id) != IdIndex.MISSING;
    }

    /**
     * Returns whether a connection is open and authenticated as a participant.
     *
     * @param participant to be checked against its own.
     * @return whether both are so.
     */
    public boolean isOpenAs(final long id, final int participant) {
        final int place = index.find(id);
        return place != IdIndex.MISSING && participants.get(place) == participant;
    }

    /**
     * Opens a connection, if it is not open and the bound leaves room.
     *
     * @param participant it authenticated as.
     * @param key that it showed; 0: one of the configuration.
     */
    public void open(final long id, final int participant, final int key) {
        if (!isFull() && !isOpen(id)) {
            occupy(count++, id, participant, key);
        }
    }

    /** Closes a connection, if it is open. */
    public void close(final long id) {
        final int place = index.find(id);
        if (place != IdIndex.MISSING) {
            vacate(place);
            count--;
            if (place < count) {
                vacate(count);
                occupy(place, idAt(count), participantAt(count), keyAt(count));
            }
        }
    }

    /**
     * Visits the ids of a participant's connections, from the last place down. The action may close each one.
     *
     * @param participant the participant's id.
     * @param action      called for each one.
     */
    public void forEachOfParticipant(final int participant, final LongConsumer action) {
        forEach(byParticipant, participant, action);
    }

    /**
     * Does the same for the connections of one key; key 0 is the participant's configured key.
     *
     * @param participant the participant's id.
     * @param key         the key's id.
     * @param action      called for each one.
     */
    public void forEachOfKey(final int participant, final int key, final LongConsumer action) {
        forEach(byKey, keyGroup(participant, key), action);
    }

    /** Closing a connection moves only the last one, so the lower places stay valid. */
    private void forEach(final Groups places, final long group, final LongConsumer action) {
        for (int i = places.sort(group) - 1; i >= 0; i--) {
            action.accept(idAt(places.sortedAt(i)));
        }
    }

    private void occupy(final int place, final long id, final int participant, final int key) {
        ids.set(place, id);
        participants.set(place, participant);
        keys.set(place, key);
        index.put(id, place);
        byParticipant.add(participant, place);
        byKey.add(keyGroup(participant, key), place);
    }

    private void vacate(final int place) {
        index.remove(idAt(place));
        byParticipant.remove(participantAt(place), place);
        byKey.remove(keyGroup(participantAt(place), keyAt(place)), place);
    }

    private static long keyGroup(final int participant, final int key) {
        return (long) participant << Integer.SIZE | key;
    }
}
