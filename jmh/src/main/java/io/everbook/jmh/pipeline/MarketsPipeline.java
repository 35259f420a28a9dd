package io.everbook.jmh.pipeline;

import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSession;
import io.everbook.api.ChangeSetting;
import io.everbook.api.DefineInstrument;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.TradingSession;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.SettingKey;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Spreads the orders over many instruments, with or without the controls that real venues switch on. The controls are
 * checked for every order and trade, but are wide enough not to change a result. An account only buys or only sells,
 * so no trade is a self-trade.
 */
final class MarketsPipeline extends EverbookPipeline {
    static final int INSTRUMENTS = 100;
    static final String CONTROLS =
        "price bands, a circuit breaker, a throttle, self-trade prevention, limits per account and resting stops";

    private static final int BAND = 10_000;
    private static final int MOST_ORDERS = 10_000;
    private static final int STOPS = 10;
    private static final long FAR_PRICE = 1L << 40;

    private final NewOrder order = new NewOrder();
    private final CancelOrder cancel = new CancelOrder();
    private final AmendOrder amend = new AmendOrder();
    private final TradingSession trader = trader(1);

    MarketsPipeline(final Path directory, final boolean syncs, final boolean controls, final Responses responses) {
        super(directory, syncs, false, 0, responses);
        for (int instrument = 1; instrument <= INSTRUMENTS; instrument++) {
            if (instrument != INSTRUMENT) {
                operator.submit(new DefineInstrument().instrument(instrument).tickSize(1).lotSize(1));
            }
            final ChangeInstrumentRules rules =
                new ChangeInstrumentRules().instrument(instrument).assets(BASE_ASSET, QUOTE_ASSET);
            operator.submit(!controls ? rules : rules.bands(BAND, BAND).minNotional(1).maxOpenOrders(MOST_ORDERS)
                .circuitBreaker(BAND, 10, TimeUnit.SECONDS.toNanos(1)));
        }
        if (controls) {
            control();
        }
        exchange.commit();
    }

    private void control() {
        for (int account = 1; account <= ACCOUNTS; account++) {
            operator.submit(new ChangeSetting().key(SettingKey.MAX_LIVE_ORDERS).account(account).value(MOST_ORDERS));
        }
        for (int stop = 0; stop < INSTRUMENTS * STOPS; stop++) {
            final NewSpecialOrder parked = new NewSpecialOrder().instrument(instrument(stop)).clientOrderId(2, stop)
                .account(1 + stop % ACCOUNTS).side(Side.SELL).quantity(1);
            trader.submit(stop < INSTRUMENTS * STOPS / 2 ? parked.stop(1) : parked.marketIfTouched(FAR_PRICE));
        }
        operator.submit(new ChangeSession().targetSession(trader.session())
            .selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST).throttle(1_000, TimeUnit.MICROSECONDS.toNanos(10)));
    }

    private static int instrument(final long id) {
        return 1 + (int) (id % INSTRUMENTS);
    }

    @Override
    public void enter(
        final long id, final boolean buys, final long price, final long quantity, final boolean immediate) {
        final int account = 2 * (int) (id / INSTRUMENTS % (ACCOUNTS / 2)) + (buys ? 1 : 2);
        submit(trader, order.instrument(instrument(id)).clientOrderId(1, id).account(account)
            .side(buys ? Side.BUY : Side.SELL).limit(price).quantity(quantity)
            .timeInForce(immediate ? TimeInForce.IOC : TimeInForce.GTC));
    }

    @Override
    public void cancel(final long id) {
        submit(trader, cancel.instrument(instrument(id)).clientOrderId(1, id));
    }

    @Override
    public void reduce(final long id, final long reduction, final long total) {
        submit(trader, amend.instrument(instrument(id)).clientOrderId(1, id).quantity(total));
    }
}
