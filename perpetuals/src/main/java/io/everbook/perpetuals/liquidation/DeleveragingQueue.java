package io.everbook.perpetuals.liquidation;

import io.everbook.perpetuals.margin.Unit;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.state.Holdings;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;

/** Finds a position's place in the order of ADL-2, without changing anything. */
public final class DeleveragingQueue {
    /** Bounds the cost of a query. A larger instrument is sampled at even distances. */
    private static final int MAX_READS = 1_024;
    private static final int SCRAMBLE = 0x9E37_79B9;

    private final Holdings holdings;
    private final Rankings rankings;
    private final Unit unit;

    /** Creates the reader over a store. */
    public DeleveragingQueue(final Store store) {
        holdings = store.holdings();
        rankings = new Rankings(store);
        unit = new Unit(store);
    }

    /** Receives a place. */
    @FunctionalInterface
    public interface Place<T> {
        /** Takes the numbers of the other positions of the same side that come before and after it. */
        T of(int ahead, int behind);
    }

    /** Returns the place of a holding that has a position. */
    public <T> T find(final Market market, final int holding, final Place<T> result) {
        final int stride = (int) Exact.ceilDiv(market.slotLimit(), MAX_READS);
        final long score = score(market, holding);
        int ahead = 0;
        int behind = 0;
        for (int slot = 0; slot < market.slotLimit(); slot += stride) {
            // Neighbours are often the two sides of a trade, so a fixed offset could miss one side altogether.
            final int other = market.holdingAt(slot + (slot * SCRAMBLE >>> Short.SIZE) % stride);
            if (other != holding && Long.signum(holdings.size(other)) == Long.signum(holdings.size(holding))) {
                final boolean isAhead = precedes(other, score(market, other), holding, score);
                ahead += isAhead ? stride : 0;
                behind += isAhead ? 0 : stride;
            }
        }
        return result.of(ahead, behind);
    }

    /** A unit without equity is never deleveraged, and so comes last. */
    private long score(final Market market, final int holding) {
        final long equity = unit.load(holdings.account(holding), market, holding).equity();
        return equity > 0 ? rankings.score(market, holding, equity) : Long.MIN_VALUE;
    }

    private boolean precedes(final int one, final long itsScore, final int other, final long othersScore) {
        if (itsScore != othersScore) {
            return itsScore > othersScore;
        }
        final long larger = Math.abs(holdings.size(one)) - Math.abs(holdings.size(other));
        return larger != 0 ? larger > 0 : holdings.account(one) < holdings.account(other);
    }
}
