package io.everbook.engine.custody;

import io.everbook.engine.table.DueTimes;
import io.everbook.engine.table.Groups;
import io.everbook.engine.table.Hasher;
import io.everbook.engine.table.Invariant;
import io.everbook.engine.table.LongIndex;
import io.everbook.engine.table.LongTable;
import io.everbook.protocol.WithdrawalState;
import io.everbook.protocol.WithdrawalTermsDecoder;

import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The open withdrawals, and the latest ended withdrawals and transfers, by which retries are recognised (WDR-1, TRF-1).
 * A handler writes a command's fields into the row {@link #DRAFT}, and then searches for it or adds it. Row numbers are
 * not part of the state. Allocates only when it grows.
 */
public final class Withdrawals {
    /** No row. */
    public static final int NONE = Groups.NONE;
    /** The scratch row. */
    public static final int DRAFT = 0;
    /** The kind of a customer's withdrawal. */
    public static final int WITHDRAWAL = 0;
    /** The kind of a refused deposit's refund. */
    public static final int REFUND = 1;
    /** The kind of a transfer, which has ended when it is added. */
    public static final int TRANSFER = 2;

    private static final int MAX_OPEN = 1 << 18;
    private static final int MAX_OPEN_PER_ACCOUNT = 1 << 10;
    private static final int REMEMBERED = 1 << 16;
    private static final int REMEMBERED_PER_ACCOUNT = 1 << 10;
    private static final int KEY_WORDS = Column.ASSET.ordinal();
    private static final long WORDS = Column.values().length;
    private static final int ENDED = -1;
    private static final int TRANSFERS = -2;
    /** Added to one of those keys, gives the list of the rows beyond their account's share. */
    private static final int EXCESS = -2;
    private static final int FREE = -5;

    private final LongTable words = new LongTable();
    /** Open withdrawals by channel in the order of their ids, and the lists with negative keys. */
    private final Groups lists = new Groups();
    private final Groups byRequest = new Groups();
    private final Groups byPayer = new Groups();
    private final LongIndex byId = new LongIndex();
    private final LongIndex byClaim = new LongIndex();
    /** The number of rows in ENDED and in TRANSFERS, by account and list. */
    private final LongIndex shares = new LongIndex();
    private final DueTimes expiries = new DueTimes();
    /** The ids of committed withdrawals, ordered by the sequence that each waits for. */
    private final DueTimes commits = new DueTimes();
    private final int[] openCounts = new int[WithdrawalState.PAID.value()];
    private final int[] endedCounts = new int[-FREE];
    private final Hasher hasher = new Hasher();
    private int lastRow;
    private long lastId;
    private boolean hasShares;

    Withdrawals() {
    }

    /** {@return a word of a row} */
    public long get(final int row, final Column column) {
        return words.get(row * WORDS + column.ordinal());
    }

    /** {@return a word of a row that holds an id} */
    public int getInt(final int row, final Column column) {
        return (int) get(row, column);
    }

    /** Sets a word that no index of the row's current state uses. */
    public Withdrawals set(final int row, final Column column, final long value) {
        words.set(row * WORDS + column.ordinal(), value);
        return this;
    }

    public WithdrawalState state(final int row) {
        return WithdrawalState.get((short) get(row, Column.STATE));
    }

    /** {@return whether a withdrawal is open and has not been claimed} */
    public boolean isUnclaimed(final int row) {
        return get(row, Column.STATE) < WithdrawalState.CLAIMED.value();
    }

    /** {@return whether a withdrawal was claimed without a commit in this history} */
    public boolean isRestated(final int row) {
        return get(row, Column.CLAIM) != 0 && get(row, Column.COMMIT_SEQUENCE) == 0;
    }

    /** {@return the amount plus the fee} */
    public long total(final int row) {
        return get(row, Column.AMOUNT) + get(row, Column.FEE);
    }

    /** Clears the draft and sets the words that identify a request. */
    public Withdrawals draft(final int kind, final int account, final long requestHigh, final long requestLow) {
        for (int word = 0; word < WORDS; word++) {
            words.set(word, 0);
        }
        return set(DRAFT, Column.KIND, kind).set(DRAFT, Column.ACCOUNT, account)
            .set(DRAFT, Column.REQUEST_HIGH, requestHigh).set(DRAFT, Column.REQUEST_LOW, requestLow);
    }

    /** Makes a command's terms the draft, and returns whether they are valid. */
    public boolean draft(final WithdrawalTermsDecoder terms) {
        draft(terms.refund(), terms.account(), terms.requestIdHigh(), terms.requestIdLow())
            .draftAmount(terms.asset(), terms.amount(), terms.channel()).set(DRAFT, Column.FEE, terms.fee())
            .draftDestination(terms.destination(0), terms.destination(1), terms.destination(2), terms.destination(3));
        return (terms.refund() == WITHDRAWAL || terms.refund() == REFUND) && terms.asset() > 0 && terms.amount() > 0
            && terms.fee() >= 0 && total(DRAFT) > 0 && (terms.requestIdHigh() | terms.requestIdLow()) != 0;
    }

