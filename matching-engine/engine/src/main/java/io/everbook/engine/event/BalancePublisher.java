package io.everbook.engine.event;

import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.custody.Column;
import io.everbook.engine.custody.Withdrawals;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.risk.BalanceObserver;
import io.everbook.engine.risk.BalanceTable;
import io.everbook.engine.session.Operator;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.BalanceChange;
import io.everbook.protocol.BalanceChangedEncoder;
import io.everbook.protocol.MessageHeaderEncoder;

import java.util.Arrays;

/**
 * Encodes BalanceChanged for the sessions of an account (STM-3). A handler describes the cause once, and then publishes
 * each change that it makes.
 */
public final class BalancePublisher {
    static final int MAX_SESSIONS = 64;

    private final EngineState state;
    private final EventFrame frame;
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final BalanceChangedEncoder changed = new BalanceChangedEncoder();
    private final long[] reference = new long[BalanceChangedEncoder.referenceLength()];
    private long requestHigh;
    private long requestLow;
    private int counterparty;

    /** Creates the publisher, which reads the current balances from the ledger. */
    public BalancePublisher(final EngineState state, final EventFrame frame) {
        this.state = state;
        this.frame = frame;
    }

    /** Sets the cause of the following changes, without an external reference. */
    public BalancePublisher cause(final long high, final long low, final int channelOrAccount) {
        requestHigh = high;
        requestLow = low;
        counterparty = channelOrAccount;
        Arrays.fill(reference, 0);
        return this;
    }

    /** Makes a withdrawal the cause of the following changes. */
    public BalancePublisher cause(final int row) {
        final Withdrawals rows = state.ledger().custody().withdrawals();
        return cause(
            rows.get(row, Column.REQUEST_HIGH), rows.get(row, Column.REQUEST_LOW), rows.getInt(row, Column.CHANNEL));
    }

    /** Adds the external reference at an offset in a command's block to the cause. */
    public void reference(final IncomingCommand command, final int offset) {
        for (int i = 0; i < reference.length; i++) {
            reference[i] = command.longAt(offset + i * Long.BYTES);
        }
    }

    /** {@return the channel or the other account of the present cause} */
    public int counterparty() {
        return counterparty;
    }

    /** Names the present cause to the observer of the balances, which may be null. */
    public void describe(final BalanceChange change, final BalanceObserver observer) {
        if (observer != null) {
            observer.beginBooking(change, requestHigh, requestLow, counterparty, reference);
        }
    }

    /** Publishes a change that has been made. The operator receives it if no session has that default account. */
    public void changed(final BalanceChange change, final int account, final int asset, final long amount) {
        final BalanceTable balances = state.ledger().balances();
        final long held = state.ledger().custody().withdrawals().held(account, asset);
        // Long.MIN_VALUE is the schema's null value.
        final long available = Math.max(balances.available(account, asset), -Long.MAX_VALUE);
        final int key = state.accounts().keyOf(account);
        final int sessions = Math.min(state.sessions().selectOfAccount(key), MAX_SESSIONS);
        for (int i = 0; i < Math.max(1, sessions); i++) {
            final int offset = frame.claimZeroed(BalanceChangedEncoder.BLOCK_LENGTH);
            changed.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
                .amount(amount)
                .available(available)
                .reserved(balances.reserved(account, asset) - held)
                .held(held)
                .putReference(reference[0], reference[1], reference[2], reference[3])
                .account(account)
                .asset(asset)
                .participant(key == Accounts.NONE ? 0 : state.accounts().participant(key))
                .counterparty(counterparty)
                .change(change)
                .duplicate((short) Math.min(i, 1))
                .requestId().high(requestHigh).low(requestLow);
            frame.event(changed.header(),
                sessions == 0 ? state.sessions().find(Operator.SESSION) : state.sessions().selected(i));
        }
    }
}
