package io.everbook.perpetuals;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.extension.Role;
import io.everbook.engine.EngineConfig;
import io.everbook.testing.Suite;
import io.everbook.testkit.ExtensionCheck;
import io.everbook.testkit.TestMarket;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the test kit's check with thin margins and a moving index, so that accounts pay funding and are liquidated. */
class PerpetualsDeterminismTest {
    private static final TestMarket MARKET = new TestMarket(1, 2, 1, 1_000, 100, 20_000);

    @Test
    void shouldBeDeterministicAndSurviveSnapshots() {
        final EngineConfig config =
            EngineConfig.builder().spotRisk().extension(Perpetuals.NAME, new Perpetuals()).conclude();
        final PerpetualSettings settings = PerpetualSettings.builder().tier(0, 30_000, 25).maxPosition(10_000).quorum(2)
            .intervalMs(10_000).ratePeriodMs(10_000).graceMs(100).build();

        final long executions = new ExtensionCheck(config, Perpetuals.NAME).market(MARKET)
            .setup(new ChangeInstrument().instrument(1).tickSize(1).lotSize(1).priceRange(1, 10_000))
            .setup(PerpetualCommands.definePerpetual(1, settings))
            .generate(Role.PRICES, (random, account, timeNs, sequence) -> PerpetualCommands.setPrices(
                random.nextInt(3), new PriceEntry(1, random.nextInt(920, 1_080), 0, timeNs)))
            .generate(Role.TRADER, (random, account, timeNs, sequence) -> switch (random.nextInt(3)) {
                case 0 -> PerpetualCommands.setLeverage(account, 1, random.nextInt(15, 28));
                case 1 -> PerpetualCommands.setMarginMode(account, 1, MarginMode.values()[account % 2]);
                default -> PerpetualCommands.moveMargin(account, 1, random.nextInt(-500, 500));
            })
            .generate(Role.SYSTEM, (random, account, timeNs, sequence) ->
                new AdjustBalance().account(account).asset(MARKET.quoteAsset()).deposit(100))
            .seed(Suite.seed()).commands(Suite.size(2_000, 50_000)).run();

        assertThat(executions).isGreaterThan(100);
    }
}