    /** Sets what the draft moves, and through which channel or to which account. */
    public Withdrawals draftAmount(final int asset, final long amount, final int channel) {
        return set(DRAFT, Column.ASSET, asset).set(DRAFT, Column.AMOUNT, amount).set(DRAFT, Column.CHANNEL, channel);
    }

    public void draftDestination(final long word0, final long word1, final long word2, final long word3) {
        set(DRAFT, Column.DESTINATION_0, word0).set(DRAFT, Column.DESTINATION_1, word1)
            .set(DRAFT, Column.DESTINATION_2, word2).set(DRAFT, Column.DESTINATION_3, word3);
    }

    /**
     * {@return the row with the draft's request id, or {@link #NONE}} A restated claim can repeat an id. The unclaimed
     * row is then preferred, and otherwise the newest.
     */
    public int findDraft() {
        int found = NONE;
        for (int row = byRequest.first(requestKey(DRAFT)); row != NONE; row = byRequest.next(row)) {
            if (equalsDraft(row, KEY_WORDS) && (found == NONE || rank(row) > rank(found))) {
                found = row;
            }
        }
        return found;
    }

    private long rank(final int row) {
        return isUnclaimed(row) ? Long.MAX_VALUE : get(row, Column.ID);
    }

    /** {@return whether a row has the terms of the draft} */
    public boolean matchesDraft(final int row) {
        return equalsDraft(row, Column.ID.ordinal());
    }

    private boolean equalsDraft(final int row, final int count) {
        for (int word = 0; word < count; word++) {
            if (words.get(row * WORDS + word) != words.get(word)) {
                return false;
            }
        }
        return true;
    }

    private long requestKey(final int row) {
        hasher.begin(0);
        for (int word = 0; word < KEY_WORDS; word++) {
            hasher.add(words.get(row * WORDS + word));
        }
        return hasher.value();
    }

    /** {@return the unsettled withdrawal that an applied entry claimed, or {@link #NONE}} */
    public int findClaim(final int channel, final long entry) {
        return byClaim.find(claimKey(channel, entry));
    }

    private static long claimKey(final long channel, final long entry) {
        return entry * (Channel.MAX_ID + 1) + channel;
    }

    /** Adds the draft with the next id, and returns its row. */
    public int addDraft(final WithdrawalState state) {
        set(DRAFT, Column.ID, ++lastId).set(DRAFT, Column.STATE, state.value());
        return insertDraft(false);
    }

    private int insertDraft(final boolean isRestored) {
        int row = lists.first(FREE);
        if (row == NONE) {
            row = ++lastRow;
        } else {
            lists.remove(FREE, row);
        }
        for (int word = 0; word < WORDS; word++) {
            words.set(row * WORDS + word, words.get(word));
        }
        byRequest.add(requestKey(row), row);
        if (isOpen(row)) {
            lists.add(get(row, Column.CHANNEL), row);
            byPayer.add(get(row, Column.PAYER), row);
            byId.put(get(row, Column.ID), row);
        }
        if (isOpen(row) || !isRestored) {
            indexState(row);
        }
        return row;
    }

    /** Sets the account in which an open withdrawal's money is held. */
    public void payer(final int row, final int account) {
        byPayer.remove(get(row, Column.PAYER), row);
        set(row, Column.PAYER, account);
        byPayer.add(account, row);
    }

    /** Moves an open withdrawal to another state. */
    public void move(final int row, final WithdrawalState next) {
        openCounts[getInt(row, Column.STATE)]--;
        expiries.remove(get(row, Column.ID));
        commits.remove(get(row, Column.ID));
        set(row, Column.STATE, next.value());
        if (!isOpen(row)) {
            lists.remove(get(row, Column.CHANNEL), row);
            byPayer.remove(get(row, Column.PAYER), row);
            byId.remove(get(row, Column.ID));
            byClaim.remove(claimKey(get(row, Column.CHANNEL), get(row, Column.CLAIM)));
        }
        indexState(row);
    }

    private boolean isOpen(final int row) {
        return get(row, Column.STATE) < WithdrawalState.PAID.value();
    }

    private void indexState(final int row) {
        final WithdrawalState state = state(row);
        if (!isOpen(row)) {
            remember(row, hasShares && shares.find(shareKey(row)) >= REMEMBERED_PER_ACCOUNT);
            return;
        }
        openCounts[state.value()]++;
        if (state == WithdrawalState.HELD && get(row, Column.EXPIRE_NS) != 0) {
            expiries.set(get(row, Column.ID), get(row, Column.EXPIRE_NS));
        } else if (state == WithdrawalState.COMMITTED) {
            commits.set(get(row, Column.ID), get(row, Column.COMMIT_SEQUENCE));
        } else if (state == WithdrawalState.CLAIMED) {
            byClaim.put(claimKey(get(row, Column.CHANNEL), get(row, Column.CLAIM)), row);
        }
    }

