package io.everbook.engine.extension;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.Ownership;
import io.everbook.engine.book.PriceTests;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.extension.host.Host;
import io.everbook.engine.extension.host.Request;
import io.everbook.engine.extension.host.Requests;
import io.everbook.engine.order.Activations;
import io.everbook.engine.order.RequestedOrders;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.engine.trade.Scheduler;
import io.everbook.engine.work.Frame;
import io.everbook.engine.work.Step;
import io.everbook.protocol.EndReason;

/** Carries out the requests of a committed call in order (EXT-7, EXT-8). */
public final class RequestRunner {
    /** The variables of the step that applies prices: the trigger that was tested last, or 0. */
    private static final int APPLIED = 0;
    /** Whether the index was applied together with the mark, and the index before that. */
    private static final int IS_PAIR = 1;
    private static final int PREVIOUS_INDEX = 2;

    private final EngineState state;
    private final Requests requests;
    private final RequestedOrders orders;
    private final BulkCancellations bulkCancels;
    private final Activations activations;
    private final Scheduler scheduler;

    /** Registers the step that applies prices. */
    public RequestRunner(
        final EngineState state,
        final Requests requests,
        final RequestedOrders orders,
        final BulkCancellations bulkCancels,
        final Activations activations,
        final Scheduler scheduler) {
        this.state = state;
        this.requests = requests;
        this.orders = orders;
        this.bulkCancels = bulkCancels;
        this.activations = activations;
        this.scheduler = scheduler;
        scheduler.on(Step.APPLY_PRICES, this::applyNextPrice);
    }

    void run(final Host host) {
        final int count = requests.drain();
        // The requests of a call that failed are dropped. A fault in one request does not stop the others.
        final boolean isCommitted = !host.hasFailed();
        for (int place = 0; place < count && isCommitted; place++) {
            final Request request = requests.at(place);
            switch (request.kind) {
                case OWN -> own(host, request);
                case PRICES -> setPrices(request.instrument, request.price, request.index);
                case CANCEL -> cancel(request);
                case ORDER -> orders.enter(request);
                default -> orders.book(request);
            }
        }
    }

    private void own(final Host host, final Request request) {
        host.stored().own(request.instrument, request.clears);
        if (request.clears && !state.ledger().isKept()) {
            // Without a risk policy, a snapshot holds the funds of orders only if a fee rate is set.
            state.ledger().charge(0, 0, 0, 0);
        }
    }

    private void cancel(final Request request) {
        final int key = state.accounts().keyOf(request.account);
        if (key != Accounts.NONE) {
            // Tied orders need no margin, and protect whatever a liquidation leaves of the position (TPS-4).
            final int kept = request.reason == EndReason.LIQUIDATION ? SpecialTerms.TIED : 0;
            bulkCancels.sweepAccount(key, request.instrument, request.reason, kept);
            bulkCancels.notifyOwners();
        }
    }

    private void setPrices(final Instrument instrument, final long mark, final long index) {
        final PriceTests tests = instrument.ownership().tests();
        instrument.ownership().offer(mark, index);
        if (!instrument.isFrozen() && !tests.rests(state.timeNs())) {
            scheduler.applyPrices(instrument);
        } else if (state.has(Feature.PACED_PRICES)) {
            tests.due(true);
            state.setPriceTimer(instrument);
        } else {
            state.work().taskOf(instrument).append(Step.APPLY_PRICES);
        }
    }

    /** Tests the mark, then the index. Before WRK-4, it starts again if newer prices have arrived meanwhile. */
    private void applyNextPrice(final Instrument instrument, final Frame frame) {
        final Ownership prices = instrument.ownership();
        if (frame.get(APPLIED) == SpecialTerms.ON_INDEX && (frame.is(IS_PAIR) || prices.isUpToDate())) {
            state.work().task().pop();
            return;
        }
        final int trigger = frame.get(APPLIED) == SpecialTerms.ON_MARK ? SpecialTerms.ON_INDEX : SpecialTerms.ON_MARK;
        frame.set(APPLIED, trigger);
        if (frame.is(IS_PAIR)) {
            activations.pushPrice(instrument, trigger, frame.get(PREVIOUS_INDEX));
            return;
        }
        final long previous = instrument.triggerPrice(trigger);
        prices.apply(trigger);
        if (trigger == SpecialTerms.ON_MARK && state.has(Feature.PACED_PRICES)) {
            frame.set(IS_PAIR, true).set(PREVIOUS_INDEX, instrument.triggerPrice(SpecialTerms.ON_INDEX));
            prices.apply(SpecialTerms.ON_INDEX);
        }
        activations.pushPrice(instrument, trigger, previous);
    }
}
