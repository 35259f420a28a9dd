package io.everbook.engine.risk;

import io.everbook.engine.session.Participants;
import io.everbook.engine.table.DueTimes;
import io.everbook.engine.table.IdIndex;
import io.everbook.engine.table.IntTable;
import io.everbook.engine.table.Invariant;
import io.everbook.engine.table.LongTable;
import io.everbook.engine.table.Words;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * All accounts, each a row of 16 bytes. Orders and trades refer to an account by its key, which is its row number plus
 * one; key 0 means no account. A new account takes the lowest key of a closed account, if there is one. Allocates only
 * when it grows.
 */
public final class Accounts {
    /** The key of no account. */
    public static final int NONE = 0;

    /** 0 in the row of a closed account. */
    private static final int ID = 0;
    private static final int PARTICIPANT = 1;
    private static final int TRADE_GROUP = 2;
    private static final int SWITCH = 3;
    private static final int FIELDS = 4;
    private static final int OFF = 0;
    private static final int ON = 1;
    private static final int OFF_BY_EXCHANGE = 2;
    private static final int SWITCH_BITS = 2;
    private static final long GROUP = 1L << 32;
    private static final long ALONE = 2L << 32;

    private final transient IdIndex index = new IdIndex();
    private final IntTable rows = new IntTable();
    /** Per key, the number of trades in the partition when the key's last account was closed. */
    private final LongTable tradesAtClose = new LongTable();
    /** A heap, so that the choice of a key depends on the rows alone. */
    private final transient DueTimes freeKeys = new DueTimes();
    private int bound;
    private int count;

    /**
     * Creates an empty set.
     *
     * @param bound the largest number of open accounts.
     */
    public Accounts(final int bound) {
        this.bound = bound;
    }

    /** {@return the number of keys ever used, which is the highest key} */
    public int count() {
        return count;
    }

    /**
     * Raises the limit.
     *
     * @param bound the largest number of open accounts.
     */
    public void bound(final int bound) {
        this.bound = bound;
    }

    /** {@return whether no more accounts can be added} */
    public boolean isFull() {
        return count == bound && !hasFreeKey();
    }

    /** {@return the key of an open account, or {@link #NONE}} */
    public int keyOf(final int id) {
        return index.find(id) + 1;
    }

    /** {@return the id of an account; 0 for {@link #NONE} and for a closed account} */
    public int idOf(final int key) {
        return key == NONE ? 0 : get(key, ID);
    }

    /** {@return the id of the participant that holds an account} */
    public int participant(final int key) {
        return get(key, PARTICIPANT);
    }

    /**
     * {@return an account's trade group, or 0}
     *
     * @param key the account's id
     */
    public int tradeGroup(final int key) {
        return get(key, TRADE_GROUP);
    }

    /**
     * {@return whether a key, which may be {@link #NONE}, belongs to an account of a participant}
     *
     * @param participant the participant's id.
     */
    public boolean belongsTo(final int key, final int participant) {
        return key != NONE && participant(key) == participant;
    }

    /** {@return the owner for self-trade prevention (SMP-1): equal within a trade group, never a participant's id} */
    public long owner(final int key) {
        return get(key, TRADE_GROUP) == 0 ? ALONE | get(key, ID) : GROUP | get(key, TRADE_GROUP);
    }

    /** {@return false after the kill switch (KIL-1)} */
    public boolean isEnabled(final int key) {
        return get(key, SWITCH) == ON;
    }

    /** {@return whether only the exchange may enable an account again} */
    public boolean isOffByExchange(final int key) {
        return get(key, SWITCH) == OFF_BY_EXCHANGE;
    }

    /** Lets an account trade. */
    public void switchOn(final int key) {
        set(key, SWITCH, ON);
    }

    /**
     * Disables an account.
     *
     * @param byExchange whether its own participant may not enable it again.
     */
    public void switchOff(final int key, final boolean byExchange) {
        set(key, SWITCH, byExchange || isOffByExchange(key) ? OFF_BY_EXCHANGE : OFF);
    }

    /**
     * Adds an enabled account whose id is not in use.
     *
     * @param tradeGroup accounts that do not trade with each other; 0: none.
     */
    public void add(final int id, final int participant, final int tradeGroup) {
        final int key = hasFreeKey() ? (int) freeKeys.firstKey() : ++count;
        freeKeys.remove(key);
        put(key, id, participant, tradeGroup, ON);
    }

    /**
     * Closes an account, which frees its id and its key.
     *
     * @param trades the number of trades in the partition so far.
     */
    public void close(final int key, final long trades) {
        index.remove(idOf(key));
        put(key, 0, 0, 0, OFF);
        tradesAtClose.set(key, trades);
    }

    /**
     * {@return whether the account that had a key at the time of a trade has been closed since}
     *
     * @param trade the number of trades in the partition before this one.
     */
    public boolean isClosedSince(final int key, final long trade) {
        return trade < tradesAtClose.get(key);
    }

    /** Writes four words per key, for the hash and the snapshot. */
    public void write(final LongConsumer out) {
        out.accept(count);
        for (int key = 1; key <= count; key++) {
            out.accept(get(key, ID));
            out.accept(get(key, PARTICIPANT));
            out.accept(get(key, TRADE_GROUP));
            out.accept(tradesAtClose.get(key) << SWITCH_BITS | get(key, SWITCH));
        }
    }

    /** Reads what {@link #write} wrote into an empty set. */
    public void read(final LongSupplier in, final Participants participants) {
        for (long left = in.getAsLong(); left > 0; left--) {
            final int id = Words.within("an account's id", in, 0, Integer.MAX_VALUE);
            final int participant = Words.within("an account's participant", in, 0, id == 0 ? 0 : Integer.MAX_VALUE);
            Invariant.that(count < bound && keyOf(id) == NONE, "too many accounts, or a duplicate account", id);
            Invariant.that(id == 0 || participants.contains(participant),
                "an account's participant is not defined", participant);
            final int tradeGroup = Words.within("an account's trade group", in, 0, Integer.MAX_VALUE);
            final long status = in.getAsLong();
            final int switched = (int) status & (1 << SWITCH_BITS) - 1;
            Invariant.that(status >= 0 && switched <= OFF_BY_EXCHANGE, "an account's kill switch", status);
            put(++count, id, participant, tradeGroup, switched);
            if (status != switched) {
                tradesAtClose.set(count, status >>> SWITCH_BITS);
            }
        }
    }

    private boolean hasFreeKey() {
        return freeKeys.firstNs() != DueTimes.NEVER;
    }

    private void put(final int key, final int id, final int participant, final int tradeGroup, final int switched) {
        set(key, ID, id);
        set(key, PARTICIPANT, participant);
        set(key, TRADE_GROUP, tradeGroup);
        set(key, SWITCH, switched);
        if (id == 0) {
            freeKeys.set(key, 0);
        } else {
            index.put(id, key - 1);
        }
    }

    private int get(final int key, final int field) {
        return rows.get((key - 1) * FIELDS + field);
    }

    private void set(final int key, final int field, final int value) {
        rows.set((key - 1) * FIELDS + field, value);
    }
}
