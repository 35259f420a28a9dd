package io.everbook.perpetuals.market;

import io.everbook.api.extension.CommandView;
import io.everbook.perpetuals.state.Field;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.wire.Setting;
import io.everbook.protocol.Reason;

/** Defines perpetuals and changes their settings. A rejection rolls back what has been written. */
public final class Definitions {
    private final Store store;
    private final MarketClock clock;
    private final Sources sources;

    /** Creates the rules over a store. */
    public Definitions(final Store store) {
        this.store = store;
        clock = new MarketClock(store);
        sources = new Sources(store);
    }

    /** Decides DefinePerpetual. */
    public Reason define(final CommandView command) {
        if (command.instrument() == 0) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        if (store.markets().find(command.instrument()) != null) {
            return Reason.ALREADY_DEFINED;
        }
        final Reason refusal = store.host().own(command.instrument(), true);
        if (refusal != Reason.NONE) {
            return refusal;
        }
        final Market market = store.markets().add(command.instrument());
        store.assets().add(market.asset());
        return configure(market, command);
    }

    /** Decides ChangePerpetual. */
    public Reason change(final Market market, final CommandView command) {
        if (market.hasEnded()) {
            return Reason.WRONG_STATE;
        }
        clock.beforeChange(market);
        market.requestSweep();
        return configure(market, command);
    }

    /** Checks NUM-4 for the settings and for the sizes and prices that have been in use. */
    public static Reason checkRanges(final Market market) {
        final long lots = Math.max(market.maxLots(), market.get(Field.PEAK_LOTS));
        final boolean fits = market.listing().minPrice() > 0 && market.maxLots() > 0 && lots <= market.capacity();
        return fits ? Reason.NONE : Reason.INVALID_COMBINATION;
    }

    private Reason configure(final Market market, final CommandView command) {
        if (Setting.findProblem(command::value) != null) {
            return Reason.INVALID_FIELD;
        }
        market.configure(command);
        final long intervalMs = market.get(Setting.INTERVAL_MS);
        market.set(Field.NEXT_FUNDING_MS, (store.nowMs() / intervalMs + 1) * intervalMs);
        if (market.isPriced()) {
            market.set(Field.PRICED_UNTIL_MS, sources.quorumUntilMs(market));
        }
        clock.afterChange(market);
        return checkRanges(market);
    }
}
