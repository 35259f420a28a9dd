package io.everbook.engine;

import io.everbook.api.Bytes32;
import io.everbook.api.Command;
import io.everbook.api.Withdrawal;
import io.everbook.api.internal.Internal;
import io.everbook.engine.custody.Channel;
import io.everbook.engine.custody.Column;
import io.everbook.engine.custody.Custody;
import io.everbook.engine.custody.SafeMark;
import io.everbook.engine.custody.Withdrawals;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.Hasher;
import io.everbook.protocol.ChannelState;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.SafetyLevel;
import io.everbook.protocol.WithdrawalState;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A live view of an engine's balances, safe mark, channels and withdrawals. Call it on the engine's thread between
 * commands. The methods that return a single value do not allocate.
 */
public final class MoneyView {
    private final EngineState state;
    private final Custody custody;
    private final Withdrawals rows;
    private final SafeMark safe;

    MoneyView(final EngineState state) {
        this.state = state;
        custody = state.ledger().custody();
        rows = custody.withdrawals();
        safe = custody.safeMark();
    }

    EngineState state() {
        return state;
    }

    /**
     * A channel.
     *
     * @param id the channel's id.
     * @param session the wallet service's session.
     * @param state whether it can commit withdrawals.
     * @param lastEntry the last applied entry of the wallet service's log.
     * @param restated the number of claims that were restated (RES-2).
     */
    public record ChannelInfo(int id, int session, ChannelState state, long lastEntry, long restated) {
    }

    /**
     * A withdrawal that has not ended.
     *
     * @param terms its terms.
     * @param state its state, from HELD to CLAIMED.
     * @param payer the account in which the money is held, or 0 for a refund of money that was never credited.
     * @param commitSequence the record of its commit, or 0.
     * @param claim the entry number of its claim, or 0.
     */
    public record OpenWithdrawal(Withdrawal terms, WithdrawalState state, int payer, long commitSequence, long claim) {
    }

    /**
     * The money that has entered the exchange through a channel. The rest of an outstanding amount is corrections.
     *
     * @param channel the channel's id.
     * @param asset the asset's id.
     * @param net credited deposits less reversals and paid withdrawals, within plus or minus {@code Long.MAX_VALUE}.
     */
    public record Inflow(int channel, int asset, long net) {
    }

    /** Receives balances. */
    @FunctionalInterface
    public interface BalanceConsumer {
        /**
         * Receives one balance.
         *
         * @param account the account's id.
         * @param asset the asset's id.
         * @param balance the balance, including the reserved part.
         * @param reserved the part that is reserved for orders or held for withdrawals.
         */
        void accept(int account, int asset, long balance, long reserved);
    }

    /**
     * Starts recording the postings of all later commands. An engine that is restored from a snapshot does not record.
     *
     * @return the postings, which the caller must drain regularly.
     * @throws IllegalStateException if the engine already records its postings.
     */
    public Postings recordPostings() {
        if (state.ledger().balances().observer() != null) {
            throw new IllegalStateException("this engine already records its postings");
        }
        return new Postings(state);
    }

    /**
     * Visits every balance, including those of the internal accounts and those that have returned to 0.
     *
     * @param consumer receives each balance, in the order of their creation.
     */
    public void forEachBalance(final BalanceConsumer consumer) {
        state.ledger().balances().forEach(consumer::accept);
    }

    /** {@return the assets that are defined or have an outstanding amount, in ascending order} */
    public int[] assets() {
        return state.ledger().assets().list();
    }

    /**
     * {@return the decimals with which an asset is defined (AST-1), or -1 if it is not defined}
     *
     * @param asset the asset's id.
     */
    public int decimals(final int asset) {
        return state.ledger().assets().decimals(asset);
    }

    /** {@return the inflow of each channel in each asset that it has moved} */
    public List<Inflow> inflows() {
        final List<Inflow> all = new ArrayList<>();
        for (final Channel channel : custody.channels()) {
            for (int row = 0; row < channel.flows().count(); row++) {
                all.add(new Inflow(channel.id(), channel.flows().asset(row), channel.flows().net(row)));
            }
        }
        return all;
    }

    /** {@return the sequence of the last safe record, or 0 (SAF-1)} */
    public long safeSequence() {
        return safe.sequence();
    }

