package io.everbook.testkit.verify.simulation;

import io.everbook.api.Bytes32;
import io.everbook.api.CancelWithdrawal;
import io.everbook.api.Command;
import io.everbook.api.Epoch;
import io.everbook.api.NewOrder;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.Transfer;
import io.everbook.api.Withdrawal;
import io.everbook.protocol.CancelWithdrawalDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.RequestWithdrawalDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.TransferDecoder;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;

/** Chooses a trader's commands: orders, transfers, withdrawals, their cancellations and their retries. */
final class Customer {
    /** The traders swap sides at this interval, so that neither runs out of an asset for long. */
    private static final int SIDE_TICKS = 40;
    private static final int REVIEW_TICKS = 60;

    private final World world;
    private final SplittableRandom random;
    private final int account;
    private final NewOrder order = new NewOrder().instrument(Market.INSTRUMENT).limit(Market.PRICE);
    private final List<Withdrawal> requested = new ArrayList<>();
    /** The withdrawals to cancel, by the tick at which that is due. */
    private final NavigableMap<Integer, Withdrawal> regretted = new TreeMap<>();

    Customer(final World world, final int account) {
        this.world = world;
        this.account = account;
        random = world.random;
    }

    static boolean isSenderOf(final StoredRecord record) {
        return record.is(NewOrderDecoder.TEMPLATE_ID) || record.is(TransferDecoder.TEMPLATE_ID)
            || record.is(RequestWithdrawalDecoder.TEMPLATE_ID) || record.is(CancelWithdrawalDecoder.TEMPLATE_ID);
    }

    /** Returns null if there is no command in this tick. */
    Command<?> next(final long commandNumber) {
        if (regretted.floorKey(world.tick) != null) {
            final Withdrawal terms = regretted.pollFirstEntry().getValue();
            return new CancelWithdrawal().account(account).requestId(terms.requestId());
        }
        if (world.isMoneyDue()) {
            return moveMoney(new UUID(account, world.tick), random.nextInt(Market.BASE, Market.QUOTE + 1));
        }
        return random.nextInt(4) > 0 ? null : order.clientOrderId(account, commandNumber)
            .side((account + world.tick / SIDE_TICKS) % 2 == 0 ? Side.BUY : Side.SELL).quantity(random.nextInt(1, 4));
    }

    /** Cancellations and expiries race with the commit. A review leaves time for a promotion to lose them. */
    private Command<?> moveMoney(final UUID id, final int asset) {
        final int choice = random.nextInt(10);
        if (choice == 0) {
            return new Transfer().requestId(id).asset(asset).amount(Market.amount(random, asset, 30))
                .fromAccount(account).toAccount(Market.TRADERS.get(1 - Market.TRADERS.indexOf(account)));
        }
        if (choice == 1 && !requested.isEmpty()) {
            return request(requested.get(requested.size() - 1 - random.nextInt(1 + random.nextInt(requested.size()))));
        }
        final Withdrawal terms = new Withdrawal(id, account, asset, Market.amount(random, asset, 25),
            random.nextInt(2), Market.CHANNEL, new Bytes32(account, 0, 0, 0));
        requested.add(terms);
        if (choice == 2) {
            regretted.put(world.tick + random.nextInt(8), terms);
        } else if (choice >= 8) {
            world.wallet.outside.reviewEnds.put(terms, world.tick + REVIEW_TICKS);
            regretted.put(world.tick + random.nextInt(REVIEW_TICKS), terms);
        }
        return request(terms).expireTimeNs(choice == 3 ? world.wallNs() + random.nextInt(2, 10) * World.TICK_NS : 0);
    }

    private RequestWithdrawal request(final Withdrawal terms) {
        final long epoch = world.clients.get(Market.TRADERS.indexOf(account)).client.epoch();
        world.money.cancellations.onSubmitted(terms, Epoch.generation(epoch));
        return new RequestWithdrawal().terms(terms);
    }
}
