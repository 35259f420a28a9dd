package io.everbook.engine.event;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.session.Operator;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.MatchingPausedEncoder;
import io.everbook.protocol.MatchingResumedEncoder;
import io.everbook.protocol.MessageHeaderEncoder;

/** Encodes the events that notify the operator's session of paused work (WRK-1). */
public final class WorkPublisher {
    private final EngineState state;
    private final EventFrame frame;
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final MatchingPausedEncoder paused = new MatchingPausedEncoder();
    private final MatchingResumedEncoder resumed = new MatchingResumedEncoder();

    /** Writes into the record that the frame is making. */
    public WorkPublisher(final EngineState state, final EventFrame frame) {
        this.state = state;
        this.frame = frame;
    }

    /** Publishes MatchingPaused. */
    public void paused(final Instrument instrument, final long taker) {
        paused.wrapAndApplyHeader(frame.buffer(), frame.claim(MatchingPausedEncoder.BLOCK_LENGTH), messageHeader)
            .orderId(taker).instrument(instrument.id()).pad1(0);
        frame.event(paused.header(), state.sessions().find(Operator.SESSION));
    }

    /** Publishes MatchingResumed. */
    public void resumed(final Instrument instrument, final long taker) {
        resumed.wrapAndApplyHeader(frame.buffer(), frame.claim(MatchingResumedEncoder.BLOCK_LENGTH), messageHeader)
            .orderId(taker).instrument(instrument.id()).pad1(0);
        frame.event(resumed.header(), state.sessions().find(Operator.SESSION));
    }
}
