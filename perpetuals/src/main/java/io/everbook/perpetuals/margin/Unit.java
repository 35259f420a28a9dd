package io.everbook.perpetuals.margin;

import io.everbook.api.extension.Table;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.state.Holdings;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.TableId;

/** Adds up a unit (MGN-1 to MGN-4, MGN-6). It is reused, and must be loaded in each call and after each change. */
public final class Unit {
    private final Margins margins = new Margins();
    private final Store store;
    private final Holdings holdings;
    private final FundingPayments funding;
    private int account;
    private int first;
    private long key;
    private long wallet;
    private long unrealised;
    private long owed;
    private long maintenance;

    /** Creates a calculator over a store. */
    public Unit(final Store store) {
        this.store = store;
        holdings = store.holdings();
        funding = new FundingPayments(store);
    }

    public static long crossKey(final int account, final int asset) {
        return TableId.key(account, -asset);
    }

    public static long isolatedKey(final int account, final Market market) {
        return TableId.key(account, market.id());
    }

    /** Loads the unit that backs an account's trading in an instrument. */
    public Unit load(final int owner, final Market market) {
        return load(owner, market, holdings.find(owner, market));
    }

    /** Does the same for a holding that has been looked up, which may be NONE. */
    public Unit load(final int owner, final Market market, final int holding) {
        return holdings.isIsolated(holding)
            ? sum(isolatedKey(owner, market), holding, holdings.wallet(holding))
            : loadCross(owner, market.asset());
    }

    /** Loads a unit by its key. One that no longer exists is empty. */
    public Unit load(final long unitKey) {
        final int owner = TableId.upper(unitKey);
        if ((int) unitKey < 0) {
            return loadCross(owner, -(int) unitKey);
        }
        final int holding = holdings.find(owner, store.markets().find((int) unitKey));
        return sum(unitKey, holdings.isIsolated(holding) ? holding : Table.NONE, holdings.wallet(holding));
    }

    /** Loads an account's cross unit. */
    public Unit loadCross(final int owner, final int asset) {
        return sum(crossKey(owner, asset), holdings.firstCross(owner, asset), store.host().available(owner, asset));
    }

    private Unit sum(final long unitKey, final int firstHolding, final long balance) {
        key = unitKey;
        account = TableId.upper(unitKey);
        first = firstHolding;
        wallet = balance;
        unrealised = 0;
        owed = 0;
        maintenance = 0;
        for (int holding = first; holding != Table.NONE; holding = holdings.next(holding)) {
            if (holdings.size(holding) != 0) {
                final Market market = holdings.market(holding);
                unrealised += holdings.unrealised(market, holding);
                owed += funding.owed(market, holding);
                maintenance += margins.maintenance(market, holdings.size(holding));
            }
        }
        return this;
    }

    /** Returns the key that identifies the unit. */
    public long key() {
        return key;
    }

    public int account() {
        return account;
    }

    /** Returns the instrument of an isolated unit, or 0. */
    public int instrument() {
        return Math.max(0, (int) key);
    }

    /** Returns the first holding, or NONE. */
    public int first() {
        return first;
    }

    /** Returns whether the account's orders in an instrument belong to this unit. */
    public boolean backs(final Market market) {
        final boolean isolated = holdings.isIsolated(holdings.find(account, market));
        return key == (isolated ? isolatedKey(account, market) : crossKey(account, market.asset()));
    }

    /** Returns W. */
    public long wallet() {
        return wallet;
    }

    /** Returns the unrealised profit. */
    public long unrealised() {
        return unrealised;
    }

    /** Returns the funding that has not been booked yet. */
    public long fundingOwed() {
        return owed;
    }

    /** Returns E. */
    public long equity() {
        return Exact.sum(wallet, unrealised - owed);
    }

    /** Returns E at the worse of each mark and the one that is held back, which is what a customer can use (PRC-7). */
    public long usableEquity() {
        long equity = equity();
        final int start = store.heldMarks().isEmpty() ? Table.NONE : first;
        for (int holding = start; holding != Table.NONE; holding = holdings.next(holding)) {
            equity = Exact.sum(equity, -store.heldMarks().loss(holdings.market(holding), holdings.size(holding)));
        }
        return equity;
    }