    /** The rows beyond an account's share displace only other such rows (SHR-3). */
    private void remember(final int row, final boolean isExcess) {
        final int list = (get(row, Column.KIND) == TRANSFER ? TRANSFERS : ENDED) + (isExcess ? EXCESS : 0);
        if (endedCounts[-list] == REMEMBERED) {
            final int oldest = lists.first(list);
            lists.remove(list, oldest);
            byRequest.remove(requestKey(oldest), oldest);
            addToShare(oldest, isExcess ? 0 : -1);
            lists.add(FREE, oldest);
        } else {
            endedCounts[-list]++;
        }
        lists.add(list, row);
        addToShare(row, isExcess ? 0 : 1);
    }

    private void addToShare(final int row, final int change) {
        final int count = Math.max(0, shares.find(shareKey(row))) + change;
        if (count > 0) {
            shares.put(shareKey(row), count);
        } else if (change != 0) {
            shares.remove(shareKey(row));
        }
    }

    private long shareKey(final int row) {
        return 2 * get(row, Column.ACCOUNT) + (get(row, Column.KIND) == TRANSFER ? 1 : 0);
    }

    /** Sets whether each account has a share of the remembered rows. */
    public void hasShares(final boolean areInForce) {
        hasShares = areInForce;
    }

    /** {@return whether an account, or the exchange, has as many open withdrawals as it may request} */
    public boolean isFull(final int account) {
        int count = 0;
        for (int row = byPayer.first(account); row != NONE; row = byPayer.next(row)) {
            count++;
        }
        return count >= MAX_OPEN_PER_ACCOUNT || byId.size() >= MAX_OPEN;
    }

    /** {@return the part of a balance that is held for withdrawals} */
    public long held(final int account, final int asset) {
        long held = 0;
        for (int row = account == 0 ? NONE : byPayer.first(account); row != NONE; row = byPayer.next(row)) {
            held += get(row, Column.ASSET) == asset ? total(row) : 0;
        }
        return held;
    }

    /** {@return the number of withdrawals in a state from HELD to CLAIMED} */
    public int count(final WithdrawalState state) {
        return openCounts[state.value()];
    }

    /** {@return a channel's first open withdrawal with a higher id than the given one, or {@link #NONE}} */
    public int firstAfter(final int channel, final long id) {
        int row = byId.find(id);
        if (row == NONE || get(row, Column.CHANNEL) != channel) {
            row = lists.first(channel);
        }
        while (row != NONE && get(row, Column.ID) <= id) {
            row = next(row);
        }
        return row;
    }

    /** {@return the next open withdrawal of the same channel, or {@link #NONE}} */
    public int next(final int row) {
        return lists.next(row);
    }

    /** {@return when the next held withdrawal expires, or {@link DueTimes#NEVER}} */
    public long nextExpiryNs() {
        return expiries.firstNs();
    }

    /** {@return the withdrawal that expires next; there must be one} */
    public int nextToExpire() {
        return byId.find(expiries.firstKey());
    }

    /** {@return the lowest sequence that a committed withdrawal waits for, or {@code Long.MAX_VALUE}} */
    public long firstAwaited() {
        return commits.firstNs();
    }

    /** {@return the oldest committed withdrawal; there must be one} */
    public int nextToRelease() {
        return byId.find(commits.firstKey());
    }

    boolean isUsed() {
        return lastId != 0;
    }

    void write(final List<Channel> channels, final LongConsumer out) {
        out.accept(lastId);
        out.accept(byId.size() + endedCounts[-ENDED] + endedCounts[-TRANSFERS]);
        for (int i = 0; i < channels.size(); i++) {
            writeList(channels.get(i).id(), out);
        }
        writeList(ENDED, out);
        writeList(TRANSFERS, out);
    }

    private void writeList(final int list, final LongConsumer out) {
        for (int row = lists.first(list); row != NONE; row = lists.next(row)) {
            for (int word = 0; word < WORDS; word++) {
                out.accept(words.get(row * WORDS + word));
            }
        }
    }

    void read(final LongSupplier in) {
        lastId = in.getAsLong();
        readRows(in, false);
    }

    /** {@return whether any row is beyond its account's share} */
    public boolean hasExcess() {
        return excess() > 0;
    }

    private int excess() {
        return endedCounts[-ENDED - EXCESS] + endedCounts[-TRANSFERS - EXCESS];
    }

    /** Writes the rows beyond their account's share. */
    public void writeExcess(final LongConsumer out) {
        out.accept(excess());
        writeList(ENDED + EXCESS, out);
        writeList(TRANSFERS + EXCESS, out);
    }

    /** Reads what {@link #writeExcess} wrote. */
    public void readExcess(final LongSupplier in) {
        readRows(in, true);
    }

    private void readRows(final LongSupplier in, final boolean isExcess) {
        for (long left = in.getAsLong(); left > 0; left--) {
            for (int word = 0; word < WORDS; word++) {
                words.set(word, in.getAsLong());
            }
            Invariant.that(!isOpen(DRAFT) || get(DRAFT, Column.CHANNEL) > 0, "a withdrawal's channel",
                get(DRAFT, Column.CHANNEL));
            final int row = insertDraft(true);
            if (!isOpen(row)) {
                remember(row, isExcess);
            }
        }
    }
}
