package io.everbook.testkit.verify.simulation;

import io.everbook.api.EventListener;
import io.everbook.api.Withdrawal;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.MoneyView;
import io.everbook.protocol.ChannelState;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.CommitWithdrawalDecoder;
import io.everbook.protocol.EntryAppliedDecoder;
import io.everbook.protocol.EntryResult;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.WithdrawalState;
import io.everbook.protocol.WithdrawalUpdatedDecoder;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A node in the tree of all histories of a run: a record, its effect on money, and the disks that it has reached. */
final class DecidedRecord implements EventListener {
    /** Null for the first record of an exchange. */
    final DecidedRecord parent;
    final StoredRecord stored;
    final long sequence;
    final int tick;
    final long safeSequence;
    final int rightHolder;
    final long lastEntry;
    final boolean isChannelOpen;
    final List<MoneyView.OpenWithdrawal> open = new ArrayList<>();
    /** What the wallet service was sent, in order. */
    final List<Update> updates = new ArrayList<>();
    /** Null unless the record applied a new entry of the wallet service's log. */
    EntryResult entryResult;
    Reason rejection = Reason.NONE;
    boolean hasTrade;
    /** The sites that have ever had it synced in their journals. */
    int syncedBy;

    /** The content of a WithdrawalUpdated. */
    record Update(Withdrawal terms, WithdrawalState state, long commitSequence, long expireTimeNs) {
    }

    DecidedRecord(final DecidedRecord parent, final StoredRecord stored, final MatchingEngine engine, final int tick) {
        final MoneyView money = engine.money();
        final List<MoneyView.ChannelInfo> channels = money.channels();
        this.parent = parent;
        this.stored = stored;
        this.tick = tick;
        sequence = engine.sequence();
        safeSequence = money.safeSequence();
        rightHolder = engine.outage().heir();
        lastEntry = channels.isEmpty() ? 0 : channels.get(0).lastEntry();
        isChannelOpen = !channels.isEmpty() && channels.get(0).state() == ChannelState.OPEN;
        money.forEachWithdrawal(open::add);
    }

    /** The record of this history with that sequence, or this one if the history is shorter. */
    DecidedRecord at(final long wanted) {
        DecidedRecord record = this;
        while (record.sequence > wanted) {
            record = record.parent;
        }
        return record;
    }

    boolean includes(final DecidedRecord other) {
        return at(other.sequence) == other;
    }

    /** The records of this history that another lacks, newest first. */
    List<DecidedRecord> without(final DecidedRecord other) {
        final List<DecidedRecord> records = new ArrayList<>();
        DecidedRecord theirs = other;
        for (DecidedRecord own = this; own != null && theirs.at(own.sequence) != own; own = own.parent) {
            theirs = theirs.at(own.sequence);
            records.add(own);
        }
        return records;
    }

    boolean isCommit() {
        return stored.is(CommitWithdrawalDecoder.TEMPLATE_ID) && reports(WithdrawalState.COMMITTED);
    }

    boolean reports(final WithdrawalState state) {
        return !updates.isEmpty() && updates.get(updates.size() - 1).state == state;
    }

    /** The withdrawals that are open and can no longer be cancelled. */
    Set<Withdrawal> committed() {
        return open.stream().filter(each -> each.state() != WithdrawalState.HELD).map(MoneyView.OpenWithdrawal::terms)
            .collect(Collectors.toSet());
    }

    @Override
    public void onWithdrawalUpdated(final WithdrawalUpdatedDecoder event) {
        if (event.header().session() == Market.WALLET) {
            updates.add(
                new Update(Withdrawal.of(event.terms()), event.state(), event.commitSequence(), event.expireTimeNs()));
        }
    }

    @Override
    public void onEntryApplied(final EntryAppliedDecoder event) {
        entryResult = event.repeated() == 0 ? event.result() : null;
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        rejection = event.reason();
    }

    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        hasTrade = true;
    }

    @Override
    public String toString() {
        return "record " + sequence + " of generation " + stored.end().generation();
    }
}
