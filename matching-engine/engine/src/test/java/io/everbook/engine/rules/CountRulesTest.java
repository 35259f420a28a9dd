package io.everbook.engine.rules;

import io.everbook.api.AmendOrder;
import io.everbook.api.AmendSpecialOrder;
import io.everbook.api.CancelReplace;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.api.SetOrderLimits;
import io.everbook.engine.reference.Exchange;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * The limits on iceberg parts and parked orders. The exchange's instrument is older than logic version 8.
 */
class CountRulesTest extends Venue {
    private static final String PARTS = "TOO_MANY_ICEBERG_PARTS";
    private static final String PARKED = "TOO_MANY_PARKED_ORDERS";
    private static final int NEW = 8;

    private int ids;

    private static NewSpecialOrder iceberg(final long quantity, final long peak) {
        return ask(quantity).limit(200).iceberg(peak);
    }

    private static NewSpecialOrder stop() {
        return ask(1).stop(50);
    }

    private static OrderLeg leg(final String name) {
        return new OrderLeg().clientOrderId(name).side(Side.SELL).quantity(1);
    }

    private void limit(final int parts, final int parked) {
        exchange.upgradeTo(8);
        assertThat(operator(new SetOrderLimits().maxIcebergParts(parts).maxParkedOrders(parked)))
            .isEqualTo(AmountVenue.DONE);
    }

    private void operateNew(final Command<?> command) {
        command.instrument(NEW);
        assertThat(send(Exchange.OPERATOR, command)).noneMatch(event -> event.contains("rejected"));
    }

    private String enter(final int session, final int instrument, final NewSpecialOrder order) {
        return shortly(send(session, order.instrument(instrument).clientOrderId(1, ++ids)));
    }

    @Test
    @Rule({"ICE-3", "STP-5"})
    void shouldLimitANewInstrumentUntilTheOperatorLiftsTheLimits() {
        exchange.upgradeTo(8);
        operateNew(new DefineInstrument());
        operateNew(new ChangeInstrumentRules());
        operateNew(new SetOrderLimits().minimumsOnMarket(true));

        assertThat(enter(ME, NEW, iceberg(300, 3))).isEmpty();
        assertThat(enter(ME, NEW, iceberg(301, 3))).isEqualTo(PARTS);
        assertThat(enter(ME, NEW, ask(5_000).limit(200).hidden())).isEmpty();
        for (int i = 0; i < 200; i++) {
            assertThat(enter(ME, NEW, stop())).isEmpty();
        }
        assertThat(enter(ME, NEW, stop())).isEqualTo(PARKED);

        operateNew(new SetOrderLimits().maxParkedOrders(SetOrderLimits.NO_LIMIT));
        assertThat(enter(ME, NEW, stop())).isEmpty();
        assertThat(enter(ME, NEW, iceberg(301, 3))).isEqualTo(PARTS);
        operateNew(new SetOrderLimits().maxIcebergParts(SetOrderLimits.NO_LIMIT));
        assertThat(enter(ME, NEW, iceberg(1_000, 1))).isEmpty();
        assertThat(enter(ME, NEW, iceberg(1_001, 1))).isEqualTo(PARTS);
    }

    @Test
    @Rule({"ICE-3", "STP-5"})
    void shouldIgnoreTheLimitsBeforeVersion8AndThenCountTheOrdersThatExist() {
        exchange.upgradeTo(7);
        operator(new SetOrderLimits().maxIcebergParts(1).maxParkedOrders(1));
        assertThat(mine("a", stop()) + mine("b", stop())).isEmpty();
        assertThat(mine("big", iceberg(1_001, 1))).isEqualTo("INVALID_FIELD");
        exchange.upgradeTo(8);
        assertThat(mine("c", stop()) + mine("old", iceberg(1_000, 1))).isEmpty();

        limit(10, 2);

        assertThat(mine("d", stop())).isEqualTo(PARKED);
        cancel(ME, "a");
        assertThat(mine("d", stop())).isEqualTo(PARKED);
        cancel(ME, "b");
        assertThat(mine("d", stop())).isEmpty();
        assertThat(told(ME, new AmendOrder().clientOrderId("old").price(201).quantity(500)))
            .isEqualTo("old now 500@201");
        assertThat(told(ME, new AmendOrder().clientOrderId("old").quantity(501))).isEqualTo(PARTS);
    }

