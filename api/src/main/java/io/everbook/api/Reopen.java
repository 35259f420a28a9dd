package io.everbook.api;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.ReopenEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Starts a plan that returns instruments to trading in steps, after an outage or at the start of the day (rule REO-2).
 * The plan is part of the engine's state, so it continues after a failover.
 *
 * <p>The response is CommandAccepted or CommandRejected. Before CommandAccepted, the operator receives an
 * InstrumentStateChanged for each instrument that changes state. The command requires logic version 4 and the
 * MARKET_OPS role.
 */
public final class Reopen extends Command<Reopen> {
    /** The maximum number of steps in a plan. */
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
     * Selects a range of instruments instead of one instrument or all.
     *
     * @param first the lowest instrument id.
     * @param last the highest instrument id.
     * @return this.
     */
    public Reopen instruments(final int first, final int last) {
        lastInstrument = last;
        return instrument(first);
    }

    /**
     * Adds a step without conditions.
     *
     * @param state HALTED, CANCEL_ONLY, POST_ONLY, LIMIT_ONLY, OPENING_AUCTION or CONTINUOUS.
     * @param durationNs the duration in nanoseconds of engine time; 0 for the last step, or to wait until an operator
     *     advances the plan.
     * @return this.
     */
    public Reopen step(final InstrumentState state, final long durationNs) {
        return step(state, durationNs, 0, 0);
    }

    /**
     * Adds a step that is extended beyond its duration until its conditions are met.
     *
     * @param state a state as in {@link #step(InstrumentState, long)}; the state of the last step must allow matching.
     * @param durationNs the duration, as in {@link #step(InstrumentState, long)}.
     * @param loggedOn how many participants must have a trading session logged on.
     * @param band for an auction, the maximum distance of its price from the last price in basis points, or 0 for no
     *     limit.
     * @return this.
     * @throws EverbookException if the plan already has {@link #MAX_STEPS} steps.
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
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).lastInstrument(lastInstrument).steps(steps);
        for (int i = 0; i < steps; i++) {
            encoder.states(i, states[i]).durationsNs(i, durationsNs[i]).participants(i, participants[i])
                .bands(i, bands[i]);
        }
    }

    @Override
    Reopen self() {
        return this;
    }
}
