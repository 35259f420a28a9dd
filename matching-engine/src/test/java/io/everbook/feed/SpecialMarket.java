package io.everbook.feed;

import io.everbook.api.AmendOrder;
import io.everbook.api.AmendSpecialOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.CancelReplace;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.MassCancel;
import io.everbook.api.MassQuote;
import io.everbook.api.NewOrder;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.api.SetMarketMakerProtection;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.CancelReplaceMode;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.util.List;
import java.util.Random;

/**
 * Random commands of everything that orders and instruments can be: icebergs, hidden ones, stops, lists, quotes, calls,
 * breakers. Instrument 1 trades first in, first out, instrument 2 pro rata.
 */
final class SpecialMarket {
    private static final List<InstrumentState> STATES = List.of(InstrumentState.CONTINUOUS,
        InstrumentState.OPENING_AUCTION, InstrumentState.CONTINUOUS, InstrumentState.HALTED,
        InstrumentState.CLOSING_AUCTION, InstrumentState.CLOSED, InstrumentState.PRE_OPEN, InstrumentState.POST_ONLY,
        InstrumentState.CONTINUOUS, InstrumentState.LIMIT_ONLY, InstrumentState.CANCEL_ONLY);
    private static final List<TimeInForce> TIMES = List.of(TimeInForce.GTC, TimeInForce.GTC, TimeInForce.GTC,
        TimeInForce.DAY, TimeInForce.IOC, TimeInForce.FOK, TimeInForce.AT_OPEN, TimeInForce.AT_CLOSE);
    private static final long MIDDLE = 1_000;

    private final Random random;
    private final NewSpecialOrder special = new NewSpecialOrder();
    private long orders;
    private long about;

    SpecialMarket(final long seed) {
        random = new Random(seed);
    }

    /** An account for each participant, which its sessions trade for. */
    static List<Command<?>> accounts() {
        return List.of(
            new DefineAccount().account(1).participant(2), new DefineAccount().account(2).participant(3),
            new ChangeSession().targetSession(11).account(1), new ChangeSession().targetSession(12).account(1),
            new ChangeSession().targetSession(13).account(2));
    }

    /** The rules of the two instruments. */
    static List<ChangeInstrumentRules> rules() {
        return List.of(
            new ChangeInstrumentRules().instrument(1).circuitBreaker(30, 4, 20_000_000).callNs(15_000_000)
                .indicativeIntervalNs(3_000_000),
            new ChangeInstrumentRules().instrument(2).allocation(Allocation.PRO_RATA, 2).callNs(15_000_000));
    }

    /** A command of a trader. */
    Command<?> next() {
        final int dice = random.nextInt(200);
        if (dice == 0) {
            return new MassCancel().side(side());
        }
        about = Math.max(1, orders - random.nextInt(25));
        if (dice < 10) {
            return dice == 1 ? new SetMarketMakerProtection().instrument(1).limit(40, 30_000_000) : quote();
        }
        final Command<?> command;
        if (dice < 60) {
            command = amend(about);
        } else if (dice < 80) {
            command = new CancelOrder().clientOrderId(1, about);
        } else {
            command = dice < 130 ? plain() : dice < 190 ? special() : list();
            about = orders;
        }
        return command.instrument(1 + (int) (about / 3 % 2));
    }

    /** Whose command the last one is. */
    int session() {
        return 11 + (int) (about / 3 % 3);
    }

    /** A command of the operator. */
    Command<?> operate() {
        if (random.nextInt(30) == 0) {
            return new ChangeInstrument().instrument(1 + random.nextInt(2))
                .priceRange(1, MIDDLE + 3 + random.nextInt(40));
        }
        return new ChangeInstrumentState().instrument(1 + random.nextInt(2))
            .state(STATES.get(random.nextInt(random.nextInt(4) > 0 ? 2 : STATES.size())));
    }

    private Command<?> quote() {
        final long bid = MIDDLE - 2 + random.nextInt(4);
        return new MassQuote().quoteId(1_000_000 + orders).quote(1, bid, quantity(), bid + 1 + random.nextInt(4), 9)
            .quote(2, 5 * (bid / 5), random.nextInt(9) + 1, 0, 0);
    }

