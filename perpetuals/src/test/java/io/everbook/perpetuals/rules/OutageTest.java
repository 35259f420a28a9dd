package io.everbook.perpetuals.rules;

import io.everbook.api.DefineChannel;
import io.everbook.api.DefineSession;
import io.everbook.api.Deposit;
import io.everbook.api.Reopen;
import io.everbook.api.ResumeChannel;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualEvent.LiquidationStarted;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.InstrumentState;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OutageTest extends Venue {
    private static final int WALLET = 9;

    /** The promotion has lost a deposit of Alice's, and the price has fallen meanwhile. */
    OutageTest() {
        exchange.session(WALLET, EngineFixture.CUSTOMER, new DefineSession().trader(false).custody(true));
        operator(new DefineChannel().channel(1).custodySession(WALLET));
        exchange.accept(WALLET, new ResumeChannel().channel(1));
        open(ALICE, 1_000, 10);
        report(1, BTC, 1_000, 0);
        exchange.promote(1);
        assertThat(market().priced()).isFalse();
        mark(850);
        state(InstrumentState.OPENING_AUCTION);
        state(InstrumentState.CONTINUOUS);
    }

    @Test
    @Rule({"PAU-1", "ADL-5"})
    void shouldNotLiquidateForADepositThatAPromotionLost() {
        exchange.advanceMs(600_000);
        assertThat(market().negativeEquity()).isEqualTo(500);

        exchange.accept(WALLET, new Deposit().channel(1).entry(1).account(ALICE).asset(USD).amount(2_000));
        exchange.advanceMs(1_000);
        assertThat(market().withdrawalsSuspended()).isTrue();
        exchange.accept(WALLET, new ResumeChannel().channel(1).generation(1).lastEntry(1));
        exchange.advanceMs(1_000);

        assertThat(market().paused()).isFalse();
        assertThat(market().withdrawalsSuspended()).isFalse();
        assertThat(position(ALICE).size()).isEqualTo(10);
    }

    @Test
    @Rule({"PAU-1", "PAU-2"})
    void shouldLiquidateAtTheNewPriceWhenTheGraceEnds() {
        exchange.accept(WALLET, new ResumeChannel().channel(1).generation(1));

        assertThat(exchange.advanceMs(59_999)).isEmpty();

        assertThat(all(LiquidationStarted.class, exchange.advanceMs(1)))
            .containsExactly(new LiquidationStarted(ALICE, BTC, -500, 425, 850));
    }

    @Test
    @Rule("PAU-1")
    void shouldLetAnOperatorEndThePause() {
        operator(PerpetualCommands.endPause(BTC));
        exchange.advanceMs(0);

        assertThat(position(ALICE).size()).isZero();
    }

    @Test
    @Rule("PAU-1")
    void shouldHoldAReopeningUntilThereIsAPrice() {
        exchange.promote(2);
        operator(new Reopen().instruments(BTC, BTC)
            .step(InstrumentState.OPENING_AUCTION, 1_000_000_000).step(InstrumentState.CONTINUOUS, 0));
        assertThat(all(Event.StateChanged.class, exchange.advanceMs(5_000)))
            .noneMatch(event -> event.state() == InstrumentState.CONTINUOUS);

        mark(850);
        exchange.advanceMs(5_000);

        assertThat(market().active()).isTrue();
    }
}
