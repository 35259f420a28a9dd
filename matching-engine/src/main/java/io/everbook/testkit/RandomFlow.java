package io.everbook.testkit;

import io.everbook.api.AdjustBalance;
import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EverbookException;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.api.SetFees;
import io.everbook.engine.Genesis;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.util.List;
import java.util.SplittableRandom;

/** Generates the market and the orders of a check from a seed. One thread. */
final class RandomFlow {
    static final int ACCOUNTS = 8;

    private static final int MIN_COMMANDS = 100;
    private static final int MAX_COMMANDS = 1_000_000;
    private static final int TICKS = 5;
    private static final int RECENT_ORDERS = 10;
    private static final int AUCTION_INTERVAL = 500;
    private static final int AUCTION_LENGTH = 30;
    private static final int MAKER_RATE = 1_000;
    private static final int TAKER_RATE = 2_000;

    private final long[] orders = new long[ACCOUNTS + 1];
    private final RecordedRun run;
    private final TestMarket market;
    private final SplittableRandom random;
    private int step;

    RandomFlow(final RecordedRun run, final TestMarket market, final long seed) {
        this.run = run;
        this.market = market;
        random = new SplittableRandom(seed);
    }

    static int validLength(final int commands) {
        if (commands < MIN_COMMANDS || commands > MAX_COMMANDS) {
            throw new EverbookException("commands=" + commands + " must be in " + MIN_COMMANDS + ".." + MAX_COMMANDS);
        }
        return commands;
    }

    void defineMarket(final Allocation allocation) {
        run.logon(Genesis.OPERATOR_SESSION, Genesis.OPERATOR_PARTICIPANT);
        run.administer(new DefineInstrument().instrument(market.instrument()).tickSize(1).lotSize(1));
        run.administer(new ChangeInstrumentRules().instrument(market.instrument())
            .assets(market.baseAsset(), market.quoteAsset()).allocation(allocation, 1));
        for (int account = 1; account <= ACCOUNTS; account++) {
            final int trader = traderOf(account);
            run.administer(new DefineParticipant().participant(trader));
            run.administer(new DefineSession().newSession(trader).participant(trader));
            run.administer(new DefineAccount().account(account).participant(trader));
            run.administer(new SetFees().account(account).rates(MAKER_RATE, TAKER_RATE));
            for (final int asset : List.of(market.baseAsset(), market.quoteAsset())) {
                run.administer(new AdjustBalance().account(account).asset(asset).deposit(market.deposit()));
            }
            run.logon(trader, trader);
        }
    }

    void trade(final int commands) {
        for (int i = 0; i < commands; i++) {
            step = (step + 1) % AUCTION_INTERVAL;
            if (step == AUCTION_INTERVAL - AUCTION_LENGTH) {
                enter(InstrumentState.HALTED);
                enter(InstrumentState.OPENING_AUCTION);
            } else if (step == 0) {
                enter(InstrumentState.CONTINUOUS);
            }
            submitOrder();
        }
    }

    /** Enters, amends or cancels. */
    void submitOrder() {
        final int account = 1 + random.nextInt(ACCOUNTS);
        run.submit(traderOf(account), next(account).instrument(market.instrument()));
    }

    private void enter(final InstrumentState state) {
        run.administer(new ChangeInstrumentState().instrument(market.instrument()).state(state));
    }

    private Command<?> next(final int account) {
        return switch (random.nextInt(20)) {
            case 0, 1 -> new CancelOrder().clientOrderId(1, recentOrder(account));
            case 2, 3 -> new AmendOrder().clientOrderId(1, recentOrder(account)).price(price()).quantity(quantity());
            case 4 -> order(account).market().timeInForce(TimeInForce.IOC);
            case 5 -> order(account).limit(price()).timeInForce(TimeInForce.IOC);
            case 6 -> order(account).limit(price()).timeInForce(TimeInForce.FOK);
            case 7 -> new MassCancel().side(side());
            default -> order(account).limit(price());
        };
    }

    private NewOrder order(final int account) {
        return new NewOrder().account(account).clientOrderId(1, ++orders[account]).side(side()).quantity(quantity());
    }

    private long recentOrder(final int account) {
        return orders[account] - random.nextInt(RECENT_ORDERS);
    }

    private Side side() {
        return random.nextBoolean() ? Side.BUY : Side.SELL;
    }

    private long price() {
        return market.price() + random.nextInt(-TICKS, TICKS + 1);
    }

    private long quantity() {
        return 1 + random.nextLong(market.maxQuantity());
    }

    /** The id of both the participant and the session of an account. */
    static int traderOf(final int account) {
        return Genesis.OPERATOR_SESSION + account;
    }
}
