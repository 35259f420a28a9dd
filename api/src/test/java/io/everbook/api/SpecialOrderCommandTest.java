package io.everbook.api;

import io.everbook.protocol.AmendSpecialOrderDecoder;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.Contingency;
import io.everbook.protocol.MassQuoteDecoder;
import io.everbook.protocol.NewOrderListDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.OrderLegDecoder;
import io.everbook.protocol.OrderLegEncoder;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class SpecialOrderCommandTest {
    private static final long NONE = NewSpecialOrderDecoder.priceNullValue();

    private final NewSpecialOrder order = new NewSpecialOrder();

    @Test
    void shouldGiveEachTypeThePricesItHasAndNoOthers() {
        assertTypeAndPrices(order.stopLimit(90, 88), OrderType.STOP_LIMIT, 88, 90, 0);
        assertTypeAndPrices(order.stop(90), OrderType.STOP, NONE, 90, 0);
        assertTypeAndPrices(order.trailing(250), OrderType.TRAILING_STOP, NONE, NONE, 250);
        assertTypeAndPrices(order.trailingLimit(250, 88).followFrom(95), OrderType.TRAILING_STOP_LIMIT, 88, 95, 250);
        assertTypeAndPrices(order.marketIfTouched(110), OrderType.MARKET_IF_TOUCHED, NONE, 110, 0);
        assertTypeAndPrices(order.limitIfTouched(110, 111), OrderType.LIMIT_IF_TOUCHED, 111, 110, 0);
        assertTypeAndPrices(order.pegged(PegPrice.PRIMARY, -2), OrderType.PEGGED, NONE, NONE, 0);
        assertThat(decoded().pegPrice()).isEqualTo(PegPrice.PRIMARY);
        assertThat(decoded().pegOffset()).isEqualTo(-2);
        assertTypeAndPrices(order.market(), OrderType.MARKET, NONE, NONE, 0);
        assertThat(decoded().pegPrice()).isEqualTo(PegPrice.NULL_VAL);
        assertThat(decoded().pegOffset()).isZero();
        assertTypeAndPrices(order.limit(101), OrderType.LIMIT, 101, NONE, 0);
    }

    @Test
    void shouldEncodeAQuantityOrAnAmountToSpend() {
        order.quantity(8).quoteAmount(5_000);
        assertThat(decoded().quantity()).isEqualTo(NewSpecialOrderDecoder.quantityNullValue());
        assertThat(decoded().quoteAmount()).isEqualTo(5_000);

        order.quantity(8);
        assertThat(decoded().quantity()).isEqualTo(8);
        assertThat(decoded().quoteAmount()).isEqualTo(NewSpecialOrderDecoder.quoteAmountNullValue());
    }

    @Test
    void shouldEncodeOneTriggerInOrdersReplacementsAndLegs() {
        order.triggerOn(StopTrigger.MARK).stop(90);
        assertThat(decoded().execInst()).hasToString("{onMark}");
        assertThat(CommandTest.decode(new CancelReplace().with(order.triggerOn(StopTrigger.INDEX)),
            new CancelReplaceDecoder()::wrapAndApplyHeader).execInst()).hasToString("{onIndex}");
        order.reset();
        assertThat(decoded().execInst()).hasToString("{}");

        final UnsafeBuffer leg = new UnsafeBuffer(new byte[OrderLegEncoder.ENCODED_LENGTH]);
        new OrderLeg().stop(90).triggerOn(StopTrigger.MARK).encode(new OrderLegEncoder().wrap(leg, 0));
        assertThat(new OrderLegDecoder().wrap(leg, 0).execInst()).hasToString("{onMark}");
    }

    @Test
    void shouldEncodeWhatShows() {
        assertThat(decoded().displayQuantity()).isEqualTo(NewSpecialOrderDecoder.displayQuantityNullValue());
        order.iceberg(10);
        assertThat(decoded().displayQuantity()).isEqualTo(10);
        order.hidden();
        assertThat(decoded().displayQuantity()).isZero();
    }

    @Test
    void shouldEncodeInstructionsAndForgetThemWhenReset() {
        order.clientOrderId(5, 6).side(Side.SELL).account(12).minQuantity(3).goodTill(77).restAtProtection(4)
            .postOnlySliding().selfTradePrevention(SelfTradePrevention.DECREMENT);
        final NewSpecialOrderDecoder full = decoded();
        assertThat(new long[]{full.clientOrderId().high(), full.clientOrderId().low(), full.account(),
            full.minQuantity(), full.expireTimeNs(), full.protection()}).containsExactly(5, 6, 12, 3, 77, 4);
        assertThat(full.side()).isEqualTo(Side.SELL);
        assertThat(full.timeInForce()).isEqualTo(TimeInForce.GTD);
        assertThat(full.selfTradePrevention()).isEqualTo(SelfTradePrevention.DECREMENT);
        assertThat(full.execInst()).hasToString("{postOnly,slide,restAtProtection}");

        order.reset();
        assertThat(decoded()).hasToString(
            CommandTest.decode(new NewSpecialOrder(), new NewSpecialOrderDecoder()::wrapAndApplyHeader).toString());
    }

    @Test
    void shouldEncodeAnAmendThatKeepsWhatIsNotSet() {
        final AmendSpecialOrder amend = new AmendSpecialOrder().orderId(9);
        final String kept = decoded(amend).toString();

        amend.price(1).quantity(2).stopPrice(3).displayQuantity(4).goodTill(5).orderType(OrderType.STOP)
            .newClientOrderId(6, 7);
        final AmendSpecialOrderDecoder all = decoded(amend);
        assertThat(new long[]{all.price(), all.quantity(), all.stopPrice(), all.displayQuantity(), all.expireTimeNs(),
            all.newClientOrderId().low()}).containsExactly(1, 2, 3, 4, 5, 7);
        assertThat(all.orderType()).isEqualTo(OrderType.STOP);
        assertThat(all.timeInForce()).isEqualTo(TimeInForce.GTD);

        assertThat(decoded(amend.timeInForce(TimeInForce.DAY)).expireTimeNs())
            .isEqualTo(AmendSpecialOrderDecoder.expireTimeNsNullValue());
        assertThat(decoded(amend.keepTerms().newClientOrderId(0, 0))).hasToString(kept);
    }

    @Test
    void shouldEncodeAListOfOrders() {
        final OrderLeg working = new OrderLeg().clientOrderId(1, 2).quantity(5).limit(100);
        final OrderLeg profit = new OrderLeg().clientOrderId(1, 3).side(Side.SELL).quantity(5).limit(120)
            .postOnly(true);
        final OrderLeg stop = new OrderLeg().clientOrderId(1, 4).side(Side.SELL).quantity(5).stopLimit(90, 88)
            .timeInForce(TimeInForce.DAY);

        final NewOrderListDecoder list = CommandTest.decode(new NewOrderList().account(12).otoco(working, profit, stop),
            new NewOrderListDecoder()::wrapAndApplyHeader);

        assertThat(list.contingency()).isEqualTo(Contingency.OTOCO);
        assertThat(list.account()).isEqualTo(12);
        assertLeg(list.leg1(), 2, 100, NONE, Side.BUY, OrderType.LIMIT);
        assertLeg(list.leg2(), 3, 120, NONE, Side.SELL, OrderType.LIMIT);
        assertThat(list.leg2().execInst().postOnly()).isTrue();
        assertLeg(list.leg3(), 4, 88, 90, Side.SELL, OrderType.STOP_LIMIT);
        assertThat(list.leg3().timeInForce()).isEqualTo(TimeInForce.DAY);
    }

    @Test
    void shouldLeaveTheThirdLegZeroWhereAListHasTwo() {
        final NewOrderList list = new NewOrderList().otoco(new OrderLeg(), new OrderLeg(), new OrderLeg());
        final NewOrderListDecoder oco = CommandTest.decode(list.oco(new OrderLeg().limit(120), new OrderLeg().stop(90)),
            new NewOrderListDecoder()::wrapAndApplyHeader);

        assertThat(oco.contingency()).isEqualTo(Contingency.OCO);
        assertLeg(oco.leg2(), 0, NONE, 90, Side.BUY, OrderType.STOP);
        for (int i = 0; i < OrderLegDecoder.ENCODED_LENGTH; i++) {
            assertThat(oco.buffer().getByte(oco.leg3().offset() + i)).isZero();
        }
        assertThatThrownBy(() -> CommandTest.decode(new NewOrderList(), new NewOrderListDecoder()::wrapAndApplyHeader))
            .isInstanceOf(IllegalStateException.class).hasMessageContaining("has no orders");
    }

    @Test
    void shouldEncodeUpToEightQuotes() {
        final MassQuote quotes = new MassQuote().quoteId(7).account(12);
        for (int i = 1; i <= MassQuote.MAX_QUOTES; i++) {
            quotes.quote(i, 10 * i, 1, 10 * i + 5, 2);
        }
        final MassQuoteDecoder full = CommandTest.decode(quotes, new MassQuoteDecoder()::wrapAndApplyHeader);
        assertThat(full.quoteId()).isEqualTo(7);
        assertThat(full.account()).isEqualTo(12);
        assertThat(full.quote1().bidPrice()).isEqualTo(10);
        assertThat(full.quote8()).hasToString(
            "(bidPrice=80|bidQuantity=1|askPrice=85|askQuantity=2|instrument=8|reserved=0)");
        assertThatThrownBy(() -> quotes.quote(9, 1, 1, 2, 1)).isInstanceOf(IllegalStateException.class);

        final MassQuoteDecoder one = CommandTest.decode(quotes.clear().quote(9, 1, 1, 2, 1),
            new MassQuoteDecoder()::wrapAndApplyHeader);
        assertThat(one.quote1().instrument()).isEqualTo(9);
        assertThat(one.quote2().instrument()).isZero();
    }

    private static void assertLeg(
        final OrderLegDecoder leg, final long id, final long price, final long stop, final Side side,
        final OrderType type) {
        assertThat(new long[]{leg.clientOrderIdLow(), leg.price(), leg.stopPrice()}).containsExactly(id, price, stop);
        assertThat(leg.side()).isEqualTo(side);
        assertThat(leg.orderType()).isEqualTo(type);
    }

    private void assertTypeAndPrices(
        final NewSpecialOrder order, final OrderType type, final long price, final long stopPrice, final int trailing) {
        final NewSpecialOrderDecoder decoded = decoded();
        assertThat(order).isSameAs(this.order);
        assertThat(decoded.orderType()).isEqualTo(type);
        assertThat(new long[]{decoded.price(), decoded.stopPrice(), decoded.trailing()})
            .as(type.name()).containsExactly(price, stopPrice, trailing);
    }

    private NewSpecialOrderDecoder decoded() {
        return CommandTest.decode(order, new NewSpecialOrderDecoder()::wrapAndApplyHeader);
    }

    private static AmendSpecialOrderDecoder decoded(final AmendSpecialOrder amend) {
        return CommandTest.decode(amend, new AmendSpecialOrderDecoder()::wrapAndApplyHeader);
    }
}