    /** {@return what makes a record safe} */
    public SafetyLevel safetyLevel() {
        return safe.level();
    }

    /** {@return the interval of periodic marks, or 0 if the mark advances only on demand} */
    public long markIntervalNs() {
        return safe.intervalNs();
    }

    /**
     * {@return the lowest sequence for which a MarkSafe would have an effect, or 0 if nothing waits for one} It can lie
     * below the safe mark while a backlog is being released.
     *
     * @param nowNs the current time.
     */
    public long awaitedSequence(final long nowNs) {
        final long periodic = safe.isPeriodicMarkDue(state.sequence(), nowNs) ? safe.sequence() + 1 : Long.MAX_VALUE;
        final long first = Math.min(periodic, Math.min(rows.firstAwaited(), safe.firstAwaited()));
        return first == Long.MAX_VALUE ? 0 : first;
    }

    /** {@return the commit time of the oldest withdrawal that waits for the safe mark, or 0 if none does} */
    public long waitingSinceNs() {
        return withdrawals(WithdrawalState.COMMITTED) == 0 ? 0 : rows.get(rows.nextToRelease(), Column.COMMIT_NS);
    }

    /**
     * {@return the number of open withdrawals in a state}
     *
     * @param openState a state from HELD to CLAIMED.
     */
    public int withdrawals(final WithdrawalState openState) {
        return rows.count(openState);
    }

    /** {@return the number of channels that have not resumed since a promotion} */
    public int closedChannels() {
        return custody.closedChannels();
    }

    /**
     * {@return the part of an account's reserved amount that is held for withdrawals}
     *
     * @param account the account's id.
     * @param asset the asset's id.
     */
    public long held(final int account, final int asset) {
        return rows.held(account, asset);
    }

    /**
     * {@return an asset's daily withdrawal limit, or -1 if it has none}
     *
     * @param asset the asset's id.
     */
    public long dailyLimit(final int asset) {
        return custody.limits().limit(asset);
    }

    /** {@return the channels in the order of their definition} */
    public List<ChannelInfo> channels() {
        final List<ChannelInfo> all = new ArrayList<>();
        for (final Channel each : custody.channels()) {
            all.add(new ChannelInfo(each.id(), each.session(), each.state(), each.lastEntry(), each.restated()));
        }
        return all;
    }

    /**
     * {@return whether an applied entry is known to have had different content than a command (CHN-2)}
     *
     * @param channel the id of an existing channel.
     * @param entry from 1 to the channel's last entry.
     * @param command the command that would apply the entry.
     * @hidden
     */
    @Internal
    public boolean contradicts(final int channel, final long entry, final Command<?> command) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
        final int body = MessageHeaderDecoder.ENCODED_LENGTH;
        final int length = command.encode(buffer, 0, 0, 0, 0, 0);
        return custody.channel(channel)
            .contradicts(entry, Channel.digest(new Hasher(), command.templateId(), buffer, body, length - body));
    }

    /**
     * Visits the open withdrawals channel by channel, oldest first.
     *
     * @param consumer receives each withdrawal.
     */
    public void forEachWithdrawal(final Consumer<OpenWithdrawal> consumer) {
        for (final Channel channel : custody.channels()) {
            for (int row = rows.firstAfter(channel.id(), 0); row != Withdrawals.NONE; row = rows.next(row)) {
                consumer.accept(new OpenWithdrawal(terms(row), rows.state(row), rows.getInt(row, Column.PAYER),
                    rows.get(row, Column.COMMIT_SEQUENCE), rows.get(row, Column.CLAIM)));
            }
        }
    }

    private Withdrawal terms(final int row) {
        return new Withdrawal(new UUID(rows.get(row, Column.REQUEST_HIGH), rows.get(row, Column.REQUEST_LOW)),
            rows.getInt(row, Column.ACCOUNT), rows.getInt(row, Column.ASSET), rows.get(row, Column.AMOUNT),
            rows.get(row, Column.FEE), rows.getInt(row, Column.CHANNEL),
            new Bytes32(rows.get(row, Column.DESTINATION_0), rows.get(row, Column.DESTINATION_1),
                rows.get(row, Column.DESTINATION_2), rows.get(row, Column.DESTINATION_3)),
            rows.get(row, Column.KIND) == Withdrawals.REFUND);
    }
}
