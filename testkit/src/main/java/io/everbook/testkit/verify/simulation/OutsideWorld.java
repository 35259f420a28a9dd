package io.everbook.testkit.verify.simulation;

import io.everbook.api.Bytes32;
import io.everbook.api.Withdrawal;
import io.everbook.api.wallet.Payment;
import io.everbook.api.wallet.Receipt;
import io.everbook.api.wallet.Wallet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;

/** A model of a bank. It keeps its own books, and recognises a repeated payment only by its claim number. */
final class OutsideWorld implements Wallet {
    private static final int OPENING_UNITS = 30;
    /** Screening declines a withdrawal that the exchange keeps refusing to commit. */
    private static final int MAX_SCREENINGS = 5;

    final List<Receipt> receipts = new ArrayList<>();
    /** The claim number of each withdrawal that was paid. */
    final Map<Withdrawal, Long> paid = new LinkedHashMap<>();
    /** The tick until which screening leaves a withdrawal held. */
    final Map<Withdrawal, Integer> reviewEnds = new HashMap<>();
    /** The request ids that screening has declined. */
    final Set<UUID> declined = new HashSet<>();

    private final World world;
    private final SplittableRandom random;
    private final Runnable crashPoint;
    private final List<Receipt> reversible = new ArrayList<>();
    private final Map<Long, Payment> results = new HashMap<>();
    private final Map<Withdrawal, Integer> screenings = new HashMap<>();

    OutsideWorld(final World world, final Runnable crashPoint) {
        this.world = world;
        this.crashPoint = crashPoint;
        random = world.random;
        for (final int account : Market.TRADERS) {
            deposit(account, Market.BASE, OPENING_UNITS);
            deposit(account, Market.QUOTE, OPENING_UNITS * Market.PRICE);
        }
        reversible.clear();
    }

    void step() {
        if (!world.isMoneyDue()) {
            return;
        }
        if (random.nextInt(12) == 0 && !reversible.isEmpty()) {
            receipts.add(reversible.remove(random.nextInt(reversible.size())).reversal(nextCursor()));
        } else {
            final int asset = random.nextInt(16) == 0 ? Market.UNKNOWN_ASSET : Market.BASE + random.nextInt(2);
            deposit(random.nextInt(16) == 0 ? Market.UNKNOWN_ACCOUNT : Market.TRADERS.get(random.nextInt(2)), asset,
                Market.amount(random, asset, 20));
        }
    }

    /** What has come in for an account, less what has gone out. */
    long net(final int account, final int asset) {
        return receipts.stream().filter(each -> each.account() == account && each.asset() == asset)
            .mapToLong(each -> each.isReversal() ? -each.amount() : each.amount()).sum()
            - paid.keySet().stream().filter(each -> each.account() == account && each.asset() == asset)
                .mapToLong(Withdrawal::amount).sum();
    }

    /** Sometimes reports a deposit again, as a scan of a whole block does. */
    @Override
    public List<Receipt> nextDeposits(final String cursor) {
        final int seen = cursor.isEmpty() ? 0 : Integer.parseInt(cursor);
        return seen == receipts.size() ? List.of()
            : List.copyOf(receipts.subList(Math.max(0, seen - random.nextInt(2)), receipts.size()));
    }

    /** The caller may not learn the result at once, although the money has left. */
    @Override
    public Payment pay(final long claim, final Withdrawal withdrawal) {
        crashPoint.run();
        final Payment result = results.computeIfAbsent(claim, key -> execute(claim, withdrawal));
        crashPoint.run();
        return random.nextInt(4) == 0 ? Payment.PENDING : result;
    }

    @Override
    public Screening screen(final Withdrawal withdrawal) {
        if (world.tick < reviewEnds.getOrDefault(withdrawal, 0)) {
            return Screening.WAIT;
        }
        if (screenings.merge(withdrawal, 1, Integer::sum) > MAX_SCREENINGS || random.nextInt(16) == 0) {
            declined.add(withdrawal.requestId());
            return Screening.DECLINE;
        }
        return random.nextInt(6) == 0 ? Screening.WAIT : Screening.APPROVE;
    }

    private Payment execute(final long claim, final Withdrawal withdrawal) {
        world.money.onPaying(withdrawal);
        if (random.nextInt(5) == 0) {
            return Payment.FAILED;
        }
        final Long earlier = paid.put(withdrawal, claim);
        world.checks.require(Violation.Check.PAID_ONCE, earlier == null,
            () -> "claims " + earlier + " and " + claim + " both pay " + withdrawal);
        return Payment.paid(new Bytes32(0, claim, 0, 0));
    }

    private void deposit(final int account, final int asset, final long amount) {
        final Receipt receipt =
            Receipt.deposit(nextCursor(), new Bytes32(receipts.size() + 1, 0, 0, 0), account, asset, amount);
        receipts.add(receipt);
        reversible.add(receipt);
    }

    private String nextCursor() {
        return Integer.toString(receipts.size() + 1);
    }
}
