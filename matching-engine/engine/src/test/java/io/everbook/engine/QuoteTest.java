package io.everbook.engine;

import io.everbook.api.AmendOrder;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.MassQuote;
import io.everbook.api.SetMarketMakerProtection;
import io.everbook.protocol.InstrumentState;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.EngineRig.amend;
import static io.everbook.engine.EngineRig.limit;
import static io.everbook.engine.EngineRig.massCancel;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Mass quotes and market-maker protection (MMP-1).
 */
class QuoteTest {
    private final EngineRig rig = EngineRig.trading();

    QuoteTest() {
        rig.instrument(8);
    }

    private void copy() {
        rig.engine(SnapshotCopy.of(rig.engine(), EngineConfig.defaults().beginningWith(1)));
    }

    private static MassQuote quotes(final long quoteId) {
        return new MassQuote().quoteId(quoteId);
    }

    private static SetMarketMakerProtection protection(final long quantity, final long windowNs) {
        return new SetMarketMakerProtection().instrument(7).limit(quantity, windowNs);
    }

    @Test
    void shouldReplaceTheQuotesOfEachInstrumentItNames() {
        assertThat(rig.send(101, quotes(5).quote(7, 95, 10, 105, 20).quote(8, 100, 10, 0, 0))).containsExactly(
            "101 ACCEPTED #1 o0.1 c5:14 i7 BUY 95 x 10 LIMIT GTC",
            "101 ACCEPTED #1 o1.1 c5:15 i7 SELL 105 x 20 LIMIT GTC",
            "101 ACCEPTED #1 o2.1 c5:16 i8 BUY 100 x 10 LIMIT GTC",
            "101 QUOTES #1 q5 entered 2 unprocessed 0");
        assertThat(rig.headers()).containsExactly(
            "101 e1 x9 after 0", "101 e2 x10 after 19", "101 e3 x11 after 19", "101 e4 x12 after 19 T L");
        copy();
        assertThat(rig.send(101, quotes(5).quote(7, 100, 10, 110, 10))).containsExactly(
            "101 CANCELLED #2 o0.1 c5:14 i7 BUY 95 x 10 executed 0 REPLACED",
            "101 CANCELLED #2 o1.1 c5:15 i7 SELL 105 x 20 executed 0 REPLACED",
            "101 ACCEPTED #2 o1.2 c5:14 i7 BUY 100 x 10 LIMIT GTC",
            "101 ACCEPTED #2 o0.2 c5:15 i7 SELL 110 x 10 LIMIT GTC",
            "101 QUOTES #2 q5 entered 1 unprocessed 0");
        assertThat(rig.send(101, quotes(6).quote(8, 0, 0, 0, 0))).containsExactly(
            "101 CANCELLED #3 o2.1 c5:16 i8 BUY 100 x 10 executed 0 REPLACED",
            "101 QUOTES #3 q6 entered 1 unprocessed 0");
    }

    @Test
    void shouldTradeWhereAQuoteCrossesAndRunTheBidBeforeTheOffer() {
        rig.send(201, limit(1, SELL, 100, 30));
        assertThat(rig.send(101, quotes(5).quote(7, 100, 20, 110, 10))).containsExactly(
            "101 ACCEPTED #1 o1.1 c5:14 i7 BUY 100 x 20 LIMIT GTC",
            "101 EXECUTED t1 o1.1 c5:14 i7 BUY TAKER 100 x 20 leaves 0 executed 20",
            "201 EXECUTED t1 o0.1 c1 i7 SELL MAKER 100 x 20 leaves 10 executed 20",
            "101 ACCEPTED #1 o1.2 c5:15 i7 SELL 110 x 10 LIMIT GTC",
            "101 QUOTES #1 q5 entered 1 unprocessed 0");
    }

    @Test
    void shouldRejectAllIfOneOfThemIsWrong() {
        assertThat(reject(quotes(5))).isEqualTo("INVALID_FIELD");
        assertThat(reject(quotes(0).quote(7, 95, 10, 105, 10))).isEqualTo("MISSING_CLIENT_ORDER_ID");
        assertThat(reject(quotes(5).quote(7, 95, 10, 105, 10).quote(9, 95, 10, 105, 10)))
            .isEqualTo("UNKNOWN_INSTRUMENT");
        assertThat(reject(quotes(5).quote(7, 95, 10, 105, 10).quote(8, 105, 10, 105, 10)))
            .isEqualTo("INVALID_COMBINATION");
        assertThat(reject(quotes(5).quote(7, 95, 10, 105, 10).quote(7, 95, 10, 105, 10)))
            .isEqualTo("INVALID_COMBINATION");
        assertThat(reject(quotes(5).quote(7, 95, 0, 105, 10))).isEqualTo("INVALID_COMBINATION");
        assertThat(reject(quotes(5).quote(7, 95, 10, 105, 10).quote(8, 95, 10, 106, 10))).isEqualTo("PRICE_OFF_TICK");
        assertThat(reject(quotes(5).quote(7, 95, -10, 105, 10))).isEqualTo("INVALID_FIELD");
        assertThat(reject(quotes(5).account(3).quote(7, 95, 10, 105, 10))).isEqualTo("UNKNOWN_ACCOUNT");
        rig.send(101, limit(15, BUY, 95, 10).clientOrderId(5, 15));
        assertThat(reject(quotes(5).quote(7, 95, 10, 105, 10))).isEqualTo("DUPLICATE_CLIENT_ORDER_ID");
        rig.state(InstrumentState.CANCEL_ONLY);
        assertThat(reject(quotes(6).quote(7, 95, 10, 105, 10))).isEqualTo("WRONG_STATE");
    }

