package io.everbook.engine;

import io.everbook.api.internal.Internal;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.state.EngineState;

import java.util.ArrayList;
import java.util.List;

/**
 * A live view of the auctions that the engine has started, or could not end when they were due. Read it on the engine's
 * thread between commands.
 *
 * @hidden
 */
@Internal
public final class AuctionView {
    private final EngineState state;

    /**
     * Creates a view.
     *
     * @param engine the engine to read.
     */
    public AuctionView(final MatchingEngine engine) {
        state = engine.money().state();
    }

    /** {@return a count that grows whenever {@link #unplanned} may have changed} */
    public long changes() {
        return state.unplannedAuctions().changes();
    }

    /**
     * {@return the ids of the instruments in such an auction, in the order of their definition}
     *
     * @param limit the most ids to return.
     */
    public List<Integer> unplanned(final int limit) {
        final List<Integer> ids = new ArrayList<>();
        for (int slot = 0; slot < state.instruments().count() && ids.size() < limit; slot++) {
            final Instrument instrument = state.instruments().at(slot);
            if (state.unplannedAuctions().contains(instrument)) {
                ids.add(instrument.id());
            }
        }
        return ids;
    }
}
