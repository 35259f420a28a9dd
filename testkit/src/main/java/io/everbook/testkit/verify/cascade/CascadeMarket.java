package io.everbook.testkit.verify.cascade;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.NewOrder;
import io.everbook.api.SetFees;
import io.everbook.api.Transfer;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.protocol.Side;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Defines a perpetual with equally many long and short positions, and a spot instrument. After the fall, 30 % of the
 * longs are safe, 30 % are unsafe and 40 % are bankrupt. The bids can take all of them, but the insurance fund covers
 * only about half of the deficit, so the rest is deleveraged. Each participant uses its id for its session too.
 */
final class CascadeMarket {
    static final int OPERATOR = 1;
    static final int BROKER = 2;
    static final int FEED = 3;
    static final int BYSTANDER = 4;
    static final List<Integer> SESSIONS = List.of(OPERATOR, BROKER, FEED, BYSTANDER);
    static final int PERPETUAL = 1;
    static final int SPOT = 2;
    static final int QUOTE = 1;
    static final int WINDOW = 1_024;
    static final long LOTS = 10;
    static final long PRICE_BEFORE = 100_000;
    static final long PRICE_AFTER = 70_000;

    private static final int BASE = 2;
    private static final int MAKERS = 100;
    private static final int BID_LEVELS = 500;
    private static final int LEVERAGE = 10;
    private static final long AMPLE = 1L << 40;
    private static final long FUND_PER_POSITION = 10_000;

    private final int positions;
    private final SplittableRandom random;
    private long deposited;
    private long lastOrder;

    /** Sends commands that must be accepted, and has them decided in the order of the calls. */
    @FunctionalInterface
    interface Sender {
        void send(int session, Command<?> command);
    }

    /** The ranges of the deposits. A long loses 300,000 in the fall, and then needs 35,000 of maintenance margin. */
    private enum Holder {
        SHORT(110_000, 1_000_000),
        SAFE(350_000, 1_000_000),
        UNSAFE(310_000, 330_000),
        BANKRUPT(110_000, 290_000),
        /** Bankrupt too, because only its initial margin backs the position. */
        ISOLATED(350_000, 1_000_000);

        private static final Holder[] LONGS =
            {BANKRUPT, UNSAFE, SAFE, BANKRUPT, UNSAFE, SAFE, BANKRUPT, UNSAFE, SAFE, ISOLATED};

        private final long least;
        private final long most;

        Holder(final long least, final long most) {
            this.least = least;
            this.most = most;
        }

        static Holder of(final int account) {
            return account % 2 == 0 ? SHORT : LONGS[account / 2 % LONGS.length];
        }
    }

    /** The accounts from 1 to {@code positions}, which is even, hold the positions. */
    CascadeMarket(final int positions, final long seed) {
        this.positions = positions;
        random = new SplittableRandom(seed);
    }

    int positions() {
        return positions;
    }

    /** The makers follow the holders, and the last account is the bystander's. */
    int accounts() {
        return positions + MAKERS + 1;
    }

    long deposited() {
        return deposited;
    }

    boolean mustBeLiquidated(final int account) {
        return account <= positions && Holder.of(account) != Holder.SHORT && Holder.of(account) != Holder.SAFE;
    }

    long lotsToLiquidate() {
        return LOTS * IntStream.rangeClosed(1, positions).filter(this::mustBeLiquidated).count();
    }

    void define(final Sender sender) {
        for (final int id : List.of(BROKER, FEED, BYSTANDER)) {
            sender.send(OPERATOR, new DefineParticipant().participant(id));
            sender.send(OPERATOR, new DefineSession().newSession(id).participant(id).window(WINDOW)
                .trader(id != FEED).prices(id == FEED));
        }
        for (final int instrument : List.of(PERPETUAL, SPOT)) {
            sender.send(OPERATOR,
                new DefineInstrument().instrument(instrument).tickSize(1).lotSize(1).priceRange(1, 1_000_000));
            sender.send(OPERATOR, new ChangeInstrumentRules().instrument(instrument).assets(BASE, QUOTE));
        }
        sender.send(OPERATOR, new SetFees().rates(200, 500));
        sender.send(OPERATOR, PerpetualCommands.definePerpetual(PERPETUAL, PerpetualSettings.builder()
            .tier(0, 50_000, LEVERAGE).maxPosition(100_000_000).markMode(MarkMode.INDEX).build()));
    }

    /** Opens the positions by trades on the book, and places the bids. Prices must be arriving. */
    void populate(final Sender sender) {
        fund(sender);
        for (final int account : shuffledHolders()) {
            final Holder holder = Holder.of(account);
            if (holder == Holder.ISOLATED) {
                sender.send(BROKER, PerpetualCommands.setMarginMode(account, PERPETUAL, MarginMode.ISOLATED));
            }
            sender.send(BROKER, PerpetualCommands.setLeverage(account, PERPETUAL, LEVERAGE));
            sender.send(BROKER, order(account, holder == Holder.SHORT ? Side.SELL : Side.BUY, PRICE_BEFORE, LOTS));
        }
        for (long left = lotsToLiquidate(); left > 0; ) {
            final long lots = random.nextLong(LOTS, 20 * LOTS);
            sender.send(BROKER, order(
                positions + 1 + random.nextInt(MAKERS), Side.BUY, PRICE_AFTER - random.nextInt(BID_LEVELS), lots));
            left -= lots;
        }
    }

    /** Returns a bid of the bystander that no liquidation reaches. */
    NewOrder distantBid(final int instrument) {
        return order(accounts(), Side.BUY, PRICE_AFTER / 2, 1).instrument(instrument);
    }

    /** In the order of their ids, a sweep would read memory sequentially, and large markets would look too fast. */
    private List<Integer> shuffledHolders() {
        final List<Integer> holders = new ArrayList<>(IntStream.rangeClosed(1, positions).boxed().toList());
        Collections.shuffle(holders, new Random(random.nextLong()));
        return holders;
    }

    private void fund(final Sender sender) {
        for (int account = 1; account <= accounts(); account++) {
            final Holder holder = Holder.of(account);
            final long amount = account > positions ? AMPLE : random.nextLong(holder.least, holder.most);
            sender.send(OPERATOR,
                new DefineAccount().account(account).participant(account == accounts() ? BYSTANDER : BROKER));
            sender.send(OPERATOR, new AdjustBalance().account(account).asset(QUOTE).deposit(amount));
            deposited += amount;
        }
        sender.send(OPERATOR, new Transfer().requestId(new UUID(1, 1)).fromAccount(accounts())
            .toAccount(Perpetuals.FUND_ACCOUNT).asset(QUOTE).amount(FUND_PER_POSITION * positions));
    }

    private NewOrder order(final int account, final Side side, final long price, final long lots) {
        return new NewOrder().instrument(PERPETUAL).account(account).clientOrderId(0, ++lastOrder).side(side)
            .limit(price).quantity(lots);
    }
}
