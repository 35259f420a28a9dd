package io.everbook.engine.risk;

import io.everbook.engine.session.Participants;
import io.everbook.engine.state.IdIndex;
import io.everbook.engine.state.Invariant;
import io.everbook.engine.state.Words;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * All accounts, in the order in which they were defined. Orders name them by keys, from 1; key 0 is no account.
 */
public final class Accounts {
    private final IdIndex index = new IdIndex();
    private int bound;
    private Account[] accounts = new Account[16];
    private int count;

    /**
     * Creates an empty set.
     *
     * @param bound how many there may be.
     */
    public Accounts(final int bound) {
        this.bound = bound;
    }

    /**
     * How many there are.
     *
     * @return the count, which is the highest key too.
     */
    public int count() {
        return count;
    }

    /**
     * Sets another bound.
     *
     * @param most how many there may be from now on, at least as many as there are.
     */
    public void bound(final int most) {
        bound = most;
    }

    /**
     * Tells whether the bound is reached.
     *
     * @return whether no more can be added.
     */
    public boolean isFull() {
        return count == bound;
    }

    /**
     * Finds an account by its id.
     *
     * @param id of the account.
     * @return the account, or null.
     */
    public Account find(final int id) {
        final int slot = index.find(id);
        return slot == IdIndex.MISSING ? null : accounts[slot];
    }

    /**
     * The account of a key.
     *
     * @param key from 1 to {@link #count()}.
     * @return the account.
     */
    public Account ofKey(final int key) {
        return accounts[key - 1];
    }

    /**
     * The id of a key's account.
     *
     * @param key from 0 to {@link #count()}.
     * @return the id; 0 for no account.
     */
    public int idOf(final int key) {
        return key == 0 ? 0 : accounts[key - 1].id();
    }

    /**
     * Adds an account that isn't there yet.
     *
     * @param id          of the account.
     * @param participant whose it is.
     * @param tradeGroup  accounts that don't trade with each other; 0: none.
     * @return the account.
     */
    public Account add(final int id, final int participant, final int tradeGroup) {
        if (count == accounts.length) {
            accounts = Arrays.copyOf(accounts, count * 2);
        }
        index.put(id, count);
        final Account account = new Account(count + 1, id, participant, tradeGroup);
        accounts[count++] = account;
        return account;
    }

    /**
     * Writes everything of them, for hash and snapshot.
     *
     * @param out takes it word by word.
     */
    public void write(final LongConsumer out) {
        out.accept(count);
        for (int i = 0; i < count; i++) {
            accounts[i].write(out);
        }
    }

    /**
     * Takes back what was written, into an empty set.
     *
     * @param in           gives it word by word.
     * @param participants that there are.
     */
    public void read(final LongSupplier in, final Participants participants) {
        final long written = in.getAsLong();
        for (long i = 0; i < written; i++) {
            final int id = Words.within("an account's id", in, 1, Integer.MAX_VALUE);
            final int participant = Words.within("an account's participant", in, 1, Integer.MAX_VALUE);
            Invariant.that(!isFull() && find(id) == null, "accounts are too many, or there twice", id);
            Invariant.that(participants.contains(participant), "an account's participant is not there", participant);
            final Account account =
                add(id, participant, Words.within("an account's trade group", in, 0, Integer.MAX_VALUE));
            account.restoreSwitch(Words.within("an account's switch", in, 0, Account.SWITCHES));
        }
    }
}