    @Test
    @Rule("ICE-3")
    void shouldCheckThePartsOfAmendsReplacementsAndStops() {
        limit(10, 0);
        mine("i", iceberg(20, 2));

        assertThat(told(ME, new AmendOrder().clientOrderId("i").quantity(21))).isEqualTo(PARTS);
        assertThat(told(ME, new AmendSpecialOrder().clientOrderId("i").displayQuantity(1))).isEqualTo(PARTS);
        assertThat(told(ME, new CancelReplace().origClientOrderId("i").with(iceberg(11, 1).clientOrderId("j"))))
            .isEqualTo(PARTS);
        assertThat(mine("s", ask(11).stopLimit(50, 50).iceberg(1))).isEqualTo(PARTS);
        assertThat(told(ME, new AmendSpecialOrder().clientOrderId("i").quantity(30).displayQuantity(3)))
            .isEqualTo("i now 30@200");
    }

    @Test
    @Rule("STP-5")
    void shouldCountEveryParkedLegOfAList() {
        limit(0, 2);
        mine("trailing", ask(1).trailing(100));
        final NewOrderList bracket =
            new NewOrderList().otoco(leg("w").side(Side.BUY).limit(90), leg("l").limit(200), leg("s").stop(50));

        assertThat(told(ME, bracket)).isEqualTo(PARKED);
        cancel(ME, "trailing");
        assertThat(told(ME, bracket, "w", "l", "s")).isEmpty();
        assertThat(told(ME, new NewOrderList().oco(leg("x").limit(200), leg("y").stop(50)))).isEqualTo(PARKED);
        assertThat(told(ME, new NewOrderList().oto(leg("x").limit(200), leg("y").limit(300)))).isEqualTo(PARKED);

        other("fill", ask(1).limit(90));
        assertThat(mine("one", stop())).as("the limit leg now rests").isEmpty();
        assertThat(mine("two", stop())).isEqualTo(PARKED);
    }

    @Test
    @Rule("STP-5")
    void shouldFreeThePlaceOfAnOrderThatIsReplacedTriggeredOrCancelled() {
        limit(0, 1);
        mine("resting", bid(1).limit(10));
        mine("a", bid(1).stopLimit(100, 20));

        assertThat(told(ME, new CancelReplace().origClientOrderId("resting").with(bid(1).stop(100).clientOrderId("b"))))
            .isEqualTo(PARKED);
        assertThat(told(ME, new CancelReplace().origClientOrderId("a")
            .with(bid(1).stopLimit(100, 30).clientOrderId("b")), "b")).isEqualTo("a REPLACED");
        assertThat(mine("c", stop())).isEqualTo(PARKED);
        print(100);
        assertThat(mine("c", stop())).isEmpty();
        told(ME, new MassCancel());
        assertThat(mine("d", stop())).isEmpty();
    }

    @Test
    @Rule("STP-5")
    void shouldCountPerAccountOrElsePerSession() {
        limit(0, 1);
        operateNew(new DefineInstrument());
        operateNew(new SetOrderLimits().maxParkedOrders(1));
        mine("a", stop());

        assertThat(enter(22, Exchange.INSTRUMENT, stop().account(ME))).isEqualTo(PARKED);
        assertThat(enter(22, Exchange.INSTRUMENT, stop()) + enter(ME, NEW, stop()) + other("a", stop())).isEmpty();
        assertThat(enter(22, Exchange.INSTRUMENT, stop())).isEqualTo(PARKED);
    }

    @Test
    void shouldRefuseALimitThatIsOutOfRange() {
        limit(1, 1);

        assertThat(operator(new SetOrderLimits().maxIcebergParts(2).maxParkedOrders(-1))).isEqualTo("INVALID_FIELD");
        assertThat(mine("i", iceberg(2, 1))).isEqualTo(PARTS);
        assertThatThrownBy(() -> new SetOrderLimits().maxIcebergParts(1_001)).hasMessageContaining("0 to 1000");
    }
}
