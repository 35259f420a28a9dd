package io.everbook.engine.rules;

import io.everbook.api.AmendOrder;
import io.everbook.api.CancelReplace;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.SetClientIdWindow;
import io.everbook.protocol.CancelReplaceMode;
import io.everbook.protocol.InstrumentState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Orders that come again under their client order id, and those that replace another.
 */
class RetryRulesTest extends Venue {
    @BeforeEach
    void keepTwoIds() {
        assertThat(window(2)).isEqualTo("CommandAccepted");
        other("s", ask(100).limit(50));
    }

    private String window(final int orders) {
        return told(ME, new SetClientIdWindow().orders(orders));
    }

    private String buyTen(final String name) {
        return told(ME, new NewOrder().clientOrderId(name).quantity(10).market(), name);
    }

    private String replace(final CancelReplaceMode mode, final NewSpecialOrder order) {
        final CancelReplace command = new CancelReplace().origClientOrderId("old").mode(mode);
        return told(ME, command.with(order.clientOrderId("new")), "new");
    }

    @Test
    @Rule("ID-3")
    void shouldTradeOnceAndTellWhatBecameOfTheFirstWhateverTheState() {
        assertThat(buyTen("a")).isEqualTo("a+s 10@50");
        move(InstrumentState.HALTED);

        assertThat(buyTen("a")).isEqualTo("repeats a of 7, leaves 0, done 10; DUPLICATE_CLIENT_ORDER_ID");
    }

    @Test
    @Rule("ID-3")
    void shouldFollowAnOrderThatWasRenamed() {
        mine("a", bid(110).limit(50));
        assertThat(buyTen("a")).isEqualTo("repeats a of 7, leaves 10, done 100; DUPLICATE_CLIENT_ORDER_ID");
        told(ME, new AmendOrder().clientOrderId("a").newClientOrderId("b").quantity(105));
        assertThat(buyTen("a")).isEqualTo("repeats a of 7, leaves 5, done 100; DUPLICATE_CLIENT_ORDER_ID");
        assertThat(told(ME, new AmendOrder().clientOrderId("b").newClientOrderId("a")))
            .isEqualTo("DUPLICATE_CLIENT_ORDER_ID");
        cancel(ME, "b");

        assertThat(buyTen("a")).isEqualTo("repeats a of 7, leaves 0, done 100, REQUESTED; DUPLICATE_CLIENT_ORDER_ID");
    }

    @Test
    @Rule("ID-3")
    void shouldKeepTheNewestIdsAlone() {
        Stream.of("a", "b", "c").forEach(this::buyTen);
        assertThat(window(16_385)).isEqualTo("INVALID_FIELD");
        assertThat(window(-1)).isEqualTo("INVALID_FIELD");
        assertThat(window(16_384)).isEqualTo("CommandAccepted");

        assertThat(buyTen("a")).isEqualTo("a+s 10@50");
        assertThat(buyTen("b")).isEqualTo("repeats b of 7, leaves 0, done 10; DUPLICATE_CLIENT_ORDER_ID");
        window(1);
        assertThat(buyTen("a")).endsWith("DUPLICATE_CLIENT_ORDER_ID");
        assertThat(buyTen("c")).isEqualTo("c+s 10@50");
        window(0);
        assertThat(buyTen("c")).isEqualTo("c+s 10@50");
    }

    @Test
    @Rule("REP-1")
    void shouldCancelAndEnterOnce() {
        operator(new ChangeInstrumentRules().maxOpenOrders(1));
        mine("old", bid(10).limit(40));

        assertThat(replace(CancelReplaceMode.STOP_ON_FAILURE, bid(5).market())).isEqualTo("old REPLACED; new+s 5@50");
        assertThat(replace(CancelReplaceMode.ALLOW_FAILURE, bid(5).market())).endsWith("DUPLICATE_CLIENT_ORDER_ID");
    }

    @Test
    @Rule("REP-1")
    void shouldStopOrGoOnWhereTheOldOrderHasFilledAsBinancesModesDo() {
        buyTen("old");

        assertThat(replace(CancelReplaceMode.STOP_ON_FAILURE, bid(5).market())).isEqualTo("UNKNOWN_ORDER");
        assertThat(replace(CancelReplaceMode.ALLOW_FAILURE, bid(5).market()))
            .isEqualTo("not cancelled: UNKNOWN_ORDER; new+s 5@50");
    }

    @Test
    @Rule("REP-1")
    void shouldLeaveTheOldOrderWhereTheNewIsRejected() {
        mine("old", bid(10).limit(40));

        assertThat(replace(CancelReplaceMode.ALLOW_FAILURE, bid(5).limit(50).postOnly()))
            .isEqualTo("POST_ONLY_WOULD_TRADE");
        assertThat(replace(CancelReplaceMode.ALLOW_FAILURE, ask(5).limit(60))).isEqualTo("INVALID_COMBINATION");
        assertThat(cancel(ME, "old")).isEqualTo("old REQUESTED");
    }
}
