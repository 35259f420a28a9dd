package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.MILLION;
import static io.everbook.perpetuals.reference.Expect.equal;
import static io.everbook.perpetuals.reference.Expect.require;

import io.everbook.api.Balances;
import io.everbook.engine.MatchingEngine;
import io.everbook.perpetuals.FundStatus;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.MarketStatus;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PerpetualsView;
import io.everbook.perpetuals.PositionStatus;
import io.everbook.perpetuals.UnitStatus;
import io.everbook.perpetuals.fixture.EngineFixture;
import java.util.Collection;

/** Compares the engine's state with the model after a record, and checks F1 to F3 and F7. */
final class Invariants {
    private final Model model;
    private final EngineFixture exchange;

    Invariants(final Model model, final EngineFixture exchange) {
        this.model = model;
        this.exchange = exchange;
    }

    /** F7, with the limits of LIQ-2. */
    static void checkBounds(final Collection<Object> events) {
        int units = 0;
        int fills = 0;
        for (final Object event : events) {
            units += event instanceof PerpetualEvent.LiquidationStarted ? 1 : 0;
            fills += event instanceof PerpetualEvent.LiquidationTraded ? 1 : 0;
        }
        require(units <= 256, "F7 units", units);
        require(fills <= 1_000, "F7 fills", fills);
    }

    PerpetualsView view() {
        return Perpetuals.view(exchange.engine().extensions().find(Perpetuals.ID));
    }

    boolean isIdle() {
        return exchange.engine().nextDueNs() > exchange.engine().timeNs();
    }

    void check() {
        final boolean isIdle = isIdle();
        require(exchange.eventCount() <= 11_000, "F7 events", exchange.eventCount());
        model.deadlines.check(exchange.timeMs(), isIdle);
        for (final Asset asset : model.assets) {
            boolean mayBeSuspended = asset.hadDeficit || model.deadlines.hasDeficit(asset);
            for (final Market market : asset.markets) {
                checkPositions(market, isIdle);
                mayBeSuspended |= market.awaitsSweep;
                market.awaitsSweep &= !(isIdle && (market.isSettled || market.isPriced() && !market.isPaused));
                market.suspendsWithdrawals = market.suspendsWithdrawals && market.openInterest() > 0;
            }
            asset.solventSinceMs = mayBeSuspended ? Long.MAX_VALUE : Math.min(asset.solventSinceMs, exchange.timeMs());
            asset.hadDeficit = false;
            checkMoney(asset);
            forgetGains(asset);
        }
    }

    /** The model knows when a deficit exists, but not when a visit finds it, so it only bounds the held gain. */
    long heldGain(final Unit unit) {
        if (unit != unit.asset.crossUnits.get(unit.account)) {
            return 0;
        }
        final long held = view().heldGain(unit.account, unit.asset.id);
        if (held > 0 || unit.certainGain > 0) {
            final MarketStatus found = view().market(unit.asset.markets.get(0).id);
            final boolean isUnknown = unit.asset.markets.stream().anyMatch(market -> market.awaitsSweep);
            final long possible = unit.possibleGain + Math.max(0, -unit.sum(Position::owed));
            require(held <= possible && (isUnknown || held <= found.negativeEquity())
                && (found.withdrawalsSuspended() || held == 0), "ADL-5 too much is held", held);
            require(held >= unit.certainGain || unit.asset.isOverridden || !unit.asset.isSuspendedByOutage(),
                "ADL-5 too little is held", held);
        }
        return held;
    }

    private void forgetGains(final Asset asset) {
        asset.forgetCertainGains();
        if (asset.solventSinceMs <= exchange.timeMs() - 1_000 && isIdle()) {
            asset.crossUnits.values().forEach(unit -> unit.possibleGain = 0);
        }
    }

    /** Compares all figures that the view shows for a position, its unit and its market. */
    void checkView(final Position position) {
        final Market market = position.market;
        final Unit unit = position.unit;
        final boolean isIsolated = position.mode() == MarginMode.ISOLATED;
        final PositionStatus found = view().position(unit.account, market.id);
        equal("position", new PositionStatus(unit.account, market.id, market.quantity(position.size), position.cost,
            position.entryPrice(), market.mark, position.value(), position.unrealised(), position.owed(),
            position.initialMargin(), position.positionMargin(), position.maintenance(), position.leverage,
            position.mode(), isIsolated ? unit.wallet : 0, found.liquidationPrice()), found);
        equal("unit", new UnitStatus(unit.account, unit.asset.id, isIsolated ? market.id : 0, unit.wallet,
            unit.sum(Position::unrealised), unit.sum(Position::owed), unit.equity(), unit.initialMargin(),
            unit.sum(Position::positionMargin), unit.maintenance(), Math.max(0, unit.withdrawable() - heldGain(unit))),
            view().unit(unit.account, market.id));
        if (position.size != 0) {
            final long price = found.liquidationPrice();
            final long safe = price == 0 && position.size < 0
                ? market.contract.maxPrice() : price + Long.signum(position.size);
            require(price == 0 || isUnsafeAt(position, price), "LIQ-1 safe at the liquidation price", found);
            require(safe < 1 || safe > market.contract.maxPrice() || !isUnsafeAt(position, safe), "LIQ-1", found);
        }
        checkMarket(market, view().market(market.id));
    }