    private Command<?> plain() {
        final Side side = side();
        final NewOrder order = new NewOrder().clientOrderId(1, ++orders).side(side).quantity(quantity())
            .limit(price(side, 2)).timeInForce(TIMES.get(random.nextInt(TIMES.size())));
        return random.nextInt(10) == 0 ? order.market() : order;
    }

    private Command<?> special() {
        final Side side = side();
        special.reset().clientOrderId(1, ++orders).side(side).quantity(quantity()).limit(price(side, 2))
            .selfTradePrevention(SelfTradePrevention.values()[random.nextInt(5)]);
        final long beyond = side == Side.BUY ? MIDDLE + random.nextInt(8) : MIDDLE - random.nextInt(8);
        switch (random.nextInt(21)) {
            case 0, 1, 2 -> special.iceberg(1 + random.nextInt(9)).quantity(20 + random.nextInt(60));
            case 3 -> special.hidden();
            case 4 -> special.stop(beyond);
            case 5 -> special.stopLimit(beyond, price(side, 0)).iceberg(3);
            case 6 -> special.trailing(10 + random.nextInt(90));
            case 7 -> special.limitIfTouched(side == Side.BUY ? MIDDLE - 6 : MIDDLE + 6, price(side, 0));
            case 8 -> special.market().restAtProtection(random.nextInt(3));
            case 9 -> special.pegged(PegPrice.PRIMARY, 0);
            case 10 -> special.postOnlySliding();
            case 11, 12 -> special.pegged(PegPrice.values()[random.nextInt(3)], 0).following().iceberg(9);
            case 13, 14, 15 -> special.reduceOnly().quantity(10 * quantity());
            case 16 -> special.stop(beyond).restAtProtection(5);
            case 17 -> special.stopLimit(beyond, price(side, 0)).tiedToPosition();
            case 18, 19 -> special.stop(beyond).wholePosition();
            default -> special.minQuantity(5);
        }
        return random.nextInt(5) > 0 ? special
            : new CancelReplace().origClientOrderId(1, orders - 1).mode(CancelReplaceMode.ALLOW_FAILURE).with(special);
    }

    /** Its orders' ids are of one instrument. */
    private Command<?> list() {
        orders += 2 - orders % 3;
        final Side side = side();
        final Side other = side == Side.BUY ? Side.SELL : Side.BUY;
        final OrderLeg working = leg(side).limit(price(side, 1));
        final OrderLeg profit = leg(other).limit(price(other, 6));
        final OrderLeg stop = leg(other).stop(other == Side.BUY ? MIDDLE + 9 : MIDDLE - 9);
        return switch (random.nextInt(4)) {
            case 0 -> new NewOrderList().oco(profit, stop);
            case 1 -> new NewOrderList().oto(working, profit);
            case 2 -> new NewOrderList().bracket(working, profit.limitIfTouched(price(other, 0), MIDDLE), stop);
            default -> new NewOrderList().otoco(working, profit, stop);
        };
    }

    private OrderLeg leg(final Side side) {
        return new OrderLeg().clientOrderId(1, ++orders).side(side).quantity(9);
    }

    private Command<?> amend(final long order) {
        if (random.nextInt(3) == 0) {
            final AmendSpecialOrder amend = new AmendSpecialOrder().clientOrderId(1, order).quantity(quantity());
            return random.nextBoolean() ? amend : amend.displayQuantity(1 + random.nextInt(9));
        }
        final AmendOrder amend = new AmendOrder().clientOrderId(1, order).quantity(quantity());
        return random.nextBoolean() ? amend : amend.price(price(side(), 3));
    }

    private Side side() {
        return random.nextBoolean() ? Side.BUY : Side.SELL;
    }

    private long quantity() {
        return 1 + random.nextInt(30);
    }

    private long price(final Side side, final int inside) {
        final int distance = random.nextInt(10) - inside;
        return side == Side.BUY ? MIDDLE - distance : MIDDLE + distance;
    }
}
