package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.MILLION;
import static io.everbook.perpetuals.reference.Expect.require;

import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.perpetuals.fixture.EngineFixture;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Moves the true prices, and has sources report them: late, early, wrongly or not at all. */
final class PriceFlow {
    private final Driver driver;
    private final Dice dice;
    private final Map<Market, Long> truth = new HashMap<>();
    private final Map<Market, Long> silentUntilMs = new HashMap<>();
    private final int sources;
    private final int reportsPerJump;

    PriceFlow(final Driver driver) {
        this.driver = driver;
        dice = driver.dice;
        sources = (int) dice.of(3, 4, 5, 8);
        reportsPerJump = (int) dice.of(5, 10, 40);
    }

    void next(final Market market) {
        if (dice.oneIn(150)) {
            silentUntilMs.put(market, driver.exchange.timeMs() + dice.between(1, 2 * market.settings.maxAgeMs()));
        }
        if (dice.oneIn(reportsPerJump)) {
            jump(dice.oneIn(4) ? driver.model.markets : List.of(market), dice.of(70, 85, 93, 107, 115, 140));
        } else {
            move(market, dice.between(98, 102));
            report(dice.below(sources), true);
        }
    }

    /** Changes prices to a percentage of themselves, which all sources report at once. */
    void jump(final List<Market> markets, final long percent) {
        markets.forEach(market -> move(market, percent));
        driver.skipNs(MILLION);
        for (int source = 0; source < sources; source++) {
            report(source, false);
        }
    }

    private void move(final Market market, final long percent) {
        final long price = (price(market) * percent + dice.below(100)) / 100;
        truth.put(market, Math.max(market.contract.firstPrice() / 5, Math.min(price, market.contract.maxPrice())));
    }

    private long price(final Market market) {
        return truth.getOrDefault(market, market.contract.firstPrice());
    }

    private void report(final int source, final boolean mayErr) {
        final List<PriceEntry> entries = new ArrayList<>();
        final List<Market> repriced = new ArrayList<>();
        for (final Market market : driver.model.markets) {
            if (driver.exchange.timeMs() >= silentUntilMs.getOrDefault(market, 0L) && !(mayErr && dice.oneIn(3))) {
                entries.add(observe(market, mayErr && dice.oneIn(30), mayErr && dice.oneIn(20)));
            }
        }
        if (!entries.isEmpty()) {
            driver.send(EngineFixture.FEED, PerpetualCommands.setPrices(source, entries.toArray(PriceEntry[]::new)),
                () -> repriced.addAll(driver.follower.changes.setPrices(source, entries)), source, entries);
        }
        for (final Order order : driver.model.orders.values()) {
            final Market market = order.position.market;
            require(!(order.isDueOnMarkOrIndex() && market.isMatching() && repriced.contains(market)) || order.waits,
                "PRC-5 a stop was not triggered", order);
        }
    }

    private PriceEntry observe(final Market market, final boolean isWild, final boolean isMistimed) {
        final long price = price(market);
        final long maxPrice = market.contract.maxPrice();
        final long maxAgeMs = market.settings.maxAgeMs();
        final long index = isWild ? dice.of(10 * price, price / 10, 0, 1, maxPrice, maxPrice + 1, Long.MIN_VALUE)
            : price - dice.between(0, price / 500);
        final long offsetMs = isMistimed ? dice.of(-maxAgeMs - 1, -maxAgeMs, -500, 1_000, 1_001) : 0;
        return new PriceEntry(market.id, index, dice.oneIn(3) ? 0 : price + dice.between(-price / 80 - 1, price / 80),
            (driver.exchange.timeMs() + offsetMs) * MILLION + dice.below(1_000_000));
    }
}
