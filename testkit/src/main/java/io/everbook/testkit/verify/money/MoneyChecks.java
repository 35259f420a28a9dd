package io.everbook.testkit.verify.money;

import io.everbook.api.Balances;
import io.everbook.api.wallet.Receipt;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.protocol.WithdrawalState;
import io.everbook.testkit.process.Workspace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** Compares the bank's records with the exchange's, and collects the figures and failures of a run. Not thread-safe. */
final class MoneyChecks {
    private static final int MAX_FAILURES = 20;

    private final Map<String, Object> figures = new LinkedHashMap<>();
    private final List<String> failures = new ArrayList<>();
    private final Set<UUID> paidEarly = new HashSet<>();

    /**
     * Checks at the end of a cut that the bank has seen only withdrawals whose commit the standby has (M4).
     *
     * @param payouts the bank's payouts so far.
     * @param commits the sequences of the commits in the members' journal.
     * @param standbySequence the last of the members' records that reached the standby.
     */
    void checkCut(final List<ModelBank.Payout> payouts, final Map<UUID, Long> commits, final long standbySequence) {
        for (final ModelBank.Payout payout : payouts) {
            if (commits.getOrDefault(payout.request(), Long.MAX_VALUE) > standbySequence
                && paidEarly.add(payout.request())) {
                fail("withdrawal " + payout.request() + " reached the bank, but the standby's records end at "
                    + standbySequence + " without its commit");
            }
        }
        figures.put("paidBeforeSafe", paidEarly.size());
    }

    /** Checks that each withdrawal was cancelled, or reached the bank once and has the same result on both sides. */
    void checkPayouts(final List<ModelBank.Payout> payouts, final Map<UUID, WithdrawalState> states) {
        final Map<UUID, WithdrawalState> atBank = new HashMap<>();
        for (final ModelBank.Payout payout : payouts) {
            if (atBank.put(payout.request(), payout.isPaid() ? WithdrawalState.PAID : WithdrawalState.FAILED) != null) {
                fail("withdrawal " + payout.request() + " reached the bank again as claim " + payout.claim());
            }
        }
        figures.put("paid", payouts.stream().filter(ModelBank.Payout::isPaid).count());
        figures.put("failedPayments", payouts.stream().filter(payout -> !payout.isPaid()).count());
        figures.put("refunds", payouts.stream().filter(payout -> payout.asset() == MoneyMarket.UNKNOWN_ASSET).count());
        figures.put("paidTwice", payouts.size() - atBank.size());
        final Map<UUID, WithdrawalState> due = new HashMap<>(states);
        due.keySet().removeIf(id -> states.get(id) == WithdrawalState.CANCELLED && !atBank.containsKey(id));
        figures.put("withdrawalsDifferent", compare("withdrawal", atBank, due, WithdrawalState.NULL_VAL));
    }

    /** Computes every balance from the bank's records and the trades, and compares it with the exchange's. */
    void checkBalances(final ModelBank bank, final Map<Holding, Long> traded, final Map<Holding, Long> balances) {
        final Map<Holding, Long> expected = new HashMap<>();
        final List<Receipt> receipts = bank.receipts();
        for (final Receipt receipt : receipts) {
            final int account =
                receipt.account() == MoneyMarket.UNKNOWN_ACCOUNT ? Balances.SUSPENSE_ACCOUNT : receipt.account();
            expected.merge(new Holding(account, receipt.asset()),
                receipt.isReversal() ? -receipt.amount() : receipt.amount(), Long::sum);
        }
        bank.payouts().stream().filter(ModelBank.Payout::isPaid).forEach(payout -> {
            expected.merge(new Holding(payout.account(), payout.asset()), -payout.amount() - payout.fee(), Long::sum);
            expected.merge(new Holding(Balances.FEE_ACCOUNT, payout.asset()), payout.fee(), Long::sum);
        });
        figures.put("deposits", receipts.stream().filter(receipt -> !receipt.isReversal()).count());
        figures.put("reversals", receipts.stream().filter(Receipt::isReversal).count());
        figures.put("bankTotals", totals(expected));
        figures.put("exchangeTotals", totals(balances));
        compare("the total of asset", totals(expected), totals(balances), 0L);
        traded.forEach((holding, amount) -> expected.merge(holding, amount, Long::sum));
        figures.put("balancesDifferent", compare("the balance of", expected, balances, 0L));
    }

    /** Checks that a round caused all that it is meant to test. */
    void checkExercised(final int round, final Map<String, Long> counts) {
        counts.forEach((name, count) -> {
            if (count <= 0) {
                fail("round " + round + " has " + name + "=" + count + "; expected at least 1");
            }
        });
    }

    void check(final String name, final boolean holds) {
        figures.merge(name, holds, (before, unused) -> (boolean) before && holds);
        if (!holds) {
            fail(name + " is false; expected true");
        }
    }

    void fail(final String failure) {
        if (failures.size() < MAX_FAILURES) {
            failures.add(failure);
        }
    }

    Map<String, Object> figures() {
        return figures;
    }

    List<String> failures() {
        return failures;
    }

    /** Ends the report, removes the files of a valid run unless they are to be kept, and returns the exit code. */
    int conclude(final Report report, final Workspace workspace, final boolean keep) {
        final String verdict = failures.isEmpty() ? "VALID" : "INVALID";
        figures.forEach(report::field);
        failures.forEach(failure -> report.line("FAILED %s", failure));
        if (failures.isEmpty() && !keep) {
            workspace.removeFiles();
            workspace.removeTemporary();
        } else {
            report.field("files", workspace.disk().toString()).line("the files are in %s", workspace.disk());
        }
        report.line("%s", verdict);
        report.field("failures", failures).field("correctness", verdict).field("verdict", verdict).end();
        return failures.isEmpty() ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private <K, V> int compare(final String what, final Map<K, V> bank, final Map<K, V> exchange, final V absent) {
        final List<K> different = Stream.concat(bank.keySet().stream(), exchange.keySet().stream()).distinct()
            .filter(key -> !bank.getOrDefault(key, absent).equals(exchange.getOrDefault(key, absent))).toList();
        different.forEach(key -> fail(what + " " + key + " is " + Objects.toString(exchange.get(key), "absent")
            + " at the exchange, but " + Objects.toString(bank.get(key), "absent") + " according to the bank"));
        return different.size();
    }

    private static Map<String, Long> totals(final Map<Holding, Long> balances) {
        final Map<String, Long> totals = new TreeMap<>();
        balances.forEach((holding, amount) -> totals.merge(Integer.toString(holding.asset()), amount, Long::sum));
        totals.values().removeIf(total -> total == 0);
        return totals;
    }
}
