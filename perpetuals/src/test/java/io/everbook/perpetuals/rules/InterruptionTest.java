package io.everbook.perpetuals.rules;

import io.everbook.api.BustTrade;
import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangePolicy;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.perpetuals.PerpetualEvent.LiquidationTraded;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.InstrumentState;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Promotions, faults and operators' commands that meet a liquidation. */
class InterruptionTest extends Venue {
    private final FailingPerpetuals extension = (FailingPerpetuals) factory;

    InterruptionTest() {
        super(new FailingPerpetuals());
        open(ALICE, 1_000, 10);
        rest(MAKER, 10, 940);
        report(0, BTC, 940, 0);
    }

    @Test
    @Rule("PAU-1")
    void shouldNotLiquidateInTheRecordOfAPromotion() {
        assertThat(all(LiquidationTraded.class, exchange.promote(1))).isEmpty();
        exchange.advanceMs(0);
        assertThat(position(ALICE).size()).isEqualTo(10);
    }

    @Test
    @Rule("PAU-1")
    void shouldPauseAfterAPromotionThatKeepsTrading() {
        exchange.promote(1, false);

        assertThat(all(LiquidationTraded.class, mark(940))).isEmpty();
        assertThat(market().active()).isTrue();
        assertThat(all(LiquidationTraded.class, exchange.advanceMs(60_000))).hasSize(1);
    }

    @Test
    @Rule("PAU-1")
    void shouldNotResumeALiquidationOrderAfterAPromotion() {
        mark(1_000);
        open(BOB, 100_000, 1_000);
        for (int i = 0; i < 1_000; i++) {
            rest(MAKER, 1, 905);
        }
        report(0, BTC, 905, 0);
        assertThat(all(Event.Frozen.class, report(0, BTC, 905, 0))).isNotEmpty();
        final long left = position(BOB).size();
        exchange.skipNs(2_000_000_000);

        exchange.promote(1);
        exchange.advanceMs(0);

        assertThat(position(BOB).size()).isPositive().isEqualTo(left);
    }

    @Test
    @Rule("PAU-1")
    void shouldPauseAfterAFaultBecauseItMayHaveHiddenAnOutage() {
        failNextTimer();
        exchange.promote(1);
        exchange.restart();
        operator(new ChangePolicy().extension(Perpetuals.NAME));
        state(InstrumentState.OPENING_AUCTION);
        state(InstrumentState.CONTINUOUS);

        assertThat(all(LiquidationTraded.class, exchange.advanceMs(59_999))).isEmpty();
        assertThat(all(LiquidationTraded.class, exchange.advanceMs(1))).hasSize(1);
    }

    @Test
    @Rule("FND-1")
    void shouldNotAccrueFundingDuringAFault() {
        open(BOB, 1_000_000, 1_000);
        change(settings().interest(8_000).damper(8_000).cap(8_000));
        failNextTimer();
        exchange.advanceMs(HOUR_MS);
        operator(new ChangePolicy().extension(Perpetuals.NAME));
        exchange.advanceMs(0);

        assertThat(balance(BOB)).isEqualTo(1_000_000);
    }

    @Test
    void shouldNotPauseForAnActivationWithoutAFault() {
        operator(new ChangePolicy().extension(Perpetuals.NAME));
        assertThat(market().paused()).isFalse();
    }

    @Test
    @Rule("LIQ-3")
    void shouldLiquidateAnAccountWhoseKillSwitchIsOn() {
        open(BOB, 2_000, 10);
        operator(new ChangeAccount().account(BOB).enabled(false));
        rest(MAKER, 4, 790);
        exchange.fund(1_000);

        assertThat(all(LiquidationTraded.class, mark(790))).map(LiquidationTraded::quantity).containsExactly(-4L, -6L);
    }

    @Test
    @Rule("POS-4")
    void shouldRestoreThePositionButNotThePenaltyWhenALiquidationIsBusted() {
        mark(1_000);
        operator(new BustTrade().instrument(BTC).bust(2));
        exchange.advanceMs(0);

        assertThat(position(ALICE).size()).isEqualTo(10);
        assertThat(balance(EngineFixture.FUND)).isEqualTo(141);
    }

    /** The fixture reports the fault as an error, after the record is complete. */
    private void failNextTimer() {
        extension.fails = true;
        assertThatThrownBy(exchange::tick).hasRootCauseMessage("scripted fault");
        extension.fails = false;
    }

    private static final class FailingPerpetuals implements ExtensionFactory {
        private boolean fails;

        @Override
        public int id() {
            return Perpetuals.ID;
        }

        @Override
        public Extension create(final ExtensionHost host) {
            return new Perpetuals().create((ExtensionHost) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ExtensionHost.class}, (proxy, method, arguments) -> {
                    if (fails) {
                        throw new IllegalStateException("scripted fault");
                    }
                    return method.invoke(host, arguments);
                }));
        }
    }
}
