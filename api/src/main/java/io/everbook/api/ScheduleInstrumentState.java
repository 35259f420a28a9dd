package io.everbook.api;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.ScheduleInstrumentStateEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Schedules a change of an instrument's state, replacing any previously scheduled change (STA-2).
 *
 * <p>The response is InstrumentStateScheduled or CommandRejected. The transition itself is reported later by
 * InstrumentStateChanged. The command requires the MARKET_OPS role.
 */
public final class ScheduleInstrumentState extends Command<ScheduleInstrumentState> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ScheduleInstrumentStateEncoder encoder = new ScheduleInstrumentStateEncoder();
    private InstrumentState state = InstrumentState.CONTINUOUS;
    private long atNs;

    /**
     * Creates the command with every field at its default.
     */
    public ScheduleInstrumentState() {
    }

    /**
     * Sets the state to enter.
     *
     * @param state the state.
     * @return this.
     */
    public ScheduleInstrumentState state(final InstrumentState state) {
        this.state = state;
        return this;
    }

    /**
     * Sets the time of the transition.
     *
     * @param atNs the engine time in nanoseconds since the Unix epoch, or 0, the default, to cancel the scheduled
     *     change.
     * @return this.
     */
    public ScheduleInstrumentState atNs(final long atNs) {
        this.atNs = atNs;
        return this;
    }

    @Override
    public int templateId() {
        return ScheduleInstrumentStateEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return ScheduleInstrumentStateEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .atNs(atNs)
            .state(state);
    }

    @Override
    ScheduleInstrumentState self() {
        return this;
    }
}
