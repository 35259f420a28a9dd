package io.everbook.perpetuals.liquidation;

import io.everbook.api.extension.Table;
import io.everbook.perpetuals.margin.Margins;
import io.everbook.perpetuals.margin.Unit;
import io.everbook.perpetuals.state.Holdings;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.TableId;
import io.everbook.perpetuals.state.Variables;

/** Offers each position of a unit once in an attempt, by falling maintenance margin and then by instrument (LIQ-3). */
final class ClosingOrder {
    private enum Name { ATTEMPT }

    private final Margins margins = new Margins();
    private final Holdings holdings;
    private final Variables<Name> state;

    ClosingOrder(final Store store) {
        holdings = store.holdings();
        state = new Variables<>(store.host(), TableId.ATTEMPT, Name.values());
    }

    /** Begins an attempt, in which no position has been tried. */
    void restart() {
        state.add(Name.ATTEMPT, 1);
    }

    void markTried(final int holding) {
        holdings.attempt(holding, state.get(Name.ATTEMPT));
    }

    void retry(final int holding) {
        holdings.attempt(holding, 0);
    }

    /** Returns the first holding that can be closed and has not been tried, or NONE. */
    int next(final Unit unit) {
        int best = Table.NONE;
        long largest = 0;
        for (int holding = unit.first(); holding != Table.NONE; holding = holdings.next(holding)) {
            if (holdings.size(holding) != 0 && holdings.attempt(holding) != state.get(Name.ATTEMPT)
                && holdings.market(holding).allowsLiquidation()) {
                final Market market = holdings.market(holding);
                final long margin = margins.maintenance(market, holdings.size(holding));
                if (margin > largest || margin == largest && market.id() < holdings.market(best).id()) {
                    best = holding;
                    largest = margin;
                }
            }
        }
        return best;
    }
}
