package io.everbook.engine.rules;

import static io.everbook.protocol.SettingKey.CLOSING_ONLY;
import static io.everbook.protocol.SettingKey.MAX_ICEBERG_ORDERS;
import static io.everbook.protocol.SettingKey.MAX_LIVE_ORDERS;
import static io.everbook.protocol.SettingKey.MAX_PARKED_ORDERS;
import static io.everbook.protocol.SettingKey.MAX_PEGGED_ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.everbook.api.CancelReplace;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSetting;
import io.everbook.api.NewSpecialOrder;
import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.SettingKey;
import io.everbook.protocol.TimeInForce;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Keyed settings, the shares of an account, and the closing-only state. */
class ShareRulesTest extends Venue {
    private static final String SHARE = "TOO_MANY_OPEN_ORDERS";
    private static final int INSTRUMENT = Exchange.INSTRUMENT;
    private static final int VERSION = 9;

    private int ids;

    private static NewSpecialOrder peg() {
        return bid(1).pegged(PegPrice.PRIMARY, -1).following();
    }

    /** Returns the reason of a rejection, or the events that follow the response. */
    private String set(final SettingKey key, final int instrument, final int account, final long value) {
        return shortly(send(Exchange.OPERATOR, new ChangeSetting().key(key).value(value).account(account)
            .instrument(instrument))).replaceFirst(AmountVenue.DONE + "(; )?", "");
    }

    /** Enters orders until one is rejected, and returns their number and the reason. */
    private String fill(final int session, final Supplier<NewSpecialOrder> order) {
        for (int count = 0; count < 300; count++) {
            final String result = told(session, order.get().clientOrderId("o" + ++ids), "o" + ids);
            if (!result.isEmpty()) {
                return count + " " + result;
            }
        }
        return "no limit";
    }

    private void openWithPositions(final int maxOrders) {
        openVenue(Limits.ORDINARY.withOrders(maxOrders).withPositions());
        exchange.upgradeTo(VERSION);
        operator(new ChangeInstrumentRules().assets(0, 2));
        other("s", ask(5).limit(100));
        mine("b", bid(5).limit(100));
    }

    @Test
    @Rule({"SET-1", "SHR-1"})
    void shouldPreferTheValueOfAnAccountUntilItIsCleared() {
        exchange.upgradeTo(VERSION);
        other("best", bid(1).limit(100));

        assertThat(fill(ME, ShareRulesTest::peg)).isEqualTo("20 " + SHARE);
        set(MAX_PEGGED_ORDERS, INSTRUMENT, 0, 22);
        assertThat(fill(ME, ShareRulesTest::peg)).isEqualTo("2 " + SHARE);
        set(MAX_PEGGED_ORDERS, 0, ME, 25);
        assertThat(fill(ME, ShareRulesTest::peg)).isEqualTo("3 " + SHARE);
        assertThat(fill(OTHER, ShareRulesTest::peg)).isEqualTo("22 " + SHARE);
        set(MAX_PEGGED_ORDERS, 0, ME, 0);
        cancel(ME, "o1");
        assertThat(fill(ME, ShareRulesTest::peg)).isEqualTo("0 " + SHARE);
    }

    @Test
    @Rule("SET-1")
    void shouldRejectASettingThatDoesNotFitItsSubject() {
        exchange.upgradeTo(VERSION - 1);
        assertThat(set(MAX_LIVE_ORDERS, 0, 0, 1)).isEqualTo("UNKNOWN_TEMPLATE");
        exchange.upgradeTo(VERSION);

        assertThat(set(MAX_PEGGED_ORDERS, 99, 0, 1)).isEqualTo("UNKNOWN_INSTRUMENT");
        assertThat(set(MAX_PEGGED_ORDERS, 0, 99, 1)).isEqualTo("UNKNOWN_ACCOUNT");
        assertThat(set(MAX_PEGGED_ORDERS, INSTRUMENT, 0, 1_001)).isEqualTo("INVALID_FIELD");
        assertThat(set(MAX_PEGGED_ORDERS, 0, 0, 1)).isEqualTo("INVALID_COMBINATION");
        assertThat(set(MAX_PEGGED_ORDERS, INSTRUMENT, ME, 1)).isEqualTo("INVALID_COMBINATION");
        assertThat(set(MAX_LIVE_ORDERS, INSTRUMENT, 0, 1)).isEqualTo("INVALID_COMBINATION");
        assertThat(set(CLOSING_ONLY, INSTRUMENT, 0, 2)).isEqualTo("INVALID_COMBINATION");
    }

