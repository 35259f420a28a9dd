package io.everbook.testkit.verify.money;

import io.everbook.api.Bytes32;
import io.everbook.api.Withdrawal;
import io.everbook.api.wallet.Payment;
import io.everbook.api.wallet.Receipt;
import io.everbook.api.wallet.Wallet;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A bank whose files outlive the wallet service. It recognises a repeated payment order only by its idempotency key,
 * so a withdrawal that is claimed twice is paid twice, and both payments are on record. Thread-safe.
 */
final class ModelBank implements Wallet {
    /** Payments to this destination fail. */
    static final Bytes32 CLOSED_ACCOUNT = Bytes32.parse("closed-account");
    /** Payments to this destination are reported as pending at first, although the money has left. */
    static final Bytes32 SLOW_ACCOUNT = Bytes32.parse("slow-account");
    static final Bytes32 OPEN_ACCOUNT = Bytes32.parse("open-account");

    private final BankFile incoming;
    private final BankFile outgoing;
    private final Path holdings;

    /** An executed or failed payment order, whose idempotency key is the claim. */
    record Payout(long claim, UUID request, int account, int asset, long amount, long fee, boolean isPaid) {
    }

    ModelBank(final Path directory) {
        incoming = new BankFile(directory.resolve("bank-deposits.csv"));
        outgoing = new BankFile(directory.resolve("bank-payments.csv"));
        holdings = directory.resolve("bank-holdings.csv");
    }

    synchronized Receipt deposit(final int account, final int asset, final long amount) {
        final int index = incoming.rows().size();
        incoming.append("deposit-" + index, account, asset, amount, false);
        return receiptsFrom(index).get(0);
    }

    synchronized void reverse(final Receipt deposit) {
        incoming.append(deposit.reference(), deposit.account(), deposit.asset(), deposit.amount(), true);
    }

    @Override
    public List<Receipt> nextDeposits(final String cursor) {
        return receiptsFrom(cursor.isEmpty() ? 0 : Integer.parseInt(cursor));
    }

    @Override
    public synchronized Payment pay(final long claim, final Withdrawal terms) {
        final String key = Long.toString(claim);
        final boolean isNew = outgoing.rows().stream().noneMatch(row -> row[0].equals(key));
        final boolean isPaid = !terms.destination().equals(CLOSED_ACCOUNT);
        if (isNew) {
            outgoing.append(
                key, terms.requestId(), terms.account(), terms.asset(), terms.amount(), terms.fee(), isPaid);
        }
        if (isNew && terms.destination().equals(SLOW_ACCOUNT)) {
            return Payment.PENDING;
        }
        return isPaid ? Payment.paid(Bytes32.parse("payment-" + key)) : Payment.FAILED;
    }

    List<Receipt> receipts() {
        return receiptsFrom(0);
    }

    synchronized List<Payout> payouts() {
        return outgoing.rows().stream().map(row -> new Payout(Long.parseLong(row[0]), UUID.fromString(row[1]),
            Integer.parseInt(row[2]), Integer.parseInt(row[3]), Long.parseLong(row[4]), Long.parseLong(row[5]),
            Boolean.parseBoolean(row[6]))).toList();
    }

    synchronized int payoutCount() {
        return outgoing.rows().size();
    }

    /** Returns the length of a complete wallet log: each receipt, and a claim and a settlement for each payout. */
    synchronized long walletEntries() {
        return incoming.rows().size() + 2L * payoutCount();
    }

    /** Writes the input of {@code reconcile --holdings}. Call it once. */
    Path writeHoldings() {
        final Map<Integer, Long> totals = new TreeMap<>();
        receipts().forEach(receipt ->
            totals.merge(receipt.asset(), receipt.isReversal() ? -receipt.amount() : receipt.amount(), Long::sum));
        payouts().forEach(payout -> totals.merge(payout.asset(), payout.isPaid() ? -payout.amount() : 0, Long::sum));
        final BankFile file = new BankFile(holdings);
        file.append("channel", "asset", "amount");
        totals.forEach((asset, amount) -> file.append(MoneyMarket.CHANNEL, asset, amount));
        return holdings;
    }

    private synchronized List<Receipt> receiptsFrom(final int first) {
        final List<String[]> rows = incoming.rows();
        final List<Receipt> receipts = new ArrayList<>();
        for (int i = first; i < rows.size(); i++) {
            final String[] row = rows.get(i);
            receipts.add(new Receipt(Integer.toString(i + 1), Bytes32.parse(row[0]), Integer.parseInt(row[1]),
                Integer.parseInt(row[2]), Long.parseLong(row[3]), Boolean.parseBoolean(row[4])));
        }
        return receipts;
    }
}
