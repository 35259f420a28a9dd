package io.everbook.engine;

import io.everbook.api.BustTrade;
import io.everbook.api.Command;
import io.everbook.api.SetOrderLimits;
import io.everbook.engine.rules.Rule;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.EngineRig.limit;
import static io.everbook.engine.LedgerRig.BASE;
import static io.everbook.engine.LedgerRig.QUOTE;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

/** Fees in the received asset. Makers pay 1.5% and takers 2%. Account 5 sells, and account 6 buys. */
class BaseFeeTest {
    private final LedgerRig spot =
        new LedgerRig(EngineConfig.builder().spotRisk().logicVersion(MatchingEngine.LOGIC_VERSION).conclude())
            .fees(15_000, 20_000).deposit(5, BASE, 1_000).deposit(6, QUOTE, 30_000);

    @Test
    @Rule("FEE-2")
    void shouldLetABuyerSpendAllItsMoneyAndPayOutOfWhatItReceives() {
        assertThat(spot.send(201, limit(1, BUY, 100, 300)).get(0)).endsWith("INSUFFICIENT_BALANCE");
        inReceivedAsset(true);
        spot.send(101, limit(1, SELL, 100, 300));

        assertThat(fees(201, limit(2, BUY, 100, 300))).containsExactly("6 a6 asset 1", "450 a5 asset 2");
        assertThat(funds()).containsExactly("294/0 0/0", "700/0 29550/0", "6/0 450/0");
    }

    @Test
    void shouldKeepTheAssetThatAppliedAtEntryAndRoundOverTheWholeOrder() {
        spot.send(201, limit(1, BUY, 50, 100));
        inReceivedAsset(true);
        spot.send(201, limit(2, BUY, 40, 200));

        assertThat(fees(101, limit(1, SELL, 50, 100))).endsWith("75 a6 asset 2");
        assertThat(fees(101, limit(2, SELL, 40, 100))).endsWith("2 a6 asset 1");
        inReceivedAsset(false);
        spot.copy();
        assertThat(fees(101, limit(3, SELL, 40, 100))).endsWith("1 a6 asset 1");
    }

    @Test
    void shouldKeepTheFeeInACorrectionAndReturnItInABust() {
        final List<String> before = funds();
        inReceivedAsset(true);
        spot.send(101, limit(1, SELL, 100, 300));
        spot.send(201, limit(1, BUY, 100, 300));
        inReceivedAsset(false);

        spot.send(OPERATOR, new BustTrade().instrument(7).correct(1, 50));
        assertThat(funds()).containsExactly("294/0 15000/0", "700/0 14775/0", "6/0 225/0");
        spot.copy();
        spot.send(OPERATOR, new BustTrade().instrument(7).bust(1));
        assertThat(funds()).isEqualTo(before);
    }

    private void inReceivedAsset(final boolean isOn) {
        spot.send(OPERATOR, new SetOrderLimits().instrument(7).feeInReceivedAsset(isOn));
    }

    private List<String> fees(final int session, final Command<?> order) {
        return spot.send(session, order).stream().filter(line -> line.contains("SETTLED"))
            .map(line -> line.replaceFirst(".* fee ", "")).toList();
    }

    /** The base and quote funds of the buyer, the seller and the fee account. */
    private List<String> funds() {
        return Stream.of(6, 5, 0).map(id -> spot.funds(id, BASE) + " " + spot.funds(id, QUOTE)).toList();
    }
}