    @Test
    @Rule("SHR-1")
    void shouldProtectAnUpgradedExchangeWithoutCancellingAnOrder() {
        openVenue(Limits.ORDINARY.withOrders(1_024));
        exchange.upgradeTo(VERSION - 1);
        assertThat(fill(ME, () -> ask(1).stop(50)) + fill(ME, () -> bid(1).limit(1))).isEqualTo("no limit".repeat(2));

        assertThat(exchange.upgradeTo(VERSION)).hasSize(1);

        assertThat(mine("x", bid(1).limit(1))).isEqualTo(SHARE);
        assertThat(fill(OTHER, () -> ask(1).stop(50))).isEqualTo("200 TOO_MANY_PARKED_ORDERS");
        set(MAX_PARKED_ORDERS, 0, OTHER, 201);
        assertThat(fill(OTHER, () -> ask(1).stop(50))).isEqualTo("1 TOO_MANY_PARKED_ORDERS");
    }

    @Test
    @Rule("SHR-1")
    void shouldCountNeitherAReplacementNorAnOrderThatEndsAtOnce() {
        exchange.upgradeTo(VERSION);
        set(MAX_LIVE_ORDERS, 0, 0, 3);
        set(MAX_ICEBERG_ORDERS, 0, 0, 1);

        assertThat(fill(ME, () -> bid(2).limit(1).iceberg(1))).isEqualTo("1 " + SHARE);
        assertThat(fill(ME, () -> bid(2).limit(1))).isEqualTo("2 " + SHARE);
        assertThat(told(ME, new CancelReplace().origClientOrderId("o1")
            .with(bid(4).limit(2).iceberg(1).clientOrderId("new")), "new")).isEqualTo("o1 REPLACED");
        other("s", ask(1).limit(5));
        assertThat(mine("ioc", bid(1).limit(5).timeInForce(TimeInForce.IOC))).isEqualTo("ioc+s 1@5");
    }

    @Test
    @Rule("SHR-2")
    void shouldKeepTheEndOfTheTableForClosingOrdersAndSmallAccounts() {
        openWithPositions(256);
        set(MAX_LIVE_ORDERS, 0, OTHER, 1_000);
        assertThat(fill(OTHER, () -> bid(1).limit(1))).isEqualTo("248 TOO_MANY");

        assertThat(fill(ME, () -> bid(1).limit(1))).startsWith("8 TOO_MANY");
        cancel(ME, "o250");
        assertThat(other("open", ask(1).limit(200))).isEqualTo("TOO_MANY");
        assertThat(other("close", bid(5).limit(2).reduceOnly())).isEmpty();
    }

    @Test
    @Rule("SHR-2")
    void shouldLetAnAccountBeyondItsShareProtectItsPosition() {
        openWithPositions(1_024);
        set(MAX_LIVE_ORDERS, 0, ME, 1);
        mine("first", bid(1).limit(1));

        assertThat(mine("loss", ask(5).stop(90).reduceOnly())).isEmpty();
        assertThat(mine("open", ask(5).stop(90))).isEqualTo(SHARE);
    }

    @Test
    @Rule("CLO-1")
    void shouldAdmitOnlyClosingOrdersAndThoseOfAnExemptAccount() {
        openWithPositions(1_024);
        mine("open", bid(1).limit(90));
        mine("close", ask(1).limit(110).reduceOnly());
        mine("parked", bid(1).stop(105));
        other("maker", bid(9).limit(95));
        set(CLOSING_ONLY, 0, OTHER, 2);

        assertThat(set(CLOSING_ONLY, INSTRUMENT, 0, 1)).isEqualTo("open WRONG_STATE");

        assertThat(mine("x", bid(1).limit(90)) + " " + mine("x", ask(6).market())).isEqualTo("WRONG_STATE WRONG_STATE");
        assertThat(mine("sell", ask(2).market())).isEqualTo("sell+maker 2@95");
        assertThat(other("buy", bid(1).limit(110))).endsWith("triggered parked by 110; parked WRONG_STATE");
        set(CLOSING_ONLY, INSTRUMENT, 0, 0);
        assertThat(mine("x", bid(1).limit(90))).isEmpty();
    }

    @Test
    @Rule("CLO-1")
    void shouldLetAnAccountWithoutPositionsOnlySell() {
        exchange.upgradeTo(VERSION);
        mine("bid", bid(1).limit(90));
        mine("ask", ask(1).limit(110));

        assertThat(set(CLOSING_ONLY, 0, ME, 1)).isEqualTo("bid WRONG_STATE");

        assertThat(mine("x", bid(1).limit(90))).isEqualTo("ACCOUNT_DISABLED");
        assertThat(mine("x", ask(1).limit(120)) + other("x", bid(1).limit(90))).isEmpty();
    }
}
