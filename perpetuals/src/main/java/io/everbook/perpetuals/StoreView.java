package io.everbook.perpetuals;

import io.everbook.perpetuals.liquidation.DeleveragingQueue;
import io.everbook.perpetuals.liquidation.FinalSettlement;
import io.everbook.perpetuals.liquidation.InsuranceFund;
import io.everbook.perpetuals.liquidation.Sweeps;
import io.everbook.perpetuals.margin.FundingPayments;
import io.everbook.perpetuals.margin.Margins;
import io.everbook.perpetuals.margin.Unit;
import io.everbook.perpetuals.market.FundingRates;
import io.everbook.perpetuals.math.Int128;
import io.everbook.perpetuals.state.Field;
import io.everbook.perpetuals.state.Holdings;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Markets;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.wire.Ids;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Copies the extension's state into the records of the supported API. */
final class StoreView implements PerpetualsView {
    private final Margins margins = new Margins();
    private final Store store;
    private final Markets markets;
    private final Holdings holdings;
    private final Sweeps sweeps;
    private final FundingRates rates;
    private final FundingPayments funding;
    private final InsuranceFund fund;
    private final DeleveragingQueue queue;
    private final Unit unit;

    StoreView(final Store store, final Sweeps sweeps) {
        this.store = store;
        this.sweeps = sweeps;
        markets = store.markets();
        holdings = store.holdings();
        rates = new FundingRates(store);
        funding = new FundingPayments(store);
        fund = new InsuranceFund(store);
        queue = new DeleveragingQueue(store);
        unit = new Unit(store);
    }

    @Override
    public List<MarketStatus> markets() {
        return all().filter(market -> !market.listing().isRemoved()).map(market -> market(market.id())).toList();
    }

    @Override
    public boolean isSweepPending() {
        Market market = markets.first();
        while (market != null && !isPending(market)) {
            market = markets.next(market);
        }
        return market != null;
    }

    @Override
    public boolean isPerpetual(final int instrument) {
        return markets.find(instrument) != null;
    }

    @Override
    public MarketStatus market(final int instrument) {
        final Market market = markets.find(instrument);
        if (market == null) {
            return null;
        }
        final int asset = market.asset();
        return new MarketStatus(
            instrument, asset, PerpetualSettings.decode(market::setting), market.quantity(1), market.value(1, 1),
            market.get(Field.INDEX), market.mark(), market.isPriced(), market.is(Field.PAUSED),
            rates.runningRate(market), market.get(Field.LAST_RATE), market.get(Field.NEXT_FUNDING_MS),
            market.quantity(market.get(Field.OPEN_INTEREST)), store.host().available(Ids.FUND, asset),
            market.get(Field.POOL), market.get(Field.FUNDING_INDEX, new Int128()).toBigInteger(), market.isActive(),
            store.assets().deficit(asset), store.assets().isSuspended(asset), isPending(market), market.positions(),
            market.get(Field.SETTLEMENT_PRICE), market.is(Field.SETTLED));
    }

    @Override
    public FundStatus fund(final int instrument) {
        final Market market = markets.find(instrument);
        return market == null ? null : new FundStatus(fund.paid(market), fund.limit(market), fund.capacity(market));
    }

    @Override
    public PositionStatus position(final int account, final int instrument) {
        final Market market = markets.find(instrument);
        if (market == null) {
            return null;
        }
        final int holding = holdings.find(account, market);
        final long size = holdings.size(holding);
        final long leverage = holdings.leverage(holding);
        return new PositionStatus(
            account, instrument, market.quantity(size), holdings.cost(holding), holdings.entryPrice(market, holding),
            market.mark(), market.value(market.mark(), size), holdings.unrealised(market, holding),
            funding.owed(market, holding), Margins.initial(market, Margins.exposure(market, account, size), leverage),
            Margins.position(market, size, leverage), margins.maintenance(market, size), (int) leverage,
            holdings.isIsolated(holding) ? MarginMode.ISOLATED : MarginMode.CROSS, holdings.wallet(holding),
            unit.load(account, market).liquidationPrice(market, size));
    }

    @Override
    public QueuePlace queuePlace(final int account, final int instrument) {
        final Market market = markets.find(instrument);
        return market == null || holdings.size(holdings.find(account, market)) == 0
            ? null : queue.find(market, holdings.find(account, market), QueuePlace::new);
    }

    @Override
    public List<PositionStatus> positions(final int account) {
        return all().filter(market -> holdings.size(holdings.find(account, market)) != 0)
            .map(market -> position(account, market.id())).toList();
    }

    @Override
    public long heldGain(final int account, final int asset) {
        return unit.loadCross(account, asset).heldGain();
    }

    @Override
    public UnitStatus crossUnit(final int account, final int asset) {
        return status(unit.loadCross(account, asset), asset);
    }

    @Override
    public UnitStatus unit(final int account, final int instrument) {
        final Market market = markets.find(instrument);
        return market == null ? null : status(unit.load(account, market), market.asset());
    }

    @Override
    public List<UnitStatus> units(final int account) {
        final Stream<UnitStatus> cross = all().map(Market::asset).distinct().map(asset -> crossUnit(account, asset));
        final Stream<UnitStatus> isolated = all().filter(market -> holdings.isIsolated(holdings.find(account, market)))
            .map(market -> unit(account, market.id()))
            .filter(status -> status.wallet() != 0 || status.initialMargin() != 0);
        return Stream.concat(cross, isolated).toList();
    }

    @Override
    public int[] holders(final int instrument) {
        final Market market = markets.find(instrument);
        return market == null ? new int[0] : IntStream.range(0, market.slotLimit())
            .map(market::holdingAt).filter(holdings::exists).map(holdings::account).toArray();
    }

    private boolean isPending(final Market market) {
        return sweeps.isPending(market) || FinalSettlement.isRunning(market);
    }

    private Stream<Market> all() {
        return Stream.iterate(markets.first(), Objects::nonNull, markets::next);
    }

    private static UnitStatus status(final Unit unit, final int asset) {
        return new UnitStatus(
            unit.account(), asset, unit.instrument(), unit.wallet(), unit.unrealised(), unit.fundingOwed(),
            unit.equity(), unit.initialMargin(), unit.positionMargin(), unit.maintenance(), unit.free());
    }
}
