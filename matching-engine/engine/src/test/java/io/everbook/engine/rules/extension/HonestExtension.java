package io.everbook.engine.rules.extension;

import io.everbook.api.extension.CommandView;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.ExtensionIds;
import io.everbook.api.extension.Purpose;
import io.everbook.api.extension.Role;
import io.everbook.api.extension.TradeView;
import io.everbook.api.extension.Verdict;
import io.everbook.protocol.Audience;
import io.everbook.protocol.Reason;

import java.util.concurrent.TimeUnit;

import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;

/** Runs beside the hostile extension. It keeps positions, and moves one unit into its fund for each trade. */
record HonestExtension(ExtensionHost host) implements Extension {
    static final int ID = 101;
    static final int FUND = ExtensionIds.account(ID, ExtensionIds.FUND);

    private static final long TRADES = 0;
    private static final long MAX_POSITION = 150;

    @Override
    public Role roleFor(final int commandType) {
        return Role.MARKET_OPS;
    }

    @Override
    public Reason onCommand(final CommandView command) {
        host.schedule(0, host.timeNs());
        return host.own(HostileFlow.HONEST, true);
    }

    @Override
    public void onTimer(final long key) {
        host.setPrices(HostileFlow.HONEST, 90 + host.timeNs() % 21, 90 + host.timeNs() % 19);
        host.schedule(key, host.timeNs() + TimeUnit.SECONDS.toNanos(1));
    }

    @Override
    public Verdict checkTrade(final TradeView trade) {
        if (get(trade.account(BUY)) + trade.quantity() <= MAX_POSITION) {
            return Verdict.TRADE;
        }
        return trade.takerSide() == BUY ? Verdict.TAKER_OVER_LIMIT : Verdict.MAKER_OVER_LIMIT;
    }

    @Override
    public void onTrade(final TradeView trade) {
        add(trade.account(BUY), trade.quantity());
        add(trade.account(SELL), -trade.quantity());
        add(TRADES, 1);
        host.post(ExtensionIds.account(ID, 1), FUND, HostileFlow.QUOTE, 1, Purpose.INSURANCE, trade.instrument());
        host.publish(Audience.PUBLIC, 1, 0, trade.instrument());
    }

    long trades() {
        return get(TRADES);
    }

    long get(final long key) {
        return host.table(0, 1).get(host.table(0, 1).find(key), 0);
    }

    private void add(final long key, final long amount) {
        host.table(0, 1).set(host.table(0, 1).findOrAdd(key), 0, get(key) + amount);
    }
}