    /** Returns MM. */
    public long maintenance() {
        return maintenance;
    }

    /** Returns whether there is a position. Each one needs some maintenance margin. */
    public boolean hasPositions() {
        return maintenance > 0;
    }

    /** Returns whether there is a position in any other instrument. */
    public boolean hasPositionOutside(final Market market) {
        return maintenance > margins.maintenance(market, holdings.size(holdings.find(account, market)));
    }

    /** Returns whether the unit is unsafe (LIQ-1). */
    public boolean isUnsafe() {
        return equity() < maintenance;
    }

    /** Computes IM. */
    public long initialMargin() {
        long sum = 0;
        for (int holding = first; holding != Table.NONE; holding = holdings.next(holding)) {
            final Market market = holdings.market(holding);
            final long exposure = Margins.exposure(market, account, holdings.size(holding));
            sum = Exact.sum(sum, Margins.initial(market, exposure, holdings.leverage(holding)));
        }
        return sum;
    }

    /** Computes PM. */
    public long positionMargin() {
        long sum = 0;
        for (int holding = first; holding != Table.NONE; holding = holdings.next(holding)) {
            sum += Margins.position(holdings.market(holding), holdings.size(holding), holdings.leverage(holding));
        }
        return sum;
    }

    /** Computes what may leave the unit (MGN-6). */
    public long withdrawable() {
        for (int holding = first; holding != Table.NONE; holding = holdings.next(holding)) {
            if (holdings.size(holding) != 0 && !holdings.market(holding).isPriced()) {
                return 0;
            }
        }
        final long margin = Math.max(initialMargin(), maintenance);
        return Math.max(0, Math.min(Exact.sum(wallet, -owed), Exact.sum(equity(), -margin)));
    }

    /** Computes what may leave the unit, less the gains that a deficit holds back (ADL-5). */
    public long free() {
        return Math.max(0, withdrawable() - heldGain());
    }

    /** Returns the gains that a cross unit must keep. Funding can be spent before it is booked, so it counts too. */
    public long heldGain() {
        final long pending = owed < 0 && Store.hasSafeguards(store.host()) ? -owed : 0;
        return (int) key < 0 ? store.gains().held(account, -(int) key, pending) : 0;
    }

    /** Returns whether a liquidation can close a position, or there is none. Before version 8, it needs all (LIQ-3). */
    public boolean mayBeLiquidated() {
        boolean closes = false;
        boolean waits = false;
        for (int holding = first; holding != Table.NONE; holding = holdings.next(holding)) {
            if (holdings.size(holding) != 0) {
                final boolean allows = holdings.market(holding).allowsLiquidation();
                closes |= allows;
                waits |= !allows;
            }
        }
        return !waits || closes && Store.hasSafeguards(store.host());
    }

    /** Returns an instrument in which the unit has a position and stops have yet to run, or null (LIQ-7). */
    public Market awaited() {
        for (int holding = first; holding != Table.NONE; holding = holdings.next(holding)) {
            if (holdings.size(holding) != 0 && holdings.market(holding).allowsLiquidation()
                && holdings.market(holding).awaitsStops()) {
                return holdings.market(holding);
            }
        }
        return null;
    }

    /** Finds the highest unsafe mark of a long position or the lowest of a short one, or returns 0 (LIQ-1). */
    public long liquidationPrice(final Market market, final long size) {
        final long otherMaintenance = maintenance - margins.maintenance(market, size);
        long found = 0;
        long low = 1;
        long high = size == 0 ? 0 : market.listing().maxPrice();
        while (low <= high) {
            final long price = (low + high) >>> 1;
            final boolean unsafe = Exact.sum(equity(), market.value(price - market.mark(), size))
                < otherMaintenance + margins.maintenance(market, price, size);
            found = unsafe ? price : found;
            if (unsafe == size > 0) {
                low = price + 1;
            } else {
                high = price - 1;
            }
        }
        return found;
    }
}
