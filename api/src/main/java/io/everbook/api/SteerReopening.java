package io.everbook.api;

import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SteerReopeningEncoder;
import io.everbook.protocol.Steering;
import org.agrona.MutableDirectBuffer;

/**
 * Pauses a reopening plan, moves it back or forward, or halts instruments as an outage would (rule REO-3).
 *
 * <p>The response is CommandAccepted or CommandRejected. Before CommandAccepted, the operator receives an
 * InstrumentStateChanged for each instrument that changes state. The command requires logic version 4 and the
 * MARKET_OPS role.
 */
public final class SteerReopening extends Command<SteerReopening> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SteerReopeningEncoder encoder = new SteerReopeningEncoder();
    private Steering steering = Steering.HOLD;
    private int lastInstrument;

    /**
     * Creates the command for all instruments.
     */
    public SteerReopening() {
    }

    /**
     * Selects a range of instruments instead of one instrument or all.
     *
     * @param first the lowest instrument id.
     * @param last the highest instrument id.
     * @return this.
     */
    public SteerReopening instruments(final int first, final int last) {
        lastInstrument = last;
        return instrument(first);
    }

    /**
     * Sets the action to take.
     *
     * @param steering the action; the default is HOLD.
     * @return this.
     */
    public SteerReopening steering(final Steering steering) {
        this.steering = steering;
        return this;
    }

    @Override
    public int templateId() {
        return SteerReopeningEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return SteerReopeningEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).lastInstrument(lastInstrument).steering(steering);
    }

    @Override
    SteerReopening self() {
        return this;
    }
}
