package io.everbook.engine.policy;

import io.everbook.api.internal.Feature;
import io.everbook.engine.table.IntTable;
import io.everbook.engine.table.LongIndex;
import io.everbook.protocol.PolicyKind;

import java.util.Arrays;

/**
 * Collects the failures of custom policies during a command. Afterwards the operator is notified, and instruments with
 * unsettled trades are halted. Before logic version 2, an exception from a policy stops the engine.
 */
public final class PolicyFaults {
    /** A flag that shares a word with the bits of the failed policies. */
    private static final int HALTS = 1;

    /** The row of each instrument; entries of earlier commands are stale. */
    private final LongIndex index = new LongIndex();
    /** The keys of the accounts that have made a trade overflow. */
    private final IntTable overflowing = new IntTable();
    private int overflows;
    private int[] instruments = new int[4];
    private int[] bits = new int[4];
    private int rows;
    private int raised;
    private int matching;
    private boolean handled;
    private Exception cause;

    /** From version 2 on, a failure is handled and does not end the engine. */
    public void logicVersion(final int version) {
        handled = Feature.POLICY_FAULTS.isIn(version);
    }

    /** Whether the results of policies are validated. */
    public boolean areHandled() {
        return handled;
    }

    /** An order of that instrument is about to match. */
    public void matching(final int instrument) {
        matching = instrument;
    }

    int matching() {
        return matching;
    }

    /** Records that a policy threw or returned an invalid result. */
    public void raise(final PolicyKind policy, final int instrument, final Exception why) {
        mark(instrument, 1 << policy.value());
        cause = cause == null ? why : cause;
        raised++;
    }

    /**
     * Counts the failures in this command. If the count rises during a call of a policy, that call's result is invalid.
     */
    public int raised() {
        return raised;
    }

    /** Marks an instrument for a halt, because a published trade could not be settled. */
    public void halt(final int instrument) {
        mark(instrument, HALTS);
    }

    /** Marks an account, by its key, for the kill switch, because it has made a trade of the instrument overflow. */
    public void disable(final int instrument, final int accountKey) {
        mark(instrument, 0);
        overflowing.set(overflows++, accountKey);
    }

    /** {@return how often an account has been marked in this command} */
    public int overflows() {
        return overflows;
    }

    /** {@return the key of a marked account} */
    public int overflowingAccount(final int place) {
        return overflowing.get(place);
    }

    /** {@return how many instruments have a row: those where a policy failed in this command} */
    public int count() {
        return rows;
    }

    /** {@return the instrument of a row; 0: the failure concerns none} */
    public int instrument(final int row) {
        return instruments[row];
    }

    /** Whether the policy of that kind failed in the row's instrument. */
    public boolean failed(final int row, final PolicyKind policy) {
        return (bits[row] & 1 << policy.value()) != 0;
    }

    /** Whether the row's instrument cannot continue. */
    public boolean halts(final int row) {
        return (bits[row] & HALTS) != 0;
    }

    /** The first failure of the last command; null: there was none. */
    public Exception cause() {
        return cause;
    }

    /** The next command begins. */
    public void begin() {
        if (rows > 0) {
            rows = 0;
            overflows = 0;
            raised = 0;
            cause = null;
        }
    }

    private void mark(final int instrument, final int bit) {
        int row = index.find(instrument);
        if (row == LongIndex.MISSING || row >= rows || instruments[row] != instrument) {
            row = rows;
            index.put(instrument, row);
            add(instrument);
        }
        bits[row] |= bit;
    }

    private void add(final int instrument) {
        if (rows == instruments.length) {
            instruments = Arrays.copyOf(instruments, rows * 2);
            bits = Arrays.copyOf(bits, rows * 2);
        }
        instruments[rows] = instrument;
        bits[rows] = 0;
        rows++;
    }
}
