package io.everbook.testkit.verify.simulation;

import io.everbook.api.Balances;
import io.everbook.api.EventDispatcher;
import io.everbook.api.Withdrawal;
import io.everbook.api.wallet.WalletEntry;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.MoneyView;
import io.everbook.engine.Posting;
import io.everbook.engine.Postings;
import io.everbook.protocol.Side;
import io.everbook.protocol.WithdrawalState;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Checks the invariants of money after every record of every history, and compares the books at the end. */
final class MoneyChecks {
    final SafeMarkChecks marks;
    final CancellationChecks cancellations;

    private final World world;
    private final Checks checks;
    private final MoneyCases cases;
    private final EventDispatcher dispatcher = new EventDispatcher();
    /** By checksum. */
    private final Map<Long, DecidedRecord> records = new HashMap<>();
    private final Set<Withdrawal> released = new HashSet<>();

    private record Holding(int account, int asset) {
    }

    MoneyChecks(final World world) {
        this.world = world;
        checks = world.checks;
        cases = new MoneyCases(world);
        marks = new SafeMarkChecks(world, cases);
        cancellations = new CancellationChecks(world);
    }

    /** Only the first site that decides a record is checked, because the others must reach the same checksum. */
    void onDecided(final SimulatedProcess site, final StoredRecord stored) {
        if (records.containsKey(stored.end().checksum())) {
            return;
        }
        final MatchingEngine engine = site.journal.engine();
        final DecidedRecord record =
            new DecidedRecord(lastOf(site.disk.journal.prefix(engine.sequence() - 1)), stored, engine, world.tick);
        records.put(stored.end().checksum(), record);
        dispatcher.dispatchAll(world.events.buffer(), world.events.eventsOffset(), world.events.eventsLength(), record);
        for (final DecidedRecord.Update update : record.updates) {
            if (update.state() == WithdrawalState.RELEASED) {
                released.add(update.terms());
            }
        }
        cancellations.onRecord(record, site.shared.generation().isPlanned());
        if (record.parent != null) {
            cases.onRecord(record, engine);
            checkTotals(record, engine);
            checkReserves(record, engine);
            checkCommitments(record);
            marks.onRecord(site, record);
        }
    }

    /** Notes what a disk would keep in a power cut, whatever its site believes or announces. */
    void inspect(final SimulatedMachine machine) {
        DecidedRecord record = lastOf(machine.disk.journal.prefix(machine.disk.journalSynced));
        while (record != null && (record.syncedBy >> machine.id & 1) == 0) {
            record.syncedBy |= 1 << machine.id;
            record = record.parent;
        }
    }

    /** The sites that have ever synced the record with that checksum. */
    int syncedBy(final long checksum) {
        return records.get(checksum).syncedBy;
    }

    /** Whether a journal has a decided record that the history with that checksum lacks. */
    boolean leaves(final Chain<StoredRecord> journal, final long checksum) {
        return lastOf(journal) != null && !records.get(checksum).includes(lastOf(journal));
    }

    /** Whether a journal ends with a record that no log has decided. */
    boolean isVoid(final Chain<StoredRecord> journal) {
        return journal.length > 0 && lastOf(journal) == null;
    }

    void onPaying(final Withdrawal terms) {
        checks.require(Violation.Check.M4_RELEASED_WHEN_SAFE, released.contains(terms),
            () -> "the wallet service pays without a release: " + terms);
        cancellations.onPaying(terms);
    }

    /** Whether a history has applied the whole log of an idle wallet service, and every withdrawal has ended. */
    boolean isSettled(final Chain<StoredRecord> history) {
        final DecidedRecord last = lastOf(history);
        return last.isChannelOpen && last.open.isEmpty() && last.lastEntry == world.wallet.log.lastEntry()
            && world.wallet.isIdle();
    }

