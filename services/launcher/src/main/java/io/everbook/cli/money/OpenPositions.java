package io.everbook.cli.money;

import io.everbook.api.InstrumentDecimals;
import io.everbook.cli.support.Report;
import io.everbook.cli.support.VenueNames;
import io.everbook.engine.MatchingEngine;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.MarketStatus;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PerpetualsView;
import io.everbook.perpetuals.PositionStatus;
import io.everbook.protocol.NameKind;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Describes an engine's positions in perpetuals, and checks them against the ledger (F1, F2). */
final class OpenPositions {
    /** The names of the cells that {@link #of} returns. */
    static final String[] COLUMNS = {
        ">asset", ">instrument", ">size", ">entryPrice", ">mark", ">unrealised", ">fundingOwed", ">isolatedWallet"};

    private final MatchingEngine engine;
    private final Amounts amounts;
    private final PerpetualsView view;

    OpenPositions(final MatchingEngine engine, final Amounts amounts) {
        this.engine = engine;
        this.amounts = amounts;
        view = Perpetuals.view(engine.extensions().find(Perpetuals.ID));
    }

    /** Returns an account's positions, and its isolated wallets that have no position. A null asset selects all. */
    List<Object[]> of(final int account, final Integer onlyAsset) {
        final List<Object[]> rows = new ArrayList<>();
        for (final MarketStatus market : view == null || account <= 0 ? List.<MarketStatus>of() : view.markets()) {
            final int asset = market.asset();
            final PositionStatus position = view.position(account, market.instrument());
            if ((position.size() != 0 || position.isolatedWallet() != 0) && (onlyAsset == null || onlyAsset == asset)) {
                rows.add(new Object[] {amounts.asset(asset), name(market), quantity(market, position.size()),
                    price(market, position.entryPrice()), price(market, position.mark()),
                    amounts.text(asset, position.unrealised()), amounts.text(asset, position.fundingOwed()),
                    position.mode() == MarginMode.ISOLATED ? amounts.text(asset, position.isolatedWallet()) : null});
            }
        }
        return rows;
    }

    /** Prints the totals of each perpetual. Their unrealised profit is what the clearing account must hold. */
    void print(final Report report, final Consumer<String> faults) {
        if (view == null) {
            return;
        }
        final Section section =
            new Section(">instrument", ">asset", ">positions", ">long", ">short", ">mark", ">unrealised", ">pool");
        final Map<Integer, Long> profits = new HashMap<>();
        final Map<Integer, Long> pools = new HashMap<>();
        for (final MarketStatus market : view.markets()) {
            profits.merge(market.asset(), addRow(section, market, faults), Long::sum);
            pools.merge(market.asset(), market.pool(), Long::sum);
        }
        section.print(report, "perpetuals", "Open positions");
        compare(Perpetuals.CLEARING_ACCOUNT, profits, faults);
        compare(Perpetuals.POOL_ACCOUNT, pools, faults);
    }

    /** Returns the sum of the unrealised profit. */
    private long addRow(final Section section, final MarketStatus market, final Consumer<String> faults) {
        final int[] holders = view.holders(market.instrument());
        long longs = 0;
        long shorts = 0;
        long unrealised = 0;
        for (final int account : holders) {
            final PositionStatus position = view.position(account, market.instrument());
            longs += Math.max(0, position.size());
            shorts += Math.max(0, -position.size());
            unrealised += position.unrealised();
        }
        section.row(name(market), amounts.asset(market.asset()), holders.length, quantity(market, longs),
            quantity(market, shorts), price(market, market.mark()), amounts.text(market.asset(), unrealised),
            amounts.text(market.asset(), market.pool()));
        if (longs != shorts) {
            faults.accept("instrument " + name(market) + ": the long positions sum to " + quantity(market, longs)
                + ", but the short positions to " + quantity(market, shorts));
        }
        return unrealised;
    }

    private void compare(final int account, final Map<Integer, Long> sums, final Consumer<String> faults) {
        for (final int asset : engine.money().assets()) {
            final long found = engine.balance(account, asset);
            final long expected = sums.getOrDefault(asset, 0L);
            if (found != expected) {
                faults.accept("asset " + amounts.asset(asset) + ": account " + amounts.account(account) + " holds "
                    + amounts.text(asset, found) + ", but the positions require " + amounts.text(asset, expected));
            }
        }
    }

    private VenueNames.Named name(final MarketStatus market) {
        return amounts.names().of(NameKind.INSTRUMENT, market.instrument());
    }

    private String price(final MarketStatus market, final long units) {
        return VenueNames.decimal(units, decimals(market).price());
    }

    private String quantity(final MarketStatus market, final long units) {
        return VenueNames.decimal(units, decimals(market).quantity());
    }

    private InstrumentDecimals decimals(final MarketStatus market) {
        return engine.venue().instrument(market.instrument()).decimals();
    }
}
