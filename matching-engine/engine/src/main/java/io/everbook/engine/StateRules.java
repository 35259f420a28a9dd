package io.everbook.engine;

import io.everbook.engine.command.InstrumentStates;
import io.everbook.protocol.InstrumentState;

/**
 * Defines the permitted transitions between instrument states (STA-2). This class is stateless.
 */
public final class StateRules {
    private StateRules() {
    }

    /**
     * Checks whether a state transition is permitted. A transition to the current state is not.
     *
     * @param from the current state.
     * @param to the target state.
     * @return false if the command would be rejected with ILLEGAL_TRANSITION.
     */
    public static boolean isMove(final InstrumentState from, final InstrumentState to) {
        return InstrumentStates.isMove(from, to);
    }
}
