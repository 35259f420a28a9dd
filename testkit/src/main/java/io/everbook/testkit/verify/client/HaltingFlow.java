package io.everbook.testkit.verify.client;

import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.Command;
import io.everbook.api.MassCancel;
import io.everbook.protocol.InstrumentState;
import io.everbook.testkit.flow.OrderFlow;

import java.util.List;

/**
 * A repeating cycle of operator commands: set an instrument to cancel-only, cancel one session's orders, halt the
 * instrument, and reopen it with an auction.
 */
final class HaltingFlow implements OrderFlow {
    private static final int STEPS = 6;
    private final ChangeInstrumentState change = new ChangeInstrumentState();
    private final MassCancel massCancel = new MassCancel();
    private final List<Integer> traders;
    private int step;

    HaltingFlow(final List<Integer> traders) {
        this.traders = traders;
    }

    @Override
    public Command<?> next() {
        final int round = step / STEPS;
        return switch (step++ % STEPS) {
            case 0 -> change(InstrumentState.CANCEL_ONLY);
            case 1 -> massCancel.targetSession(traders.get(round % traders.size()));
            case 2 -> change(InstrumentState.HALTED);
            case 3 -> change(InstrumentState.OPENING_AUCTION);
            default -> change(InstrumentState.CONTINUOUS);
        };
    }

    private Command<?> change(final InstrumentState state) {
        return change.instrument(Market.HALTED_INSTRUMENT).state(state);
    }

    @Override
    public long tag() {
        return 0;
    }
}
