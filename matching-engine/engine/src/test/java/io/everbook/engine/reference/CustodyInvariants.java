package io.everbook.engine.reference;

import io.everbook.engine.MatchingEngine;
import io.everbook.engine.MoneyView;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks M1, M4 and M5 after every record, from one engine's events and views. It needs no reference, so it also
 * judges an engine that receives commands while work is pending.
 */
final class CustodyInvariants {
    private final Tally tally;
    /** The held amounts that were last reported, by account and asset. */
    private final Map<List<Integer>, Long> held = new HashMap<>();
    private final Set<Integer> accounts = new TreeSet<>(Set.of(ReferenceFunds.FEES, ReferenceFunds.SUSPENSE));
    private final Set<Integer> assets = new TreeSet<>();
    private long safeSequence;

    CustodyInvariants(final Tally tally) {
        this.tally = tally;
    }

    void record(final MatchingEngine engine, final List<Event> events) {
        events.forEach(this::see);
        if (!engine.money().channels().isEmpty()) {
            assets.forEach(asset -> checkSum(engine, asset));
            checkHeld(engine);
        }
    }

    private void see(final Event event) {
        if (event.is("AccountDefined")) {
            accounts.add(event.integer("account"));
        } else if (event.is("BalanceChanged")) {
            assets.add(event.integer("asset"));
            held.put(List.of(event.integer("account"), event.integer("asset")), event.number("held"));
        } else if (event.is("SafeReached")) {
            safeSequence = event.number("safeSequence");
        } else if (event.is("WithdrawalUpdated") && event.text("state").equals("RELEASED")) {
            final long commit = event.number("commitSequence");
            tally.require("M4", commit > 0 && commit <= safeSequence, () -> event + " at the mark " + safeSequence);
        }
    }

    private void checkSum(final MatchingEngine engine, final int asset) {
        final BigInteger sum =
            accounts.stream().map(id -> Sums.big(engine.balance(id, asset))).reduce(BigInteger.ZERO, BigInteger::add);
        final long outstanding = engine.venue().outstanding(asset);
        tally.require("M1", Sums.capped(sum) == outstanding,
            () -> "the balances of asset " + asset + " sum to " + sum + ", but " + outstanding + " are outstanding");
    }

    private void checkHeld(final MatchingEngine engine) {
        final MoneyView view = engine.money();
        final Map<List<Integer>, Long> open = new HashMap<>();
        view.forEachWithdrawal(w ->
            open.merge(List.of(w.payer(), w.terms().asset()), w.terms().amount() + w.terms().fee(), Long::sum));
        // A refund that holds no money has the payer 0.
        open.keySet().removeIf(key -> key.get(0) == 0);
        held.values().removeIf(amount -> amount == 0);
        tally.require("M5", held.equals(open)
            && open.keySet().stream().allMatch(key -> engine.reserved(key.get(0), key.get(1)) >= open.get(key)),
            () -> "the open withdrawals sum to " + open + ", but " + held + " is held, or less is reserved");
    }
}
