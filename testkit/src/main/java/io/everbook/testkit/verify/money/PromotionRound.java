package io.everbook.testkit.verify.money;

import com.google.gson.JsonObject;
import io.everbook.api.Reopen;
import io.everbook.api.wallet.FileWalletLog;
import io.everbook.api.wallet.Receipt;
import io.everbook.api.wallet.WalletEntry;
import io.everbook.protocol.InstrumentState;
import io.everbook.testkit.fault.network.ActiveLinkFault;
import io.everbook.testkit.fault.network.LinkFaults;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Workspace;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * One round of the scenario {@code withdrawals}, during which the customers stay active.
 * <ol>
 * <li>The wallet service is killed and restarted.
 * <li>The standby is cut off until withdrawals wait. They must be paid when its link returns.
 * <li>The wallet service is killed in the middle of a withdrawal, and the standby is cut off again. The restarted
 * service completes that withdrawal in records that the promotion will lose.
 * <li>All members are killed, and the standby is promoted. In even rounds the promotion comes first, and the old
 * members continue to commit withdrawals. In every third round the wallet service is down during the promotion.
 * <li>The old members return as standbys, so payments must resume. The exchange then moves back to them.
 * </ol>
 */
final class PromotionRound {
    private static final int WITHDRAWALS_PER_STEP = 20;

    private final Map<String, Long> counts = new LinkedHashMap<>();
    private final int number;
    private final Deployment deployment;
    private final Workspace workspace;
    private final LinkFaults links;
    private final MoneyChecks checks;
    private final Consumer<String> progress;

    PromotionRound(
        final int number, final Deployment deployment, final Workspace workspace, final LinkFaults links,
        final MoneyChecks checks, final Consumer<String> progress) {
        this.number = number;
        this.deployment = deployment;
        this.workspace = workspace;
        this.links = links;
        this.checks = checks;
        this.progress = line -> progress.accept("round " + number + ": " + line);
    }

    /** Returns the counts of what the round has caused, which must all be above zero. */
    Map<String, Long> play() {
        // The first half of the kill points is in the middle of a withdrawal.
        final int half = KillPoint.values().length / 2;
        awaitPayments();
        killWallet(KillPoint.values()[half + (number - 1) % half]);
        deployment.startWallet();
        awaitPayments();
        cutAndHeal();
        killWallet(KillPoint.values()[(number - 1) % half]);
        cutAndPromote();
        deployment.send(MoneyMarket.OPERATOR, List.of(new Reopen().step(InstrumentState.CONTINUOUS, 0)));
        deployment.seedOldMembers();
        awaitPayments();
        progress.accept("payments have resumed; failing back");
        deployment.failBack();
        awaitPayments();
        checks.checkExercised(number, counts);
        progress.accept(counts.toString());
        return counts;
    }

    private void killWallet(final KillPoint point) {
        deployment.killWallet(point);
        counts.merge("walletKills", 1L, Long::sum);
        progress.accept("killed the wallet service at " + point);
    }

    private void cutAndHeal() {
        try (ExchangeBooks books = deployment.membersBooks()) {
            final ActiveLinkFault cut = cutOffStandby();
            awaitCommits(books);
            final long standbySequence = deployment.lastSequence(Deployment.STANDBY);
            checks.checkCut(deployment.bank().payouts(), books.update().commits(), standbySequence);
            final List<UUID> waiting = books.commits().keySet().stream()
                .filter(request -> books.commits().get(request) > standbySequence).toList();
            cut.close();
            deployment.await("the waiting withdrawals to reach the bank", () -> deployment.bank().payouts().stream()
                .map(ModelBank.Payout::request).collect(Collectors.toSet()).containsAll(waiting));
            counts.put("withdrawalsThatWaited", (long) waiting.size());
            progress.accept("the standby is back, and " + waiting.size() + " withdrawals were released");
        }
    }

    private void cutAndPromote() {
        final boolean isSplitBrain = number % 2 == 0;
        final boolean isWalletDown = number % 3 == 0;
        final ActiveLinkFault cut = cutOffStandby();
        deployment.startWallet();
        final long kept;
        try (ExchangeBooks books = deployment.membersBooks()) {
            awaitCommits(books);
            if (isSplitBrain) {
                kept = promote();
                final long promotedAt = books.update().sequence();
                awaitCommits(books);
                counts.put("commitsInSplitBrain", books.commitsAfter(promotedAt));
                loseQuorum(isWalletDown);
            } else {
                loseQuorum(isWalletDown);
                kept = promote();
            }
            checks.checkCut(deployment.bank().payouts(), books.update().commits(), kept);
            countLosses(books, kept);
        }
        cut.close();
        if (isWalletDown) {
            deployment.startWallet();
        }
    }

    private ActiveLinkFault cutOffStandby() {
        progress.accept("cutting off the standby");
        return links.isolate(Deployment.STANDBY);
    }

    private void loseQuorum(final boolean withWallet) {
        if (withWallet) {
            killWallet(KillPoint.AFTER_DEPOSIT);
        }
        deployment.members().forEach(SiteProcess::killNow);
        deployment.members().forEach(SiteProcess::kill);
        progress.accept("killed all members");
    }

    /** Returns the last sequence that the promotion kept. */
    private long promote() {
        final JsonObject report = deployment.promote(Deployment.STANDBY, () -> false);
        progress.accept("promoted the standby");
        return report.get("lastSequence").getAsLong();
    }

    private void countLosses(final ExchangeBooks old, final long kept) {
        counts.put("recordsLost", old.sequence() - kept);
        counts.put("tradesLost", old.tradesAfter(kept));
        counts.put("commitsLost", old.commitsAfter(kept));
        try (FileWalletLog log = FileWalletLog.openReadOnly(deployment.walletLog())) {
            final long first = old.lastEntry() - old.entriesAfter(kept) + 1;
            final List<WalletEntry> lost = LongStream.rangeClosed(first, old.lastEntry()).mapToObj(log::read).toList();
            counts.put("depositsLost", lost.stream().filter(Receipt.class::isInstance).count());
            counts.put("settlementsLost", lost.stream().filter(WalletEntry.Settlement.class::isInstance).count());
        }
    }

    /** Waits in two steps, because a restarted wallet service commits its backlog all at once. */
    private void awaitCommits(final ExchangeBooks books) {
        for (int step = 0; step < 2; step++) {
            final long start = books.update().sequence();
            deployment.await("commits and trades without the standby",
                () -> books.update().commitsAfter(start) >= WITHDRAWALS_PER_STEP && books.tradesAfter(start) > 0);
        }
    }

    private void awaitPayments() {
        final int target = deployment.bank().payoutCount() + WITHDRAWALS_PER_STEP;
        deployment.await("payments", () -> deployment.bank().payoutCount() >= target);
    }
}
