package io.everbook.engine.trade;

import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.api.internal.Feature;
import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderRow;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.book.Stops;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.extension.store.ExtensionStates;
import io.everbook.engine.policy.Exposure;
import io.everbook.engine.policy.OrderRates;
import io.everbook.engine.policy.PolicyFaults;
import io.everbook.engine.policy.SpotReserve;
import io.everbook.engine.risk.BalanceTable;
import io.everbook.engine.risk.Ledger;
import io.everbook.engine.risk.OpenQuantities;
import io.everbook.engine.risk.OrderFunds;
import io.everbook.engine.risk.Position;
import io.everbook.engine.risk.Positions;
import io.everbook.engine.risk.ProportionalFees;
import io.everbook.engine.risk.SpotRisk;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.PolicyKind;
import io.everbook.protocol.Side;

/**
 * Maintains the reserves that the risk policy requires for open orders (RSK-1, RSK-2). The legs of an OCO pair share
 * the larger of their reserves, and a pending leg has none. In an
 * instrument that an extension clears, it maintains the {@link OpenOrderSums} instead.
 */
public final class Reserves {
    private static final long NONE = RiskOrder.NO_PRICE;
    private static final int BUY = Side.BUY.value();

    private final EngineState state;
    private final OrderSlab slab;
    private final SpecialTerms specials;
    private final Ledger ledger;
    private final OrderFunds funds;
    private final BalanceTable balances;
    private final RiskPolicy policy;
    private final OrderLists lists;
    private final Exposure exposure;
    private final PolicyFaults faults;
    private final OpenQuantities open;
    private final OpenOrderSums sums;
    private final ExtensionStates extensions;
    private final Positions positions;
    private final boolean isSpot;

    /** Counts again what accounts have open, where a policy asks for it. */
    public Reserves(final EngineState state) {
        this.state = state;
        this.slab = state.slab();
        this.specials = state.orders().specials();
        this.ledger = state.ledger();
        this.funds = ledger.funds();
        this.balances = ledger.balances();
        this.policy = ledger.policy();
        this.lists = new OrderLists(state.orders());
        this.exposure = new Exposure(state.fees(), state.open());
        this.faults = state.policyFaults();
        this.open = state.open();
        this.positions = ledger.allPositions();
        sums = new OpenOrderSums(state);
        extensions = state.extensions();
        isSpot = policy instanceof SpotRisk && state.fees() instanceof ProportionalFees;
        if (policy != null || extensions.count() > 0) {
            countAll();
        }
    }

    /** Rebuilds the counts after a snapshot is restored. */
    private void countAll() {
        for (int order = 0; order < slab.used(); order++) {
            if (slab.isLive(order)) {
                count(order, isIdle(order));
                enterPosition(order);
            }
        }
    }

    private void count(final int order, final boolean idle) {
        if (isCleared(order)) {
            sums.update(position(order), order, !idle && !waits(order) && !specials.has(order, SpecialTerms.REDUCES));
        } else if (open != null) {
            open.count(order, state.accounts().idOf(slab.account(order)), instrument(order).id(), slab.side(order),
                idle ? 0 : slab.leaves(order));
        }
    }

    private void enterPosition(final int order) {
        if (ledger.positions() != null || isCleared(order)) {
            positions.enter(position(order), order, specials.has(order, SpecialTerms.REDUCES));
        }
    }

    /** Returns the position of an order's account in its instrument, if the engine keeps positions. */
    Position position(final int order) {
        return positions.of(state.accounts().idOf(slab.account(order)), instrument(order).id());
    }

    private boolean isCleared(final int order) {
        return extensions.count() > 0 && instrument(order).isCleared();
    }

    /** {@return whether the risk and fee policies are the built-in ones of a spot exchange} */
    public boolean isSpot() {
        return isSpot;
    }

    /** {@return what orders contribute to the sums that extensions read} */
    public OpenOrderSums sums() {
        return sums;
    }

    /** Starts tracking an order's reserve, and fixes its fee rates. */
    public void enter(final int order) {
        if (ledger.isKept()) {
            final int account = state.accounts().idOf(slab.account(order));
            funds.enter(order,
                OrderRates.of(ledger, account, instrument(order), slab.side(order)));
            price(order);
            enterPosition(order);
        }
    }

    /** Starts tracking a plain limit order whose rates and reserve the built-in spot policy has just computed. */
    public void enter(final int order, final long rates, final int asset, final int balance, final long amount) {
        final long row = slab.editRow(order);
        OrderFunds.begin(row, rates, OrderRow.price(row), amount, OrderFunds.assetWord(asset, balance));
        balances.reserveIn(balance, amount);
    }

