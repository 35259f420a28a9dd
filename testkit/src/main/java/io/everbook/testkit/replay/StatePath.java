package io.everbook.testkit.replay;

import io.everbook.engine.StateRules;
import io.everbook.protocol.InstrumentState;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;

/**
 * Finds the transitions between two instrument states that have no direct transition (STA-2), such as from HALTED
 * through OPENING_AUCTION to CONTINUOUS.
 */
final class StatePath {
    private StatePath() {
    }

    /**
     * Finds a shortest path.
     *
     * @return the states to enter in order, which are none if the two states are equal.
     */
    static List<InstrumentState> between(final InstrumentState from, final InstrumentState to) {
        final Map<InstrumentState, InstrumentState> cameFrom = new EnumMap<>(InstrumentState.class);
        final Deque<InstrumentState> reached = new ArrayDeque<>(List.of(from));
        while (from != to && !cameFrom.containsKey(to)) {
            final InstrumentState state = reached.remove();
            for (final InstrumentState next : InstrumentState.values()) {
                if (next != InstrumentState.NULL_VAL && next != from && StateRules.isMove(state, next)
                    && cameFrom.putIfAbsent(next, state) == null) {
                    reached.add(next);
                }
            }
        }
        final LinkedList<InstrumentState> way = new LinkedList<>();
        for (InstrumentState state = to; state != from; state = cameFrom.get(state)) {
            way.addFirst(state);
        }
        return way;
    }
}
