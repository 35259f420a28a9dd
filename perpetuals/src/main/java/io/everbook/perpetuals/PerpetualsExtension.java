package io.everbook.perpetuals;

import io.everbook.api.extension.CommandView;
import io.everbook.api.extension.Debit;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.OrderView;
import io.everbook.api.extension.Role;
import io.everbook.api.extension.TradeView;
import io.everbook.api.extension.Verdict;
import io.everbook.perpetuals.liquidation.Clearing;
import io.everbook.perpetuals.liquidation.FinalSettlement;
import io.everbook.perpetuals.liquidation.Sweeps;
import io.everbook.perpetuals.margin.Collateral;
import io.everbook.perpetuals.margin.OrderCheck;
import io.everbook.perpetuals.margin.Positions;
import io.everbook.perpetuals.margin.TradeCheck;
import io.everbook.perpetuals.market.Definitions;
import io.everbook.perpetuals.market.MarketClock;
import io.everbook.perpetuals.market.Prices;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Markets;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.Timer;
import io.everbook.perpetuals.wire.CommandType;
import io.everbook.protocol.Reason;

/** Passes the engine's calls to the rules. The rules keep no state in fields, so each creates the others it needs. */
final class PerpetualsExtension implements Extension {
    private final Store store;
    private final Markets markets;
    private final Definitions definitions;
    private final Prices prices;
    private final MarketClock clock;
    private final OrderCheck orders;
    private final TradeCheck trades;
    private final Collateral collateral;
    private final Positions positions;
    private final Clearing clearing;
    private final Sweeps sweeps;
    private final FinalSettlement settlement;
    private final PerpetualsView view;

    PerpetualsExtension(final ExtensionHost host) {
        store = Store.open(host);
        markets = store.markets();
        definitions = new Definitions(store);
        prices = new Prices(store);
        clock = new MarketClock(store);
        orders = new OrderCheck(store);
        trades = new TradeCheck(store);
        collateral = new Collateral(store);
        positions = new Positions(store);
        clearing = new Clearing(store);
        sweeps = new Sweeps(store);
        settlement = new FinalSettlement(store);
        view = new StoreView(store, sweeps);
    }

    PerpetualsView view() {
        return view;
    }

    @Override
    public Role roleFor(final int commandType) {
        final CommandType type = CommandType.of(commandType);
        return type == null ? null : type.role();
    }

    @Override
    public Reason onCommand(final CommandView command) {
        final CommandType type = CommandType.of(command.type());
        return switch (type) {
            case DEFINE_PERPETUAL -> definitions.define(command);
            case SET_PRICES -> prices.set(command);
            case OVERRIDE_WITHDRAWALS -> store.assets().override(command.value(0), command.value(1));
            default -> onMarketCommand(type, command);
        };
    }

    private Reason onMarketCommand(final CommandType type, final CommandView command) {
        final Market market = markets.find(command.instrument());
        if (market == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        if (type.role() == Role.TRADER && !store.host().isAccount(command.account())) {
            return Reason.UNKNOWN_ACCOUNT;
        }
        return switch (type) {
            case CHANGE_PERPETUAL -> definitions.change(market, command);
            case SET_LEVERAGE -> collateral.setLeverage(market, command.account(), command.value(0));
            case SET_MARGIN_MODE -> collateral.setMode(market, command.account(), command.value(0));
            case MOVE_MARGIN -> collateral.move(market, command.account(), command.value(0));
            case END_PAUSE -> clock.endPause(market);
            case SETTLE_FINALLY -> settlement.begin(market, command.value(0));
            default -> Reason.UNKNOWN_EXTENSION;
        };
    }

    @Override
    public void onTimer(final long key) {
        switch (Timer.of(key)) {
            case MARKET -> clock.advance(markets.find((int) key));
            case RELEASE -> clearing.release((int) key);
            case SETTLEMENT -> settlement.onTimer(markets.find((int) key));
            case INDEX -> prices.update(markets.find((int) key));
            default -> sweeps.onTimer();
        }
    }

    @Override
    public void onActivation() {
        for (Market market = markets.first(); market != null; market = markets.next(market)) {
            clock.onActivation(market);
            if (FinalSettlement.isRunning(market)) {
                Timer.SETTLEMENT.setNow(store.host(), market.id());
            }
        }
        if (markets.first() != null) {
            Timer.SWEEP.setNow(store.host(), 0);
        }
    }

    @Override
    public Reason checkOrder(final OrderView order) {
        return orders.check(markets.find(order.instrument()), order);
    }

    @Override
    public Verdict checkTrade(final TradeView trade) {
        return clearing.check(markets.find(trade.instrument()), trade);
    }

    @Override
    public void onTrade(final TradeView trade) {
        clearing.book(markets.find(trade.instrument()), trade);
    }

    @Override
    public Reason checkCorrection(final TradeView trade) {
        return trades.checkCorrection(markets.find(trade.instrument()), trade);
    }

    @Override
    public void onOrdersEnded(final int account, final int instrument) {
        clearing.release(store.holdings().find(account, markets.find(instrument)));
    }

    @Override
    public void onOrdersChanged(final int account, final int instrument) {
        positions.releaseMargin(store.holdings().find(account, markets.find(instrument)));
    }

    @Override
    public boolean mayOpen(final int instrument) {
        final Market market = markets.find(instrument);
        return market.isPriced() && !market.hasEnded();
    }

    @Override
    public boolean mayJoinUncross(final int account, final int instrument) {
        return orders.mayJoinUncross(markets.find(instrument), account);
    }

    @Override
    public void onStateChange(final int instrument) {
        clock.advance(markets.find(instrument));
    }

    @Override
    public void onOutage(final int instrument) {
        clock.onOutage(markets.find(instrument));
    }

    @Override
    public Reason checkInstrument(final int instrument) {
        return Definitions.checkRanges(markets.find(instrument));
    }

    @Override
    public Reason checkDebit(final Debit debit, final int account, final int asset, final long amount) {
        return collateral.checkDebit(debit, account, asset, amount);
    }

    @Override
    public Reason onAccountClose(final int account) {
        return clearing.closeAccount(account);
    }
}
