package io.everbook.testkit.verify.check;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.EnumSet;
import java.util.Set;

/** Checks that sequences, timestamps, epochs and instrument states are consistent from one record to the next. */
final class OrderCheck {
    private static final Set<InstrumentState> TAKING_ORDERS =
        EnumSet.of(InstrumentState.CONTINUOUS, InstrumentState.OPENING_AUCTION, InstrumentState.POST_ONLY);

    private final Int2ObjectHashMap<InstrumentState> states = new Int2ObjectHashMap<>();
    private final Tally tally;
    private long sequence;
    private long timeNs;
    private long epoch;

    OrderCheck(final Tally tally) {
        this.tally = tally;
    }

    void accept(final ParsedRecord record) {
        final long before = sequence;
        tally.check(Invariant.I4, record.sequence() == before + 1 && record.view().timeNs() >= timeNs,
            () -> "sequence " + record.sequence() + " with time " + record.view().timeNs() + " follows sequence "
                + before + " with time " + timeNs);
        tally.check(Invariant.I6, record.view().epoch() >= epoch, () -> "sequence " + record.sequence() + " of epoch "
            + record.view().epoch() + " comes after epoch " + epoch);
        sequence = record.sequence();
        timeNs = record.view().timeNs();
        epoch = record.view().epoch();
        checkStates(record);
    }

    private void checkStates(final ParsedRecord record) {
        tally.checked(Invariant.I22, record.changed().size());
        states.putAll(record.changed());
        if (record.acceptedInstrument() != 0) {
            final InstrumentState state = states.get(record.acceptedInstrument());
            tally.check(Invariant.I22, TAKING_ORDERS.contains(state), () -> "sequence " + record.sequence()
                + ": an order entered instrument " + record.acceptedInstrument() + " in state " + state);
        }
        if (record.terminals() == 1 && record.terminal().reason() == Reason.WRONG_STATE.value()) {
            tally.check(Invariant.I22, states.values().stream().anyMatch(state -> state != InstrumentState.CONTINUOUS),
                () -> "sequence " + record.sequence() + ": rejected WRONG_STATE while all instruments trade");
        }
    }
}
