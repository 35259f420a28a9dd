package io.everbook.engine.session;

import io.everbook.engine.state.IdIndex;

import java.util.Arrays;

/**
 * The open connections and the participant each authenticated as, in an order of their own that is part of the state:
 * a closed one's place is taken by the last.
 */
public final class Connections {
    /** As whose the connections of the sites themselves are known to the log: no participant's. */
    public static final int SITES = -1;

    private final IdIndex index = new IdIndex();
    private long[] ids;
    private int[] participants;
    private int[] keys;
    private int count;

    /**
     * Creates an empty set.
     *
     * @param bound how many may be open at once.
     */
    public Connections(final int bound) {
        ids = new long[bound];
        participants = new int[bound];
        keys = new int[bound];
    }

    /**
     * How many are open.
     *
     * @return the count.
     */
    public int count() {
        return count;
    }

    /**
     * Sets another bound.
     *
     * @param most how many may be open from now on, at least as many as are.
     */
    public void bound(final int most) {
        ids = Arrays.copyOf(ids, most);
        participants = Arrays.copyOf(participants, most);
        keys = Arrays.copyOf(keys, most);
    }

    /**
     * Tells whether the bound is reached.
     *
     * @return whether no more can be opened.
     */
    public boolean isFull() {
        return count == ids.length;
    }

    /**
     * The connection of a place in the order.
     *
     * @param place below {@link #count()}.
     * @return the connection.
     */
    public long idAt(final int place) {
        return ids[place];
    }

    /**
     * The participant of a place in the order.
     *
     * @param place below {@link #count()}.
     * @return the participant's id.
     */
    public int participantAt(final int place) {
        return participants[place];
    }

    /**
     * The key that the connection of a place showed.
     *
     * @param place below the count.
     * @return its id; 0: one of the configuration.
     */
    public int keyAt(final int place) {
        return keys[place];
    }

    /**
     * Sets that, from a snapshot.
     *
     * @param place below the count.
     * @param key   its id.
     */
    public void keyAt(final int place, final int key) {
        keys[place] = key;
    }

    /**
     * The key that a connection showed.
     *
     * @param id of the connection.
     * @return the key's id; 0: one of the configuration, or the connection isn't open.
     */
    public int keyOf(final long id) {
        final int place = index.find(id);
        return place == IdIndex.MISSING ? 0 : keys[place];
    }

    /**
     * Tells whether a connection is open.
     *
     * @param id of the connection.
     * @return whether it is.
     */
    public boolean isOpen(final long id) {
        return index.find(id) != IdIndex.MISSING;
    }

    /**
     * Tells whether a connection is open and authenticated as a participant.
     *
     * @param id          of the connection.
     * @param participant to be held against its own.
     * @return whether both are so.
     */
    public boolean isOpenAs(final long id, final int participant) {
        final int place = index.find(id);
        return place != IdIndex.MISSING && participants[place] == participant;
    }

    /**
     * Opens a connection, if it isn't open and the bound leaves room.
     *
     * @param id          of the connection.
     * @param participant it authenticated as.
     * @param key         that it showed; 0: one of the configuration.
     */
    public void open(final long id, final int participant, final int key) {
        if (!isFull() && !isOpen(id)) {
            ids[count] = id;
            participants[count] = participant;
            keys[count] = key;
            index.put(id, count);
            count++;
        }
    }

    /**
     * Closes a connection, if it is open.
     *
     * @param id of the connection.
     */
    public void close(final long id) {
        final int place = index.find(id);
        if (place != IdIndex.MISSING) {
            index.remove(id);
            count--;
            if (place < count) {
                ids[place] = ids[count];
                participants[place] = participants[count];
                keys[place] = keys[count];
                index.put(ids[place], place);
            }
        }
    }
}
