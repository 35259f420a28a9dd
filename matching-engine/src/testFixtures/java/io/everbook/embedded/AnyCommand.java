package io.everbook.embedded;

import io.everbook.api.AmendOrder;
import io.everbook.api.AmendSpecialOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.Command;
import io.everbook.api.MassCancel;
import io.everbook.api.MassQuote;
import io.everbook.api.NewOrder;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.api.SetDeadMansSwitch;
import io.everbook.api.SetMarketMakerProtection;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Side;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Random commands of a trader on one instrument, of every kind; some are refused. Names go up, and the newest are
 * meant again.
 */
public final class AnyCommand {
    private static final int INSTRUMENT = 1;
    private static final long MIDDLE = 100;
    private static final int NEWEST = 20;

    private final RandomGenerator random;
    private final LongSupplier clock;
    private long name;

    /**
     * Creates them.
     *
     * @param random chooses.
     * @param clock  orders with an expiry end within microseconds of what it says.
     */
    public AnyCommand(final RandomGenerator random, final LongSupplier clock) {
        this.random = random;
        this.clock = clock;
    }

    /** {@return a command for instrument 1} */
    public Command<?> next() {
        final int dice = random.nextInt(100);
        final Command<?> command = dice < 50 ? newOrder()
            : dice < 65 ? special()
            : dice < 70 ? list()
            : dice < 74 ? quotes()
            : dice < 99 ? change(dice) : rare();
        return command.instrument(INSTRUMENT);
    }

    private Command<?> newOrder() {
        return new NewOrder().clientOrderId(0, ++name).side(side()).limit(price()).quantity(quantity());
    }

    private Command<?> special() {
        final NewSpecialOrder order =
            new NewSpecialOrder().clientOrderId(0, ++name).side(side()).quantity(quantity()).limit(price());
        return switch (random.nextInt(8)) {
            case 0 -> order.iceberg(random.nextInt(1, 5));
            case 1 -> order.hidden();
            case 2 -> order.stop(price());
            case 3 -> order.stopLimit(price(), price());
            case 4 -> order.trailing(random.nextInt(100, 500));
            case 5 -> order.pegged(random.nextBoolean() ? PegPrice.MARKET : PegPrice.PRIMARY, 0);
            default -> order.goodTill(clock.getAsLong() + random.nextInt(1, 5_000));
        };
    }

    private Command<?> list() {
        final Side side = side();
        final long quantity = quantity();
        final OrderLeg limit = leg(side, quantity).limit(side == Side.BUY ? MIDDLE - 3 : MIDDLE + 3);
        final OrderLeg stop = leg(side, quantity).stop(side == Side.BUY ? MIDDLE + 3 : MIDDLE - 3);
        return switch (random.nextInt(3)) {
            case 0 -> new NewOrderList().oco(limit, stop);
            case 1 -> new NewOrderList().oto(leg(side(), quantity()).limit(price()), limit);
            default -> new NewOrderList().otoco(leg(side(), quantity()).limit(price()), limit, stop);
        };
    }

    private OrderLeg leg(final Side side, final long quantity) {
        return new OrderLeg().clientOrderId(0, ++name).side(side).quantity(quantity);
    }

    private Command<?> quotes() {
        final long bid = price();
        return new MassQuote().quoteId(random.nextInt(1, 4)).quote(
            INSTRUMENT, bid, random.nextInt(10), bid + random.nextInt(1, 4), random.nextInt(10));
    }

    private Command<?> change(final int dice) {
        if (dice < 86) {
            return new CancelOrder().clientOrderId(0, recent());
        }
        return dice < 95
            ? new AmendOrder().clientOrderId(0, recent()).price(price()).quantity(quantity())
            : new AmendSpecialOrder().clientOrderId(0, recent()).quantity(quantity());
    }

    private Command<?> rare() {
        return switch (random.nextInt(4)) {
            case 0 -> new SetDeadMansSwitch().timeoutNs(random.nextBoolean() ? 0 : TimeUnit.SECONDS.toNanos(1));
            case 1 -> new SetMarketMakerProtection().limit(random.nextInt(100), TimeUnit.SECONDS.toNanos(1));
            default -> new MassCancel();
        };
    }

    private Side side() {
        return random.nextBoolean() ? Side.BUY : Side.SELL;
    }

    private long price() {
        return MIDDLE + random.nextInt(-5, 6);
    }

    private long quantity() {
        return random.nextInt(1, 20);
    }

    private long recent() {
        return name - random.nextInt(NEWEST);
    }
}