    private String reject(final MassQuote quotes) {
        final long before = rig.engine().businessHash();
        final List<String> events = rig.send(101, quotes);
        assertThat(events).hasSize(1);
        assertThat(rig.engine().businessHash()).isEqualTo(before);
        assertThat(events.get(0)).contains(" REJECTED ");
        return events.get(0).substring(events.get(0).lastIndexOf(' ') + 1);
    }

    @Test
    void shouldTakeQuotesAwayInAnyState() {
        rig.send(101, quotes(5).quote(7, 95, 10, 105, 20));
        rig.state(InstrumentState.HALTED);
        assertThat(rig.send(101, quotes(6).quote(7, 0, 0, 0, 0))).hasSize(3);
    }

    /** INS-1 */
    @Test
    void shouldCountTheNewQuoteAndNotTheOldOneAgainstOpenOrders() {
        rig.send(OPERATOR, new ChangeInstrumentRules().instrument(7).maxOpenOrders(2));
        rig.send(101, quotes(5).quote(7, 95, 10, 105, 10));
        assertThat(rig.send(101, quotes(6).quote(7, 95, 10, 105, 10))).hasSize(5);
        rig.send(101, quotes(7).quote(7, 95, 10, 0, 0));
        rig.send(101, limit(1, BUY, 90, 10));
        assertThat(reject(quotes(8).quote(7, 95, 10, 105, 10))).isEqualTo("TOO_MANY_OPEN_ORDERS");
    }

    @Test
    void shouldLetQuotesBeAmendedAndCancelledAsAnyOrder() {
        rig.send(101, quotes(5).quote(7, 95, 10, 105, 20));
        assertThat(rig.send(101, new AmendOrder().instrument(7).clientOrderId(5, 14).price(100)).get(0))
            .isEqualTo("101 AMENDED #2 o0.1 c5:14 i7 BUY 100 x 10 leaves 10 LOST");
        assertThat(rig.send(101, quotes(5).quote(7, 95, 10, 0, 0)).get(0))
            .contains("BUY 100 x 10").endsWith("REPLACED");
        assertThat(rig.send(101, massCancel())).hasSize(2);
    }

    @Test
    void shouldCancelQuotesThatTradeTooMuchAndRefuseMoreUntilSetAnew() {
        assertThat(rig.send(101, protection(30, 160))).containsExactly("101 PROTECTION #1 i7 30 in 160");
        rig.send(101, quotes(5).quote(7, 95, 40, 105, 40).quote(8, 95, 10, 0, 0));
        rig.send(101, limit(1, SELL, 110, 10));
        rig.send(201, limit(1, BUY, 105, 10));
        copy();
        rig.time(1_020).send(201, limit(2, SELL, 95, 10));
        assertThat(rig.send(201, limit(3, BUY, 105, 20))).containsExactly(
            "201 ACCEPTED #3 o4.3 c3 i7 BUY 105 x 20 LIMIT GTC",
            "201 EXECUTED t3 o4.3 c3 i7 BUY TAKER 105 x 20 leaves 0 executed 20",
            "101 EXECUTED t3 o1.1 c5:15 i7 SELL MAKER 105 x 20 leaves 10 executed 30",
            "101 PROTECTION TRIGGERED i7 by 40",
            "101 CANCELLED #0 o0.1 c5:14 i7 BUY 95 x 30 executed 10 MARKET_MAKER_PROTECTION",
            "101 CANCELLED #0 o1.1 c5:15 i7 SELL 105 x 10 executed 30 MARKET_MAKER_PROTECTION");
        copy();
        assertThat(reject(quotes(6).quote(7, 95, 10, 105, 10))).isEqualTo("MARKET_MAKER_PROTECTION");
        assertThat(rig.levels(SELL)).containsExactly("110 x 10 in 1");
        rig.send(101, protection(30, 160));
        assertThat(rig.send(101, quotes(6).quote(7, 95, 10, 105, 10))).hasSize(3);
    }

