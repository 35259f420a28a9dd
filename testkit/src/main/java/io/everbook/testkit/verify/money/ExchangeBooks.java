package io.everbook.testkit.verify.money;

import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.Withdrawal;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.EntryAppliedDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.WithdrawalState;
import io.everbook.protocol.WithdrawalUpdatedDecoder;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The exchange's books according to one site's journal. Withdrawals and trades come from the recorded events, and
 * balances from a replay of the commands. Not thread-safe.
 */
final class ExchangeBooks implements EventListener, AutoCloseable {
    private final Map<UUID, Long> commits = new HashMap<>();
    private final Map<UUID, WithdrawalState> states = new HashMap<>();
    private final Map<Holding, Long> traded = new HashMap<>();
    private final List<Long> tradeSequences = new ArrayList<>();
    private final List<Long> entrySequences = new ArrayList<>();
    private final RecordView record = new RecordView();
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final EventBuffer replayed = new EventBuffer();
    private final MatchingEngine engine;
    private final JournalReader reader;

    ExchangeBooks(final Path journal, final EngineConfig config) {
        engine = MatchingEngine.forLog(config);
        reader = JournalReader.open(journal);
        update();
    }

    /** Reads the records that the site has appended since the last call. */
    ExchangeBooks update() {
        while (reader.next(record)) {
            engine.apply(record.sequence(), record.timeNs(), record.connection(), record.buffer(),
                record.commandOffset(), record.commandLength(), replayed);
            dispatcher.dispatchAll(record.buffer(), record.eventsOffset(), record.eventsLength(), this);
        }
        return this;
    }

    long sequence() {
        return engine.sequence();
    }

    long safeSequence() {
        return engine.money().safeSequence();
    }

    /** Returns the sequence of each withdrawal's commit, by request id. */
    Map<UUID, Long> commits() {
        return commits;
    }

    Map<UUID, WithdrawalState> states() {
        return states;
    }

    /** Returns the net effect of all trades on each balance. */
    Map<Holding, Long> traded() {
        return traded;
    }

    Map<Holding, Long> balances() {
        final Map<Holding, Long> balances = new HashMap<>();
        engine.money().forEachBalance(
            (account, asset, balance, reserved) -> balances.put(new Holding(account, asset), balance));
        return balances;
    }

    long commitsAfter(final long sequence) {
        return countAbove(commits.values(), sequence);
    }

    long tradesAfter(final long sequence) {
        return countAbove(tradeSequences, sequence);
    }

    /** Returns the number of entries of the wallet service's log that were applied after a record. */
    long entriesAfter(final long sequence) {
        return countAbove(entrySequences, sequence);
    }

    long lastEntry() {
        return entrySequences.size();
    }

    /** Returns whether every withdrawal has ended, and the exchange has heard of all that the bank has done. */
    boolean isSettled(final ModelBank bank) {
        return lastEntry() >= bank.walletEntries()
            && states.values().stream().allMatch(state -> state.value() >= WithdrawalState.PAID.value());
    }

    @Override
    public void onWithdrawalUpdated(final WithdrawalUpdatedDecoder event) {
        final UUID request = Withdrawal.of(event.terms()).requestId();
        states.put(request, event.state());
        if (event.state() == WithdrawalState.COMMITTED) {
            commits.putIfAbsent(request, record.sequence());
        }
    }

    @Override
    public void onEntryApplied(final EntryAppliedDecoder event) {
        if (event.repeated() == 0) {
            entrySequences.add(record.sequence());
        }
    }

    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        final int account = event.header().session();
        final long bought = event.side() == Side.BUY ? event.quantity() : -event.quantity();
        traded.merge(new Holding(account, MoneyMarket.BASE), bought, Long::sum);
        traded.merge(new Holding(account, MoneyMarket.QUOTE), -bought * event.price(), Long::sum);
        if (bought > 0) {
            tradeSequences.add(record.sequence());
        }
    }

    private static long countAbove(final Collection<Long> sequences, final long sequence) {
        return sequences.stream().filter(each -> each > sequence).count();
    }

    @Override
    public void close() {
        reader.close();
    }
}
