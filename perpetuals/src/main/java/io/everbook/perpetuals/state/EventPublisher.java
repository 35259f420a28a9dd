package io.everbook.perpetuals.state;

import io.everbook.api.extension.EventWriter;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.TradeView;
import io.everbook.perpetuals.wire.EventType;
import io.everbook.perpetuals.wire.Ids;
import io.everbook.perpetuals.wire.Setting;
import io.everbook.protocol.Audience;
import io.everbook.protocol.Side;

/** Encodes the events, with sizes in quantity units. */
public final class EventPublisher {
    /** The causes 0 to 3 are the tags of the orders. */
    private static final int CAUSE_BUST = 4;
    private static final int CAUSE_CORRECTION = 5;
    private static final int CAUSE_MARGIN = 6;

    private final ExtensionHost host;
    private final Holdings holdings;
    private final Wallets wallets;

    EventPublisher(final ExtensionHost host, final Holdings holdings, final Wallets wallets) {
        this.host = host;
        this.holdings = holdings;
        this.wallets = wallets;
    }

    /** Publishes PositionChanged for one side of a trade. */
    public void filled(
        final Market market, final int holding, final TradeView trade, final Side side, final long realised) {
        final int cause = switch (trade.kind()) {
            case BUST -> CAUSE_BUST;
            case CORRECTION -> CAUSE_CORRECTION;
            default -> trade.tag(side);
        };
        fill(position(market, holding, realised, cause), trade, side).add(trade.fee(side))
            .add(flag(holdings.isIsolated(holding))).add(holdings.entryPrice(market, holding)).add(market.mark());
    }

    /** Publishes PositionChanged for an isolated wallet. */
    public void marginMoved(final Market market, final int holding) {
        position(market, holding, 0, CAUSE_MARGIN).add(0).add(0).add(0).add(0)
            .add(flag(true)).add(holdings.entryPrice(market, holding)).add(market.mark());
    }

    /** Publishes FundingSettled. */
    public void fundingSettled(final Market market, final int holding, final long received) {
        final int account = holdings.account(holding);
        toAccount(EventType.FUNDING_SETTLED, account, market).add(received).add(market.quantity(holdings.size(holding)))
            .add(wallets.balance(account, market, holding)).add(market.get(Field.LAST_RATE)).add(market.mark());
    }

    /** Publishes LiquidationStarted. */
    public void liquidationStarted(final int account, final Market market, final long equity, final long maintenance) {
        toAccount(EventType.LIQUIDATION_STARTED, account, market).add(equity).add(maintenance).add(market.mark());
    }

    /** Publishes InsuranceSettled. */
    public void insuranceSettled(
        final int account, final Market market, final int holding, final long toFund, final long tradeId) {
        toAccount(EventType.INSURANCE_SETTLED, account, market)
            .add(toFund).add(wallets.balance(account, market, holding)).add(tradeId);
    }

    /** Publishes Deleveraged for one side of a trade. */
    public void deleveraged(final Market market, final TradeView trade, final Side side, final boolean bankrupt) {
        fill(toAccount(EventType.DELEVERAGED, trade.account(side), market), trade, side).add(flag(bankrupt));
    }

    /** Publishes MarginSettingsChanged. */
    public void marginSettingsChanged(final Market market, final int holding) {
        toAccount(EventType.MARGIN_SETTINGS_CHANGED, holdings.account(holding), market)
            .add(holdings.leverage(holding)).add(flag(holdings.isIsolated(holding)));
    }

    /** Publishes MarketUpdated. */
    public void marketUpdated(final Market market, final long runningRate) {
        toPublic(EventType.MARKET_UPDATED, market)
            .add(market.get(Field.INDEX)).add(market.mark()).add(flag(market.isPriced())).add(market.get(Field.PAUSED))
            .add(runningRate).add(market.get(Field.LAST_RATE)).add(market.get(Field.NEXT_FUNDING_MS))
            .add(market.quantity(market.get(Field.OPEN_INTEREST))).add(host.available(Ids.FUND, market.asset()));
    }

    /** Publishes FundingRateFixed. */
    public void fundingRateFixed(final Market market, final long timeMs, final long step) {
        toPublic(EventType.FUNDING_RATE_FIXED, market)
            .add(timeMs).add(market.get(Field.LAST_RATE)).add(step).add(market.mark())
            .add(market.get(Setting.INTERVAL_MS)).add(market.get(Setting.RATE_PERIOD_MS)).add(market.get(Field.INDEX));
    }

    /** Publishes LiquidationTraded. */
    public void liquidationTraded(final Market market, final TradeView trade, final Side liquidated) {
        fill(toPublic(EventType.LIQUIDATION_TRADED, market), trade, liquidated)
            .add(flag(trade.kind() == TradeView.Kind.OFF_BOOK));
    }

    /** Publishes FinallySettled. */
    public void finallySettled(final Market market) {
        toPublic(EventType.FINALLY_SETTLED, market).add(market.get(Field.SETTLEMENT_PRICE));
    }

    private EventWriter position(final Market market, final int holding, final long realised, final int cause) {
        final int account = holdings.account(holding);
        return toAccount(EventType.POSITION_CHANGED, account, market)
            .add(market.quantity(holdings.size(holding))).add(holdings.cost(holding)).add(realised)
            .add(wallets.balance(account, market, holding)).add(cause);
    }

    private EventWriter toAccount(final int type, final int account, final Market market) {
        return host.publish(Audience.ACCOUNT, type, account, market.id());
    }

    private EventWriter toPublic(final int type, final Market market) {
        return host.publish(Audience.PUBLIC, type, 0, market.id());
    }

    private static EventWriter fill(final EventWriter event, final TradeView trade, final Side side) {
        return event.add(trade.tradeId()).add(trade.price()).add(Sides.sign(side) * trade.quantity());
    }

    private static long flag(final boolean value) {
        return value ? 1 : 0;
    }
}