    /** Reserves what an amended order needs now. */
    public void reprice(final int order) {
        if (policy != null || isCleared(order)) {
            if (!isCalled(order)) {
                price(order);
            }
            update(order);
            if (isCleared(order)) {
                sums.report(position(order), order);
            }
        }
    }

    /** Whether it is a market order of an auction, which keeps its reserve's price whatever becomes of the band. */
    private boolean isCalled(final int order) {
        return slab.isMarket(order) && !waits(order);
    }

    /** Finds the price that an order is reserved at from now on. */
    public void price(final int order) {
        funds.set(order, OrderFunds.PRICE, worstPrice(order));
    }

    /** Reserves what an order needs now. */
    public void update(final int order) {
        final long row = slab.editRow(order);
        final long price = OrderRow.funds(row, OrderFunds.PRICE);
        if (!isPlainSpot(row) || price <= 0 || !lower(row, OrderRow.leaves(row) == 0 ? 0 : SpotReserve.of(
            state.instruments().at(OrderRow.instrument(row)), OrderRow.side(row), price, OrderRow.leaves(row),
            OrderRow.funds(row, OrderFunds.RATES)))) {
            askPolicy(order);
        }
    }

    /** Whether an order's reserve concerns nothing but one known balance. */
    private boolean isPlainSpot(final long row) {
        return isSpot && !OrderRow.isAnyOf(row, OrderSlab.SPECIAL | OrderSlab.WITHDRAWN)
            && OrderFunds.balanceRow(row) != BalanceTable.NO_ROW && !balances.isWatched();
    }

    /** Lowers such a reserve, which cannot overflow. Returns false if the amount is higher. */
    private boolean lower(final long row, final long amount) {
        final long change = amount - OrderRow.funds(row, OrderFunds.RESERVED);
        if (change <= 0) {
            balances.reserveIn(OrderFunds.balanceRow(row), change);
            OrderRow.funds(row, OrderFunds.RESERVED, amount);
        }
        return change <= 0;
    }

    private void askPolicy(final int order) {
        if (isCleared(order)) {
            count(order, isIdle(order));
            positions.changed(position(order));
        } else if (policy != null) {
            final int raised = faults.raised();
            final long need = need(order);
            final int partner = partner(order);
            if (partner != OrderSlab.NONE && state.has(Feature.CHECKED_AMOUNTS)) {
                // Otherwise both shares would count for a moment, and their sum might not fit.
                hold(partner, 0);
            }
            hold(order, need);
            if (ledger.positions() != null) {
                positions.changed(position(order));
            }
            if (partner != OrderSlab.NONE) {
                hold(partner, Math.max(0, need(partner) - need));
            }
            if (faults.raised() != raised) {
                faults.halt(instrument(order).id());
            }
        }
    }

    /** Reserves more for an order, until its next update. */
    public void add(final int order, final long amount) {
        exposure(order);
        hold(order, funds.get(order, OrderFunds.RESERVED) + amount);
    }

    void release(final int order, final long row) {
        if (isPlainSpot(row)) {
            lower(row, 0);
        } else if (isCleared(order)) {
            final Position position = position(order);
            positions.leave(position, order, specials.has(order, SpecialTerms.REDUCES));
            sums.ended(position, order);
        } else if (policy != null) {
            hold(order, 0);
            count(order, true);
            if (ledger.positions() != null) {
                positions.leave(position(order), order, specials.has(order, SpecialTerms.REDUCES));
            }
        }
    }

    /** Returns the amount reserved for an order and for the other leg of its pair. */
    public long held(final int order) {
        final int partner = partner(order);
        return funds.get(order, OrderFunds.RESERVED)
            + (partner == OrderSlab.NONE ? 0 : funds.get(partner, OrderFunds.RESERVED));
    }

    /** Returns the part of that amount that is in the given asset. */
    public long held(final int order, final int asset) {
        return heldAlone(order, asset) + heldAlone(partner(order), asset);
    }

    private long heldAlone(final int order, final int asset) {
        return order != OrderSlab.NONE && OrderFunds.asset(slab.row(order)) == asset
            ? funds.get(order, OrderFunds.RESERVED) : 0;
    }

    /** {@return the other order of a pair, with which it shares a reserve; NONE: there is none} */
    public int partner(final int order) {
        return slab.isAnyOf(order, OrderSlab.SPECIAL) && lists.isInList(order) && lists.role(order) == OrderLists.OCO
            ? lists.partner(order)
            : OrderSlab.NONE;
    }

    private long need(final int order) {
        final boolean idle = isIdle(order);
        count(order, idle);
        return idle ? 0 : reserve(order);
    }

