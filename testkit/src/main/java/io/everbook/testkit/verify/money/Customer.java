package io.everbook.testkit.verify.money;

import io.everbook.api.AmendOrder;
import io.everbook.api.Bytes32;
import io.everbook.api.CancelOrder;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.NewOrder;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.Withdrawal;
import io.everbook.api.wallet.Receipt;
import io.everbook.client.ExchangeClient;
import io.everbook.client.Loss;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A customer who deposits, trades and withdraws at random. After a promotion it repeats its recent withdrawal requests
 * under their original ids, including those that were paid. Used by one thread.
 */
final class Customer implements EventListener, AutoCloseable {
    private static final long INTERVAL_NS = 25_000_000;
    private static final long FIRST_DEPOSIT = 1_000_000_000;
    private static final int REPEATED_REQUESTS = 100;
    private static final int QUOTES_PER_INTERVAL = 4;

    private final List<Withdrawal> requests = new ArrayList<>();
    private final List<Notice> notices = new CopyOnWriteArrayList<>();
    private final int account;
    private final SplittableRandom random;
    private final ModelBank bank;
    private final ExchangeClient client;
    private int nextRequest;
    private long orders;
    private long dueNs = System.nanoTime();
    private Receipt reversible;
    private long lastCommand;
    private long lastEvent;
    private volatile long acknowledgedSequence;
    private volatile boolean isQuoting;

    /** A reported loss, with the last acknowledged command and the last event that the customer had received. */
    record Notice(Loss loss, long lastCommand, long lastEvent) {
    }

    Customer(final int account, final SplittableRandom random, final Deployment deployment) {
        this.account = account;
        this.random = random;
        bank = deployment.bank();
        bank.deposit(account, MoneyMarket.BASE, FIRST_DEPOSIT);
        bank.deposit(account, MoneyMarket.QUOTE, FIRST_DEPOSIT);
        client = new ExchangeClient(deployment.clientConfig(account).listener(this).lossListener(this::onLoss));
    }

    int account() {
        return account;
    }

    /** Any thread may call this. */
    List<Notice> notices() {
        return notices;
    }

    /** The sequence of the last acknowledged command. Any thread may call this. */
    long acknowledgedSequence() {
        return acknowledgedSequence;
    }

    @Override
    public void onCommandDecided(final long number, final Reason reason, final long sequence) {
        lastCommand = number;
        acknowledgedSequence = sequence;
    }

    int poll(final boolean isActive) {
        lastEvent = client.nextEventNumber() - 1;
        final int work = client.poll();
        if (client.state().isFinal()) {
            throw new EverbookException("the client of account " + account + " stopped in the state " + client.state());
        }
        if (nextRequest < requests.size()) {
            nextRequest += client.submit(new RequestWithdrawal().terms(requests.get(nextRequest))) > 0 ? 1 : 0;
        } else if (isActive && System.nanoTime() - dueNs >= 0) {
            dueNs = System.nanoTime() + INTERVAL_NS;
            act();
        }
        return work;
    }

    /** Adds more orders, with amends and cancels. Any thread may call this. */
    void startQuoting() {
        isQuoting = true;
    }

    boolean isIdle() {
        return nextRequest == requests.size() && client.unanswered() == 0;
    }

    private void onLoss(final Loss loss) {
        notices.add(new Notice(loss, lastCommand, lastEvent));
        nextRequest = Math.max(0, nextRequest - REPEATED_REQUESTS);
    }

    private void act() {
        final int asset = random.nextBoolean() ? MoneyMarket.BASE : MoneyMarket.QUOTE;
        final long amount = random.nextLong(1, 10_000);
        switch (random.nextInt(8)) {
            case 0 -> deposit(asset, amount);
            case 1 -> requests.add(new Withdrawal(new UUID(account, requests.size() + 1), account, asset, amount,
                random.nextInt(10), MoneyMarket.CHANNEL, destination()));
            default -> client.submit(newOrder());
        }
        for (int i = 0; isQuoting && i < QUOTES_PER_INTERVAL; i++) {
            final long recent = orders - random.nextInt(QUOTES_PER_INTERVAL);
            client.submit(switch (random.nextInt(4)) {
                case 0 -> new CancelOrder().instrument(MoneyMarket.INSTRUMENT).clientOrderId(account, recent);
                case 1 -> new AmendOrder().instrument(MoneyMarket.INSTRUMENT).clientOrderId(account, recent)
                    .price(random.nextLong(99, 102)).quantity(50);
                default -> newOrder();
            });
        }
    }

    private NewOrder newOrder() {
        return new NewOrder().instrument(MoneyMarket.INSTRUMENT).clientOrderId(account, ++orders)
            .side(random.nextBoolean() ? Side.BUY : Side.SELL).limit(random.nextLong(99, 102))
            .quantity(random.nextLong(1, 50));
    }

    private void deposit(final int asset, final long amount) {
        final int kind = random.nextInt(10);
        if (kind == 0) {
            bank.deposit(MoneyMarket.UNKNOWN_ACCOUNT, asset, amount);
        } else if (kind == 1) {
            bank.deposit(account, MoneyMarket.UNKNOWN_ASSET, amount);
        } else if (kind == 2 && reversible != null) {
            bank.reverse(reversible);
            reversible = null;
        } else {
            reversible = bank.deposit(account, asset, amount);
        }
    }

    private Bytes32 destination() {
        return switch (random.nextInt(8)) {
            case 0 -> ModelBank.CLOSED_ACCOUNT;
            case 1 -> ModelBank.SLOW_ACCOUNT;
            default -> ModelBank.OPEN_ACCOUNT;
        };
    }

    @Override
    public void close() {
        client.close();
    }
}
