package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.MILLION;

import io.everbook.engine.MatchingEngine;
import io.everbook.perpetuals.MarginMode;
import io.everbook.protocol.InstrumentState;
import java.util.List;

/**
 * The life of one exchange, from listing to final settlement. Each step has its own seed, so any selection of the steps
 * can be played.
 */
final class Episode {
    /** Amounts at which roundings and ties decide, ordinary ones, and ones near the limit of NUM-4. */
    private static final long[] SCALES = {600, 1_000_000_000, 1L << 47};

    private final Driver driver;
    private final Model model;
    private final Dice dice;
    private final AccountFlow accounts;
    private final OrderFlow orders;
    private final PriceFlow prices;
    private final OperatorFlow operator;
    private final boolean isRaised;
    private final int newest;
    private int played;

    /** The trace may be null. */
    Episode(final long seed, final int accountCount, final int newest, final Tally tally, final List<String> trace) {
        this.newest = newest;
        dice = new Dice(~seed);
        model = new Model(accountCount, tally);
        // One episode in eight stays at logic version 7, and one in four is raised from it.
        isRaised = Math.floorMod(seed, 4) == 1;
        final int version = isRaised || Math.floorMod(seed, 8) == 4 ? 7 : newest;
        driver = new Driver(model, dice, SCALES[Math.floorMod(seed, SCALES.length)], version, trace);
        accounts = new AccountFlow(driver);
        orders = new OrderFlow(driver);
        prices = new PriceFlow(driver);
        operator = new OperatorFlow(driver);
    }

    /** Returns the number of commands that were compared. */
    long play(final List<Long> steps) {
        open();
        for (final long seed : steps) {
            played++;
            dice.reseed(seed);
            step(dice.of(model.markets));
        }
        for (final Market market : model.markets) {
            driver.finishDueWork();
            operator.settleFinally(market, orders.price(market, 1));
            driver.finishDueWork();
            operator.remove(market);
        }
        driver.exchange.dropOriginal();
        return driver.commands;
    }

    /** The number of steps that have begun. */
    int played() {
        return played;
    }

    private void open() {
        for (int account = 1; account <= model.accounts; account++) {
            driver.exchange.account(account, 0);
        }
        for (int id = 1; id <= 4; id++) {
            operator.list(id, model.assets.get(id / 4));
        }
        prices.jump(model.markets, 100);
        for (final Asset asset : model.assets) {
            asset.crossUnits.values().forEach(unit -> accounts.deposit(unit, driver.scale * dice.of(1, 1, 2, 20) / 4));
        }
        for (final Market market : model.markets) {
            for (final Position position : market.positions.values()) {
                accounts.setLeverage(position, (int) dice.of(10, 20, 20));
                if (dice.below(3) < (model.isCrowded() ? 2 : 1)) {
                    accounts.setMode(position, MarginMode.ISOLATED);
                }
            }
        }
        if (model.isCrowded()) {
            model.markets.forEach(this::runLong);
            crash(dice.of(70, 90), dice.of(1, 30, 30));
        }
    }

    /** Enters an order with more fills than a record can hold, if the accounts can afford it. */
    private void runLong(final Market market) {
        for (int account = 1; account <= 3; account++) {
            final Order offer = new Order(market.positions.get(account), -1, market.contract.firstPrice(), 1_000);
            offer.peak = 1;
            orders.enter(offer);
        }
        orders.enter(new Order(market.positions.get(4), 1, 0, 3_000));
        for (final Order left : List.copyOf(market.book(-1))) {
            orders.cancel(left);
        }
    }

    /** Makes more units unsafe than a record can visit. The shorts bid in small peaks, which cause many fills. */
    private void crash(final long percent, final long peaks) {
        model.assets.forEach(asset -> accounts.changeFund(asset, driver.scale * dice.of(1, 20, 100)));
        for (final Market market : model.markets) {
            final long price = market.contract.firstPrice();
            for (final Position position : market.positions.values()) {
                final long lots = dice.between(driver.scale / 2, driver.scale) / market.value(price, 1);
                final Order order = new Order(position, position.unit.account % 2 * 2 - 1, price, lots);
                orders.enter(order);
                if (order.sign < 0 && dice.oneIn(2)) {
                    final long tick = market.contract.tick();
                    final Order bid = new Order(position, 1, price * percent / 100 / tick * tick, lots);
                    bid.peak = 1 + lots / peaks;
                    orders.enter(bid);
                }
            }
        }
        prices.jump(model.markets, percent);
    }

    private void step(final Market market) {
        final int kind = dice.below(1_000);
        passTime();
        if (kind < 110) {
            prices.next(market);
        } else if (kind < 250) {
            accounts.next(market);
        } else if (kind < 260) {
            driver.tick();
        } else if (kind == 260 && dice.oneIn(2)) {
            driver.restart("at random");
        } else if (kind == 262 && isRaised && driver.exchange.engine().logicVersion() < newest && dice.oneIn(2)) {
            operator.raiseVersion();
        } else if (market.isSettling) {
            return;
        } else if (kind == 261 && dice.oneIn(10)) {
            operator.settleFinally(market, orders.price(market, 1));
        } else if (kind < 285) {
            operator.next(market, orders.price(market, 1));
        } else if (kind < 350 && market.state != InstrumentState.CONTINUOUS) {
            operator.reopen(market);
        } else {
            orders.next(market);
        }
        if (dice.oneIn(8)) {
            driver.invariants.checkView(driver.anyPosition(market));
        }
    }

    /** Sometimes stops exactly at the next due time or just before it. */
    private void passTime() {
        final MatchingEngine engine = driver.exchange.engine();
        if (dice.oneIn(1_000)) {
            driver.skipNs(dice.of(5_000, 20_000, 75_000, 75_000, 1_900_000) * MILLION);
        } else if (dice.oneIn(100)) {
            final long dueNs = Math.min(engine.nextDueNs() - engine.timeNs(), 3_000 * MILLION);
            driver.skipNs(Math.max(0, dueNs - dice.below(2)));
        } else {
            driver.skipNs(dice.oneIn(3) ? 0 : dice.between(0, 60 * MILLION));
        }
    }
}