    private boolean isIdle(final int order) {
        return slab.leaves(order) == 0 || slab.isAnyOf(order, OrderSlab.WITHDRAWN) || isPending(order);
    }

    /** If the policy fails, the current reserve is kept. */
    private long reserve(final int order) {
        final int raised = faults.raised();
        final long amount = policy.reserve(exposure(order));
        return faults.raised() == raised ? amount : funds.get(order, OrderFunds.RESERVED);
    }

    private int asset(final int before) {
        final int raised = faults.raised();
        final int asset = policy.reservedAsset(exposure);
        return faults.raised() == raised ? asset : before;
    }

    /** Whether it waits for another order to fill, and so has no reserve. */
    public boolean isPending(final int order) {
        return slab.isAnyOf(order, OrderSlab.SPECIAL) && lists.role(order) == OrderLists.PENDING;
    }

    /** Whether an order waits for a trade, or for another order to fill. */
    public boolean waits(final int order) {
        return slab.isAnyOf(order, OrderSlab.SPECIAL)
            && (OrderTerms.isStop((int) specials.get(order, SpecialTerms.TYPE)) || isPending(order));
    }

    private Exposure exposure(final int order) {
        return exposure.of(state.accounts().idOf(slab.account(order)), instrument(order), slab.side(order),
                slab.leaves(order))
            .of(order)
            .waits(waits(order))
            .at(funds.get(order, OrderFunds.PRICE), funds.get(order, OrderFunds.RATES));
    }

    /** If the amount is not 0, the order must be the one that was last exposed to the policy. */
    private void hold(final int order, final long amount) {
        final int assetBefore = OrderFunds.asset(slab.row(order));
        final int asset = amount == 0 ? assetBefore : asset(assetBefore);
        if (asset != assetBefore) {
            if (!setReserve(order, 0)) {
                return;
            }
            funds.asset(order, asset, BalanceTable.NO_ROW);
        }
        setReserve(order, amount);
    }

    /** A policy whose reserves add up to more than 63 bits has failed, and the order keeps the reserve it had. */
    private boolean setReserve(final int order, final long amount) {
        final long change = amount - funds.get(order, OrderFunds.RESERVED);
        final int row = OrderFunds.balanceRow(slab.row(order));
        if (change == 0 || row != BalanceTable.NO_ROW && balances.tryReserveIn(row, change)
            || reserveByKey(order, change)) {
            funds.set(order, OrderFunds.RESERVED, amount);
            return true;
        }
        return false;
    }

    private boolean reserveByKey(final int order, final long change) {
        final int account = state.accounts().idOf(slab.account(order));
        final int asset = OrderFunds.asset(slab.row(order));
        if (!balances.tryReserve(account, asset, change)) {
            faults.raise(PolicyKind.RISK, instrument(order).id(),
                new ArithmeticException("the reserves of account " + account + " in asset " + asset + " overflow"));
            return false;
        }
        funds.asset(order, asset, balances.row(account, asset));
        return true;
    }

    private long worstPrice(final int order) {
        if (!slab.isMarket(order)) {
            return slab.price(order);
        }
        if (isCleared(order)) {
            return OpenOrderSums.auctionPrice(instrument(order), slab.side(order));
        }
        return slab.isAnyOf(order, OrderSlab.SPECIAL)
            ? worstPrice(instrument(order), slab.side(order), (int) specials.get(order, SpecialTerms.TYPE),
                specials.get(order, SpecialTerms.STOP_PRICE), specials.get(order, SpecialTerms.PROTECTION),
                specials.get(order, SpecialTerms.RESTS) == 1)
            : worstPrice(instrument(order), slab.side(order), OrderTerms.MARKET, NONE, NONE, false);
    }

    /** The highest price that an order without a limit may be bought at, if it is known before it runs (RSK-2). */
    public static long worstPrice(
        final Instrument instrument,
        final int side,
        final int type,
        final long stopPrice,
        final long protection,
        final boolean rests) {
        if (side != BUY) {
            return NONE;
        }
        if (OrderTerms.isStop(type)) {
            return protection == NONE || Stops.isTrailing(type) ? NONE : OrderTerms.sum(stopPrice, protection);
        }
        if (instrument.isCollecting()) {
            final int band = instrument.rules().entryBand();
            final long reference = instrument.reference();
            return band == 0 || reference == NONE ? NONE : InstrumentRules.upper(reference, band);
        }
        final BookSide offers = instrument.book().opposite(side);
        return rests && offers.depth() > 0 ? OrderTerms.sum(offers.bestPrice(), protection) : NONE;
    }

    private Instrument instrument(final int order) {
        return state.instruments().at(slab.instrument(order));
    }
}
