package io.everbook.api.wallet;

import io.everbook.api.CancelWithdrawal;
import io.everbook.api.CommitWithdrawal;
import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import io.everbook.api.Withdrawal;
import io.everbook.protocol.Reason;
import io.everbook.protocol.WithdrawalState;
import io.everbook.protocol.WithdrawalUpdatedDecoder;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Mirrors the channel's open withdrawals, and takes the step that the state of each calls for. */
final class OpenWithdrawals {
    private final LogWriter writer;
    private final Wallet wallet;
    private final Outbox outbox;
    private final Consumer<EverbookException> errors;
    private final Map<Long, Item> open = new HashMap<>();
    private final NavigableSet<Item> schedule = new TreeSet<>(
        Comparator.<Item>comparingLong(item -> item.retry.dueNs()).thenComparingLong(item -> item.id));

    /** A withdrawal in one state. */
    static final class Item {
        private final Retry retry = new Retry();
        private final long id;
        private final Withdrawal terms;
        private final WithdrawalState state;
        private final long claim;
        private Reason reported = Reason.NONE;

        Item(final WithdrawalUpdatedDecoder event) {
            id = event.withdrawalId();
            terms = Withdrawal.of(event.terms());
            state = event.state();
            claim = event.claim();
        }

        private CancelWithdrawal cancellation() {
            return new CancelWithdrawal().account(terms.account()).requestId(terms.requestId());
        }
    }

    OpenWithdrawals(
        final LogWriter writer, final Wallet wallet, final Outbox outbox, final Consumer<EverbookException> errors) {
        this.writer = writer;
        this.wallet = wallet;
        this.outbox = outbox;
        this.errors = errors;
    }

    int size() {
        return open.size();
    }

    void clear() {
        open.clear();
        schedule.clear();
    }

    void update(final Item item, final long nowNs) {
        final Item old = open.remove(item.id);
        if (old != null) {
            schedule.remove(old);
        }
        if (item.state.value() <= WithdrawalState.CLAIMED.value()) {
            open.put(item.id, item);
            if (item.state != WithdrawalState.COMMITTED) {
                item.retry.reset(nowNs);
                schedule.add(item);
            }
        }
    }

    List<CancelWithdrawal> cancellationsOfHeld() {
        return schedule.stream().filter(item -> item.state == WithdrawalState.HELD).map(Item::cancellation).toList();
    }

    /**
     * Must be called only while the exchange has applied the whole log. No entry can then have claimed a released
     * withdrawal or settled a claimed one (WDR-5).
     */
    int poll(final int limit, final long nowNs, final long intervalNs) {
        int work = 0;
        while (work < limit && !writer.isFenced() && !schedule.isEmpty() && schedule.first().retry.dueNs() <= nowNs) {
            final Item item = schedule.pollFirst();
            item.retry.backOff(nowNs, intervalNs);
            schedule.add(item);
            switch (item.state) {
                case HELD -> screen(item);
                case RELEASED -> writer.append(new WalletEntry.Claim(item.terms));
                case CLAIMED -> pay(item);
                default -> throw new IllegalStateException("scheduled a withdrawal in state " + item.state);
            }
            work++;
        }
        return work;
    }

    private void screen(final Item item) {
        final Wallet.Screening result = call("screen", item, () -> wallet.screen(item.terms), Wallet.Screening.WAIT);
        if (result != Wallet.Screening.WAIT) {
            outbox.add(
                result == Wallet.Screening.APPROVE ? new CommitWithdrawal().terms(item.terms) : item.cancellation(),
                reason -> onResult(item, reason));
        }
    }

    private void onResult(final Item item, final Reason reason) {
        if (open.get(item.id) == item && reason != item.reported) {
            item.reported = reason;
            errors.accept(new EverbookException(
                Category.WARN, item.terms + " stays held because of " + reason + ", and will be retried"));
        }
    }

    private void pay(final Item item) {
        // The claim's number is the payment's idempotency key, and may be older than the entries that were compared.
        writer.require(item.claim, new WalletEntry.Claim(item.terms));
        final Payment payment = call("pay", item, () -> wallet.pay(item.claim, item.terms), Payment.PENDING);
        if (payment.status() != Payment.Status.PENDING) {
            writer.append(
                new WalletEntry.Settlement(item.claim, payment.status() == Payment.Status.PAID, payment.reference()));
        }
    }

    private <T> T call(final String method, final Item item, final Supplier<T> call, final T undecided) {
        try {
            return Objects.requireNonNull(call.get(), "it returned null");
        } catch (final Exception e) {
            final String claim = item.claim == 0 ? "" : "claim " + item.claim + " of ";
            errors.accept(new EverbookException(
                "Wallet." + method + " failed for " + claim + item.terms + ", and will be retried: " + e, e));
            return undecided;
        }
    }
}
