package io.everbook.engine;

import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.EventPublisher;
import io.everbook.engine.gate.CommandGate;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;

/**
 * A gate without the short way, so that what is planted in its checks meets plain orders too.
 */
abstract class InjectedBugGate extends CommandGate {
    InjectedBugGate(final EngineState state, final EventPublisher publisher) {
        super(state, publisher);
    }

    @Override
    public boolean passesAtOnce(final IncomingCommand command) {
        return false;
    }

    static boolean isRepeat(final IncomingCommand command) {
        final Session session = command.session();
        return session != null && session.isBoundTo(command.connection())
            && command.number() >= 1 && command.number() <= session.lastCommandNumber();
    }
}
