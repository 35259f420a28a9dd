package io.everbook.perpetuals.margin;

import io.everbook.api.extension.Purpose;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.math.Int128;
import io.everbook.perpetuals.state.Field;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.wire.Ids;

import static io.everbook.perpetuals.math.Exact.MILLION;

/** Settles positions against their instrument's funding pool (FND-4, FND-5). */
public final class FundingPayments {
    private final Int128 index = new Int128();
    private final Int128 checkpoint = new Int128();
    private final Store store;

    /** Creates the rules over a store. */
    public FundingPayments(final Store store) {
        this.store = store;
    }

    /** Returns what a position owes, which is negative if it will receive money. */
    public long owed(final Market market, final int holding) {
        final Int128 owed = unsettled(market, holding);
        if (owed.signum() == 0) {
            return 0;
        }
        owed.multiply(store.holdings().size(holding)).divideCeil(MILLION);
        return Exact.clamp(owed.toLong(), Market.MAX_VALUE);
    }

    /** Books what a position owes. */
    public void settle(final Market market, final int holding) {
        if (unsettled(market, holding).signum() == 0) {
            return;
        }
        final int account = store.holdings().account(holding);
        final long owed = owed(market, holding);
        final long received = store.wallets().credit(Ids.POOLS, account, market, holding, -owed, Purpose.FUNDING);
        store.holdings().moveCheckpoint(holding, market.get(Field.FUNDING_INDEX, index));
        if (received != 0) {
            market.add(Field.POOL, -received);
            store.gains().add(account, market, received);
            store.events().fundingSettled(market, holding, received);
        }
    }

    /** Gives the insurance fund what rounding has left in the pool. All positions must be settled. */
    public void emptyPool(final Market market) {
        final long rest = Math.max(0, market.get(Field.POOL));
        market.add(Field.POOL, -store.wallets().move(Ids.POOLS, Ids.FUND, market, rest, Purpose.INSURANCE));
    }

    private Int128 unsettled(final Market market, final int holding) {
        return market.get(Field.FUNDING_INDEX, index).subtract(store.holdings().checkpoint(holding, checkpoint));
    }
}
