package io.everbook.testkit.verify.simulation;

import io.everbook.api.Bytes32;
import io.everbook.api.Withdrawal;
import io.everbook.api.wallet.Receipt;
import io.everbook.api.wallet.WalletEntry;
import io.everbook.api.wallet.WalletLog;

import java.util.ArrayList;
import java.util.List;

/** The wallet service's log. It survives every fault, but the service can die before and after each write. */
final class SimulatedWalletLog implements WalletLog {
    private final List<WalletEntry> entries = new ArrayList<>();
    /** For each prefix of the log, the amount of each asset that has entered less the amount that has left. */
    private final List<long[]> totals = new ArrayList<>(List.of(new long[Market.UNKNOWN_ASSET + 1]));
    private final Runnable crashPoint;
    private int generation;

    SimulatedWalletLog(final Runnable crashPoint) {
        this.crashPoint = crashPoint;
    }

    long total(final long upToEntry, final int asset) {
        return totals.get((int) upToEntry)[asset];
    }

    @Override
    public int channel() {
        return Market.CHANNEL;
    }

    @Override
    public long lastEntry() {
        return entries.size();
    }

    @Override
    public WalletEntry read(final long number) {
        return entries.get((int) number - 1);
    }

    @Override
    public long find(final Bytes32 reference, final boolean isReversal) {
        int number = entries.size();
        while (number > 0 && !(read(number) instanceof Receipt receipt && receipt.reference().equals(reference)
            && receipt.isReversal() == isReversal)) {
            number--;
        }
        return number;
    }

    @Override
    public boolean append(final long number, final int writerGeneration, final WalletEntry entry) {
        if (number != entries.size() + 1 || writerGeneration < generation) {
            return false;
        }
        final long[] total = totals.get(entries.size()).clone();
        if (entry instanceof Receipt receipt) {
            total[receipt.asset()] += receipt.isReversal() ? -receipt.amount() : receipt.amount();
        } else if (entry instanceof WalletEntry.Settlement settlement && settlement.isPaid()) {
            final Withdrawal terms = ((WalletEntry.Claim) read(settlement.claim())).withdrawal();
            total[terms.asset()] -= terms.amount();
        }
        crashPoint.run();
        entries.add(entry);
        totals.add(total);
        crashPoint.run();
        return true;
    }

    @Override
    public int generation() {
        return generation;
    }

    @Override
    public void raiseGeneration(final int newGeneration) {
        crashPoint.run();
        generation = Math.max(generation, newGeneration);
        crashPoint.run();
    }
}
