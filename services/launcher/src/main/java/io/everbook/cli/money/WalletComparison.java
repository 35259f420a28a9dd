package io.everbook.cli.money;

import io.everbook.api.EverbookException;
import io.everbook.api.Withdrawal;
import io.everbook.api.wallet.EntryCommands;
import io.everbook.api.wallet.FileWalletLog;
import io.everbook.api.wallet.Receipt;
import io.everbook.api.wallet.WalletEntry;
import io.everbook.api.wallet.WalletLog;
import io.everbook.cli.support.Report;
import io.everbook.engine.MoneyView;
import io.everbook.protocol.WithdrawalState;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Compares the exchange's books with the wallet services' logs and holdings. The exchange and the holdings each reflect
 * a prefix of a channel's log, so the entries between the two prefixes must explain the whole difference.
 */
final class WalletComparison {
    private static final String WALLET = "wallet";
    private static final String EXCHANGE = "exchange";

    private final Section unmatched =
        new Section(">channel", "only", ">entry", "kind", ">account", ">asset", ">amount", "reference");
    private final Map<Integer, Long> applied = new TreeMap<>();
    private final Map<Integer, BigInteger> inTransit = new HashMap<>();
    private final Set<Withdrawal> unappliedClaims = new HashSet<>();
    private final Set<Integer> compared = new HashSet<>();
    private final MoneyView money;
    private final Amounts amounts;
    private final Consumer<String> faults;
    private final Holdings holdings;

    /** Reads all files. The file of holdings may be null. */
    WalletComparison(
        final MoneyView money, final Amounts amounts, final Path file, final List<Path> logs,
        final Consumer<String> faults) {
        this.money = money;
        this.amounts = amounts;
        this.faults = faults;
        money.channels().forEach(channel -> applied.put(channel.id(), channel.lastEntry()));
        holdings = file == null ? new Holdings(Map.of(), Map.of()) : Holdings.read(file, amounts, applied.keySet());
        for (final Path each : logs) {
            try (FileWalletLog log = FileWalletLog.openReadOnly(each)) {
                if (!applied.containsKey(log.channel()) || !compared.add(log.channel())) {
                    throw new EverbookException("--wallet-log " + each + " belongs to channel " + log.channel()
                        + "; expected at most one log for each of the channels " + applied.keySet());
                }
                compare(log);
            }
        }
        applied.forEach(this::requireLogIfApart);
        listReleases();
    }

    private void requireLogIfApart(final int channel, final long ours) {
        final long theirs = holdings.entries().getOrDefault(channel, ours);
        if (theirs != ours && !compared.contains(channel)) {
            faults.accept("channel " + channel + ": only the " + (theirs > ours ? WALLET : EXCHANGE) + " has entries "
                + (Math.min(ours, theirs) + 1) + " to " + Math.max(ours, theirs) + "; pass --wallet-log to count them");
        }
    }

    private void compare(final WalletLog log) {
        final long ours = applied.get(log.channel());
        final long theirs = holdings.entries().getOrDefault(log.channel(), log.lastEntry());
        final long last = Math.max(ours, theirs);
        if (last > log.lastEntry()) {
            faults.accept("channel " + log.channel() + ": the wallet's log ends at entry " + log.lastEntry()
                + ", but the " + (last == ours ? "exchange has applied" : "holdings include") + " entry " + last);
        }
        LongStream.rangeClosed(Math.max(0, ours - EntryCommands.COMPARABLE) + 1, Math.min(ours, log.lastEntry()))
            .filter(entry -> money.contradicts(log.channel(), entry, EntryCommands.of(log, entry))).findFirst()
            .ifPresent(entry -> faults.accept("channel " + log.channel() + ": entry " + entry + " of the wallet's log"
                + " differs from the one that the exchange has applied; pass the log that belongs to this exchange"));
        for (long entry = Math.min(ours, theirs) + 1; entry <= Math.min(last, log.lastEntry()); entry++) {
            list(log, entry, entry > ours ? WALLET : EXCHANGE);
        }
    }

    private void list(final WalletLog log, final long number, final String side) {
        final WalletEntry entry = log.read(number);
        if (entry instanceof Receipt receipt) {
            unmatched.row(log.channel(), side, number, receipt.isReversal() ? "REVERSAL" : "DEPOSIT",
                amounts.account(receipt.account()), amounts.asset(receipt.asset()),
                amounts.text(receipt.asset(), receipt.amount()), receipt.reference().toString());
            count(side, receipt.asset(), receipt.isReversal() ? -receipt.amount() : receipt.amount());
        } else if (entry instanceof WalletEntry.Claim claim) {
            list(side, number, "CLAIM", claim.withdrawal());
            unappliedClaims.add(claim.withdrawal());
        } else if (entry instanceof WalletEntry.Settlement end
            && log.read(end.claim()) instanceof WalletEntry.Claim claim) {
            list(side, number, end.isPaid() ? "PAID" : "FAILED", claim.withdrawal());
            count(side, claim.withdrawal().asset(), end.isPaid() ? -claim.withdrawal().amount() : 0);
        } else {
            faults.accept("channel " + log.channel() + ": entry " + number + " settles an entry that is not a claim");
        }
    }

    private void listReleases() {
        money.forEachWithdrawal(open -> {
            if (open.state() == WithdrawalState.RELEASED && !unappliedClaims.contains(open.terms())) {
                list(EXCHANGE, null, "RELEASE", open.terms());
            }
        });
    }

    private void list(final String side, final Long number, final String kind, final Withdrawal terms) {
        unmatched.row(terms.channel(), side, number, kind, amounts.account(terms.account()),
            amounts.asset(terms.asset()), amounts.text(terms.asset(), terms.amount()), terms.requestId().toString());
    }

    private void count(final String side, final int asset, final long inflow) {
        inTransit.merge(asset, BigInteger.valueOf(side.equals(WALLET) ? inflow : -inflow), BigInteger::add);
    }

    void print(final Report report, final BalanceSheet sheet) {
        unmatched.print(report, "unmatched", "Known to one side only");
        if (holdings.totals().isEmpty()) {
            return;
        }
        final Section section =
            new Section(">asset", ">holdings", ">outstanding", ">refunds", ">unmatched", ">difference");
        final Set<Integer> assets = new TreeSet<>(sheet.assets());
        assets.addAll(holdings.totals().keySet());
        assets.addAll(inTransit.keySet());
        for (final int asset : assets) {
            final BigInteger found = holdings.totals().getOrDefault(asset, BigInteger.ZERO);
            final BigInteger explained = inTransit.getOrDefault(asset, BigInteger.ZERO);
            final BigInteger expected = sheet.outstanding(asset).add(sheet.refunds(asset)).add(explained);
            section.row(amounts.asset(asset), amounts.text(asset, found), amounts.text(asset, sheet.outstanding(asset)),
                amounts.text(asset, sheet.refunds(asset)), amounts.text(asset, explained),
                amounts.text(asset, found.subtract(expected)));
            if (!found.equals(expected)) {
                faults.accept("asset " + amounts.asset(asset) + ": the holdings are " + amounts.text(asset, found)
                    + ", but the books require " + amounts.text(asset, expected));
            }
        }
        section.print(report, "holdings", "Holdings");
    }
}
