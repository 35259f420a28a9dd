package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.ReopenEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Takes instruments to trading step by step, after an outage or in the morning (rule REO-2). The plan is state of the
 * engine, and goes on whichever site leads.
 *
 * <p>Answered by CommandAccepted, behind an InstrumentStateChanged to the operator for each instrument that moves, or
 * by CommandRejected. Needs logic version 4 and the MARKET_OPS role.
 */
public final class Reopen extends Command<Reopen> {
    /** A plan has no more steps. */
    public static final int MAX_STEPS = ReopenEncoder.statesLength();

    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ReopenEncoder encoder = new ReopenEncoder();
    private final int[] states = new int[MAX_STEPS];
    private final long[] durationsNs = new long[MAX_STEPS];
    private final int[] participants = new int[MAX_STEPS];
    private final int[] bands = new int[MAX_STEPS];
    private int steps;
    private int lastInstrument;

    /**
     * Creates the command for all instruments.
     */
    public Reopen() {
    }

    /**
     * Sets a range of instruments, in place of one or all.
     *
     * @param first the lowest id.
     * @param last  the highest.
     * @return this.
     */
    public Reopen instruments(final int first, final int last) {
        lastInstrument = last;
        return instrument(first);
    }

    /**
     * Adds a step without conditions.
     *
     * @param state      HALTED, CANCEL_ONLY, POST_ONLY, LIMIT_ONLY, OPENING_AUCTION or CONTINUOUS.
     * @param durationNs 0: until an operator goes on, and for the last step.
     * @return this.
     */
    public Reopen step(final InstrumentState state, final long durationNs) {
        return step(state, durationNs, 0, 0);
    }

    /**
     * Adds a step, which lasts beyond its time until its conditions hold.
     *
     * @param state      as above; the last is one that matches.
     * @param durationNs as above.
     * @param loggedOn   how many participants must have a trading session logged on.
     * @param band       of a call: basis points around the last price that its price must lie within; 0: any.
     * @return this.
     * @throws EverbookException if it has {@link #MAX_STEPS} already.
     */
    public Reopen step(final InstrumentState state, final long durationNs, final int loggedOn, final int band) {
        if (steps == MAX_STEPS) {
            throw new EverbookException("a reopening plan can have at most " + MAX_STEPS + " steps");
        }
        states[steps] = state.value();
        durationsNs[steps] = durationNs;
        participants[steps] = loggedOn;
        bands[steps++] = band;
        return this;
    }

    @Override
    public int templateId() {
        return ReopenEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return ReopenEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).lastInstrument(lastInstrument).steps(steps);
        for (int i = 0; i < steps; i++) {
            encoder.states(i, states[i]).durationsNs(i, durationsNs[i]).participants(i, participants[i])
                .bands(i, bands[i]);
        }
        return encoder.header();
    }

    @Override
    Reopen self() {
        return this;
    }
}