    private static boolean isUnsafeAt(final Position position, final long price) {
        final long mark = position.market.mark;
        position.market.mark = price;
        final boolean isUnsafe = position.unit.isUnsafe();
        position.market.mark = mark;
        return isUnsafe;
    }

    private void checkMarket(final Market market, final MarketStatus found) {
        final Asset asset = market.asset;
        equal("market", market.update(), new PerpetualEvent.MarketUpdated(market.id, found.index(), found.mark(),
            found.priced(), found.paused(), found.runningRate(), found.lastRate(), found.nextFundingMs(),
            found.openInterest(), found.fund()));
        equal("LIQ-5", new FundStatus(market.fundPaid(), market.fundLimit(), market.fundCapacity()),
            view().fund(market.id));
        equal("FND-3 index", market.funding.index, found.fundingIndex());
        equal("FND-4 pool", market.funding.pool, found.pool());
        // The clock can be ahead of the last record. The view then holds only until work is due, which needs a record.
        final long viewMs = Math.min(exchange.timeMs(), (exchange.engine().nextDueNs() - 1) / MILLION);
        // A deficit is known only after its sweep, and can stay known until the unit's next visit.
        if (asset.isOverridden || isIdle() && viewMs - 1_000 >= asset.solventSinceMs) {
            require(!found.withdrawalsSuspended(), "ADL-5 suspended without cause", found);
        } else if (market.suspendsWithdrawals || isIdle() && model.deadlines.hasDeficit(asset)) {
            final boolean isNegligible = market.hasSafeguards && !market.suspendsWithdrawals
                && found.negativeEquity() > 0 && found.negativeEquity() <= asset.fund / 1_000;
            require(found.withdrawalsSuspended() || isNegligible, "ADL-5 not suspended", found);
        } else if (found.withdrawalsSuspended() && isIdle() && exchange.timeMs() - 1_000 >= asset.solventSinceMs) {
            model.tally.add("ADL-5", "suspended until an overdue visit");
        }
    }

    private void checkPositions(final Market market, final boolean isIdle) {
        long sum = 0;
        for (final Position position : market.positions.values()) {
            equal("size", market.quantity(position.size), exchange.engine().position(position.unit.account, market.id));
            equal("F3", Long.signum(position.size), Long.signum(position.cost));
            sum += position.size;
            if (isIdle) {
                equal("FND-5 unsettled funding", 0, position.owed());
                position.checkpoint = market.funding.index;
                require(position.unit == position.cross || !position.isEmpty() || position.unit.wallet <= 0,
                    "MGN-9 a wallet was not returned", position);
                require(!position.orderMargin.isDue || position.orderMargin.releasable() == 0,
                    "MGN-9 margin was not returned", position.orderMargin);
            }
            position.orderMargin.forgetIfUnused();
        }
        equal("F1", 0, sum);
        if (isIdle) {
            equal("FND-5 pool", 0, market.funding.pool);
            require(market.isSettling ? market.isSettled : market.nowMs < market.funding.nextMs, "overdue", market);
            require(market.published.priced() == market.isPriced() && market.published.paused() == market.isPaused,
                "the published status is outdated", market.published);
        }
    }

    private void checkMoney(final Asset asset) {
        final MatchingEngine engine = exchange.engine();
        long customers = asset.spentOnSpot;
        long isolated = 0;
        long costs = 0;
        long pools = 0;
        for (final Unit unit : asset.crossUnits.values()) {
            equal("balance", unit.wallet + unit.held, engine.balance(unit.account, asset.id));
            customers += unit.wallet + unit.held;
        }
        for (final Market market : asset.markets) {
            pools += market.funding.pool;
            for (final Position position : market.positions.values()) {
                isolated += position.unit == position.cross ? 0 : position.unit.wallet;
                costs += position.cost;
            }
        }
        equal("isolated wallets", isolated, engine.balance(Perpetuals.ISOLATED_ACCOUNT, asset.id));
        equal("clearing account", -costs, engine.balance(Perpetuals.CLEARING_ACCOUNT, asset.id));
        equal("funding pools", pools, engine.balance(Perpetuals.POOL_ACCOUNT, asset.id));
        equal("insurance fund", asset.fund, engine.balance(Perpetuals.FUND_ACCOUNT, asset.id));
        equal("fee account", asset.fees, engine.balance(Balances.FEE_ACCOUNT, asset.id));
        require(asset.fund >= 0, "LIQ-5", asset.fund);
        equal("F2", engine.venue().outstanding(asset.id),
            customers + isolated - costs + asset.fees + asset.fund + pools);
    }
}
