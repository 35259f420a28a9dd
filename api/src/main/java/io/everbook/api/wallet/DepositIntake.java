package io.everbook.api.wallet;

import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;

/** Copies the wallet's new deposits and reversals into the log. */
final class DepositIntake {
    private final WalletLog log;
    private final LogWriter writer;
    private final Wallet wallet;
    private final Consumer<EverbookException> errors;
    private final Queue<Receipt> fetched = new ArrayDeque<>();
    private final Retry retry = new Retry();
    private String cursor = "";

    DepositIntake(
        final WalletLog log, final LogWriter writer, final Wallet wallet, final Consumer<EverbookException> errors) {
        this.log = log;
        this.writer = writer;
        this.wallet = wallet;
        this.errors = errors;
    }

    /** Continues after the last stored receipt. */
    void rewind() {
        fetched.clear();
        retry.reset(0);
        cursor = "";
        for (long number = writer.lastEntry(); number > 0 && cursor.isEmpty(); number--) {
            if (log.read(number) instanceof Receipt receipt) {
                cursor = receipt.cursor();
            }
        }
    }

    int poll(final int limit, final long nowNs, final long intervalNs) {
        if (fetched.isEmpty() && (nowNs < retry.dueNs() || !fetch(nowNs, intervalNs))) {
            return 0;
        }
        final long before = writer.lastEntry();
        int work = 0;
        for (; work < limit && !fetched.isEmpty() && !writer.isFenced(); work++) {
            final Receipt receipt = fetched.remove();
            final String fault = take(receipt);
            if (fault != null) {
                fetched.clear();
                retry.backOff(nowNs, intervalNs);
                errors.accept(new EverbookException("the wallet reported " + receipt + ", but " + fault
                    + "; later deposits wait until it is corrected"));
                return work;
            }
            cursor = receipt.cursor();
        }
        retry.reset(writer.lastEntry() > before ? nowNs : nowNs + intervalNs);
        return work;
    }

    private boolean fetch(final long nowNs, final long intervalNs) {
        // A receipt that another instance has stored would otherwise be skipped as a repeat, and never be sent.
        writer.checkPosition();
        try {
            fetched.addAll(List.copyOf(Objects.requireNonNull(wallet.nextDeposits(cursor), "it returned null")));
            return true;
        } catch (final Exception e) {
            retry.backOff(nowNs, intervalNs);
            errors.accept(new EverbookException(
                "Wallet.nextDeposits failed after cursor '" + cursor + "', and will be retried: " + e, e));
            return false;
        }
    }

    /** Stores a receipt unless it is a repeat. Returns how it contradicts the log, or null. */
    private String take(final Receipt receipt) {
        final long number = log.find(receipt.reference(), false);
        if (number == 0) {
            if (receipt.isReversal()) {
                return "the log has no deposit with that reference";
            }
            writer.append(receipt);
            return null;
        }
        final Receipt deposit = (Receipt) log.read(number);
        if (deposit.account() != receipt.account() || deposit.asset() != receipt.asset()
            || deposit.amount() != receipt.amount()) {
            return "entry " + number + " has the same reference and different terms: " + deposit;
        }
        final boolean isReversed = log.find(receipt.reference(), true) != 0;
        if (receipt.isReversal() && !isReversed) {
            writer.append(receipt);
        } else if (!receipt.isReversal() && isReversed && !receipt.equals(deposit)) {
            errors.accept(new EverbookException(Category.WARN, "skipped " + receipt
                + ", which was reversed: if the money has arrived again, report it with a new reference"));
        }
        return null;
    }
}
