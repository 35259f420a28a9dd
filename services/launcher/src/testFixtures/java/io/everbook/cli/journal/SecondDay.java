package io.everbook.cli.journal;

import io.everbook.api.AdjustBalance;
import io.everbook.api.AmendSpecialOrder;
import io.everbook.api.BustTrade;
import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeSession;
import io.everbook.api.DefineAccount;
import io.everbook.api.MassCancel;
import io.everbook.api.MassQuote;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.ScheduleInstrumentState;
import io.everbook.api.SetDeadMansSwitch;
import io.everbook.api.SetFees;
import io.everbook.api.SetMarketMakerProtection;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;

/**
 * Accounts, special orders, quotes and a call: the commands and events that version 2 of the schema brought.
 */
final class SecondDay {
    private static final int ACCOUNT = 31;
    private static final long SECOND = 1_000_000_000;

    private final EveryMessage day;

    SecondDay(final EveryMessage day) {
        this.day = day;
    }

    void play() {
        defineAccounts();
        tradeSpecially();
        quote();
        holdACall();
        removeTheInstrument();
    }

    /** An instrument gets its assets while it has no orders. */
    private void defineAccounts() {
        day.trader(EveryMessage.BUYER, new MassCancel());
        day.operator(new DefineAccount().account(ACCOUNT).participant(EveryMessage.TRADERS));
        day.operator(new ChangeAccount().account(ACCOUNT));
        day.operator(new ChangeSession().targetSession(EveryMessage.BUYER).account(ACCOUNT).throttle(100, SECOND));
        day.operator(new AdjustBalance().account(ACCOUNT).asset(2).deposit(1_000_000));
        day.operator(new SetFees().instrument(EveryMessage.INSTRUMENT).account(ACCOUNT).rates(-100, 2_500));
        day.operator(new ChangeInstrumentRules().instrument(EveryMessage.INSTRUMENT).assets(1, 2)
            .indicativeIntervalNs(SECOND));
    }

    private void tradeSpecially() {
        day.trader(EveryMessage.BUYER, special(20).limit(100).quantity(50).iceberg(20));
        day.trader(EveryMessage.SELLER, special(21).stopLimit(100, 90).quantity(10));
        day.trader(EveryMessage.SELLER, EveryMessage.order(22, Side.SELL, 100, 30));
        day.trader(EveryMessage.BUYER, special(23).side(Side.SELL).limit(100).quantity(10)
            .selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST));
        day.trader(EveryMessage.BUYER, new NewOrderList().instrument(EveryMessage.INSTRUMENT).oco(
            leg(24).limit(130), leg(25).stop(80)));
        day.trader(EveryMessage.BUYER, new AmendSpecialOrder().instrument(EveryMessage.INSTRUMENT)
            .clientOrderId(0, 25).stopPrice(85));
        day.trader(EveryMessage.BUYER, new SetDeadMansSwitch().timeoutNs(60 * SECOND));
        day.operator(new BustTrade().instrument(EveryMessage.INSTRUMENT).bust(2));
    }

    private void quote() {
        day.trader(EveryMessage.SELLER, new SetMarketMakerProtection().instrument(EveryMessage.INSTRUMENT)
            .limit(10, SECOND));
        day.trader(EveryMessage.SELLER, new MassQuote().quoteId(5).quote(EveryMessage.INSTRUMENT, 90, 20, 110, 20));
        day.trader(EveryMessage.BUYER, EveryMessage.order(26, Side.BUY, 110, 10));
    }

    private void holdACall() {
        day.operator(new ChangeInstrumentState().instrument(EveryMessage.INSTRUMENT)
            .state(InstrumentState.OPENING_AUCTION));
        day.trader(EveryMessage.SELLER, EveryMessage.order(27, Side.SELL, 95, 10));
        day.trader(EveryMessage.BUYER, EveryMessage.order(28, Side.BUY, 105, 30));
        day.operator(new ScheduleInstrumentState().instrument(EveryMessage.INSTRUMENT)
            .state(InstrumentState.CONTINUOUS).atNs(EveryMessage.START_NS + 3 * SECOND));
        day.advance(SECOND);
        day.advance(2 * SECOND);
    }

    private void removeTheInstrument() {
        day.operator(new ChangeInstrument().instrument(EveryMessage.INSTRUMENT).tickSize(10));
        day.operator(new RemoveInstrument().instrument(EveryMessage.INSTRUMENT));
    }

    private static NewSpecialOrder special(final long id) {
        return new NewSpecialOrder().instrument(EveryMessage.INSTRUMENT).clientOrderId(0, id);
    }

    private static OrderLeg leg(final long id) {
        return new OrderLeg().clientOrderId(0, id).side(Side.SELL).quantity(20);
    }
}