    /** The window has 16 buckets of ceil(161 / 16) = 11 ns: at 1,170, in bucket 106, it reaches back to bucket 91. */
    @Test
    void shouldForgetWhatHasLeftTheWindow() {
        rig.send(101, protection(20, 161));
        rig.send(101, quotes(5).quote(7, 95, 40, 105, 40));
        rig.time(1_001).send(201, limit(1, BUY, 105, 10));
        assertThat(rig.time(1_170).send(201, limit(2, BUY, 105, 10))).hasSize(6);
        rig.send(101, protection(20, 161));
        rig.send(101, quotes(5).quote(7, 95, 40, 105, 40));
        rig.time(1_177).send(201, limit(1, BUY, 105, 10));
        assertThat(rig.time(1_352).send(201, limit(2, BUY, 105, 10))).hasSize(6);
        rig.send(101, protection(20, 161));
        rig.send(101, quotes(5).quote(7, 95, 40, 105, 40));
        rig.time(1_352).send(201, limit(1, BUY, 105, 10));
        assertThat(rig.time(1_529).send(201, limit(2, BUY, 105, 10))).hasSize(3);
    }

    @Test
    void shouldEndTheRunOfAQuoteAndLeaveOutTheRestOfTheCommand() {
        rig.send(101, protection(10, 100));
        rig.send(201, limit(1, SELL, 100, 10));
        rig.send(201, limit(2, SELL, 105, 10));
        assertThat(rig.send(101, quotes(5).quote(7, 105, 20, 110, 10).quote(8, 95, 10, 105, 10))).containsExactly(
            "101 ACCEPTED #2 o2.1 c5:14 i7 BUY 105 x 20 LIMIT GTC",
            "101 EXECUTED t1 o2.1 c5:14 i7 BUY TAKER 100 x 10 leaves 10 executed 10",
            "201 EXECUTED t1 o0.1 c1 i7 SELL MAKER 100 x 10 leaves 0 executed 10",
            "101 PROTECTION TRIGGERED i7 by 10",
            "101 CANCELLED #2 o2.1 c5:14 i7 BUY 105 x 10 executed 10 MARKET_MAKER_PROTECTION",
            "101 QUOTES #2 q5 entered 1 unprocessed 1");
        assertThat(rig.levels(SELL)).containsExactly("105 x 10 in 1");
    }

    @Test
    void shouldProtectInAnAuctionToo() {
        rig.send(101, protection(20, 100));
        rig.state(InstrumentState.OPENING_AUCTION);
        rig.send(101, quotes(5).quote(7, 100, 50, 110, 10));
        rig.send(201, limit(1, SELL, 100, 20));
        rig.send(201, limit(2, SELL, 100, 20));
        assertThat(rig.state(InstrumentState.CONTINUOUS)).containsSubsequence(
            "101 PROTECTION TRIGGERED i7 by 20",
            "201 EXECUTED t2 o3.1 c2 i7 SELL AUCTION 100 x 20 leaves 0 executed 20",
            "101 CANCELLED #0 o0.1 c5:14 i7 BUY 100 x 10 executed 40 MARKET_MAKER_PROTECTION",
            "101 CANCELLED #0 o1.1 c5:15 i7 SELL 110 x 10 executed 0 MARKET_MAKER_PROTECTION");
        assertThat(rig.levels(BUY)).isEmpty();
        assertThat(rig.levels(SELL)).isEmpty();
    }

    @Test
    void shouldEnterTheOthersWhereATriggeredOnesQuotesAreTakenAway() {
        rig.send(101, protection(20, 100));
        rig.send(201, limit(1, SELL, 100, 20));
        rig.send(101, quotes(5).quote(7, 100, 20, 0, 0));
        assertThat(rig.send(101, quotes(6).quote(7, 0, 0, 0, 0).quote(8, 100, 10, 0, 0)))
            .contains("101 QUOTES #3 q6 entered 2 unprocessed 0");
    }

    @Test
    void shouldHoldProtectionAgainstItsRanges() {
        assertThat(rig.send(101, protection(1, 0)).get(0)).endsWith("INVALID_FIELD");
        assertThat(rig.send(101, protection(-1, 1)).get(0)).endsWith("INVALID_FIELD");
        assertThat(rig.send(101, protection(1, 1).instrument(9)).get(0)).endsWith("UNKNOWN_INSTRUMENT");
        assertThat(rig.send(101, protection(0, 0)).get(0)).endsWith("i7 0 in 0");
        assertThat(rig.send(101, amend(1).quantity(5)).get(0)).endsWith("UNKNOWN_ORDER");
    }
}
