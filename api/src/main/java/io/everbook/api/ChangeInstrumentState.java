package io.everbook.api;

import io.everbook.protocol.ChangeInstrumentStateEncoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Changes the trading state of an instrument (STA-1).
 *
 * <p>The response is InstrumentStateChanged, followed by the auction's trades if the transition ends an auction. If the
 * transition is not allowed (STA-2), the response is CommandRejected. The command requires the MARKET_OPS role.
 */
public final class ChangeInstrumentState extends Command<ChangeInstrumentState> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ChangeInstrumentStateEncoder encoder = new ChangeInstrumentStateEncoder();
    private InstrumentState state = InstrumentState.CONTINUOUS;

    /**
     * Creates the command with every field at its default.
     */
    public ChangeInstrumentState() {
    }

    /**
     * Sets the state to enter.
     *
     * @param state the state.
     * @return this.
     */
    public ChangeInstrumentState state(final InstrumentState state) {
        this.state = state;
        return this;
    }

    @Override
    public int templateId() {
        return ChangeInstrumentStateEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return ChangeInstrumentStateEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .state(state);
    }

    @Override
    ChangeInstrumentState self() {
        return this;
    }
}