    /** Derives the postings of the surviving history as a reader does, and compares them with both sets of books. */
    void compare(final SimulatedProcess leader) {
        final MatchingEngine reader = MatchingEngine.forLog(Market.ENGINE);
        final Postings postings = reader.money().recordPostings();
        final Map<Holding, Long> sums = new HashMap<>();
        final Map<Holding, Long> external = new HashMap<>();
        leader.disk.journal.after(0).forEach(record -> record.applyTo(reader, world.events));
        postings.drain(posting -> {
            if (posting.book() == Posting.Book.ACCOUNT) {
                final Holding holding = new Holding(posting.account(), posting.asset());
                final long sum = sums.merge(holding, posting.amount(), Long::sum);
                checks.require(Violation.Check.M6_POSTINGS, sum == posting.balance(),
                    () -> "the postings sum to " + sum + " at " + posting);
                external.merge(holding, isExternal(posting.kind()) ? posting.amount() : 0, Long::sum);
            }
        });
        for (final int account : Market.ACCOUNTS) {
            for (int asset = Market.BASE; asset <= Market.UNKNOWN_ASSET; asset++) {
                final Holding holding = new Holding(account, asset);
                final long balance = leader.journal.engine().balance(account, asset);
                final long net = world.wallet.outside.net(
                    account == Balances.SUSPENSE_ACCOUNT ? Market.UNKNOWN_ACCOUNT : account, asset);
                checks.require(Violation.Check.M6_POSTINGS, sums.getOrDefault(holding, 0L) == balance,
                    () -> "the postings of " + holding + " sum to " + sums.get(holding) + ", not to " + balance);
                checks.require(Violation.Check.BOOKS_AGREE,
                    asset == Market.UNKNOWN_ASSET || external.getOrDefault(holding, 0L) == net,
                    () -> "the bank has " + net + " for " + holding + ", and the exchange " + external.get(holding));
            }
        }
    }

    private static boolean isExternal(final Posting.Kind kind) {
        return kind == Posting.Kind.DEPOSIT || kind == Posting.Kind.REVERSAL || kind == Posting.Kind.WITHDRAWAL;
    }

    private void checkTotals(final DecidedRecord record, final MatchingEngine engine) {
        for (int asset = Market.BASE; asset <= Market.UNKNOWN_ASSET; asset++) {
            final long outstanding = engine.venue().outstanding(asset);
            long sum = 0;
            for (final int account : Market.ACCOUNTS) {
                sum += engine.balance(account, asset);
            }
            requireEqual(Violation.Check.M1_CONSERVED, record, asset, outstanding, sum);
            if (asset != Market.UNKNOWN_ASSET) {
                requireEqual(Violation.Check.M2_CREDITED_ONCE, record, asset,
                    world.wallet.log.total(record.lastEntry, asset), outstanding);
            }
        }
    }

    private void checkReserves(final DecidedRecord record, final MatchingEngine engine) {
        final long[][] expected = new long[Market.ACCOUNTS.size()][Market.UNKNOWN_ASSET + 1];
        engine.venue().forEachOrder(order -> {
            final boolean buys = order.side() == Side.BUY;
            expected[Market.ACCOUNTS.indexOf(order.session())][buys ? Market.QUOTE : Market.BASE] +=
                order.leaves() * (buys ? order.price() : 1);
        });
        for (final MoneyView.OpenWithdrawal each : record.open) {
            expected[Market.ACCOUNTS.indexOf(each.payer())][each.terms().asset()] +=
                each.payer() == 0 ? 0 : each.terms().amount() + each.terms().fee();
        }
        for (int i = 0; i < expected.length; i++) {
            for (int asset = Market.BASE; asset <= Market.UNKNOWN_ASSET; asset++) {
                requireEqual(Violation.Check.M5_HELD, record, asset, expected[i][asset],
                    engine.reserved(Market.ACCOUNTS.get(i), asset));
            }
        }
    }

    /** Only the wallet service can know that committed money has not left, so only its entry may end the hold. */
    private void checkCommitments(final DecidedRecord record) {
        final Map<Withdrawal, Long> paid = world.wallet.outside.paid;
        final Set<Withdrawal> committed = record.committed();
        for (final MoneyView.OpenWithdrawal before : record.parent.open) {
            if (before.state() != WithdrawalState.HELD && !before.terms().isRefund()
                && !committed.contains(before.terms())) {
                checks.require(Violation.Check.M3_PAID_IS_GONE, record.entryResult != null
                    && world.wallet.log.read(record.lastEntry) instanceof WalletEntry.Settlement settlement
                    && settlement.claim() == before.claim()
                    && record.reports(WithdrawalState.PAID) == Objects.equals(paid.get(before.terms()), before.claim()),
                    () -> record + " frees money that the bank can pay or has paid: " + before);
            }
        }
        if (record.isChannelOpen && !record.parent.isChannelOpen
            && record.stored.end().generation() >= world.wallet.log.generation()) {
            paid.forEach((terms, claim) -> checks.require(Violation.Check.M3_PAID_IS_GONE,
                claim <= record.lastEntry || committed.contains(terms),
                () -> record + " opens the channel without the paid " + terms));
        }
    }

    private void requireEqual(
        final Violation.Check check, final DecidedRecord record, final int asset, final long expected,
        final long found) {
        checks.require(check, found == expected,
            () -> "after " + record + ", the amount of asset " + asset + " is " + found + "; expected " + expected);
    }

    private DecidedRecord lastOf(final Chain<StoredRecord> journal) {
        return records.get(journal.last.end().checksum());
    }
}
