package io.everbook.engine;

import io.everbook.engine.book.OrderId;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.EventPublisher;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;

/**
 * An engine broken on purpose: it decides a command again that it has decided before.
 */
public final class ForgetfulEngine {
    private ForgetfulEngine() {
    }

    /**
     * Creates one in its genesis state.
     *
     * @param config the bounds.
     * @return the engine.
     */
    public static MatchingEngine create(final EngineConfig config) {
        return new MatchingEngine(
            new EngineState(config.bounds(), OrderId.MAX_GENERATION).withGenesis(), ForgetfulGate::new);
    }

    private static final class ForgetfulGate extends InjectedBugGate {
        private ForgetfulGate(final EngineState state, final EventPublisher publisher) {
            super(state, publisher);
        }

        @Override
        public boolean passesNumber(final IncomingCommand command) {
            if (!isRepeat(command)) {
                return super.passesNumber(command);
            }
            final Session session = command.session();
            // Deciding the repeat increments the last command number, so decrement it first. Otherwise the client
            // would conclude that another process has used the session, and would abandon its commands in flight.
            session.restore(session.lastCommandNumber() - 1, session.lastEventNumber(), session.lastEventSequence());
            return true;
        }
    }
}
