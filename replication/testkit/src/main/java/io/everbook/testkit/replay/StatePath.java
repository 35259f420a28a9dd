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
 * The way from one state of an instrument to another where there is no direct move (STA-2), such as from HALTED through
 * OPENING_AUCTION to CONTINUOUS.
 */
final class StatePath {
    private StatePath() {
    }

    /**
     * Finds a way with the fewest moves.
     *
     * @param from where the instrument is.
     * @param to   where it is to go.
     * @return the states to enter, one after the other; empty if it is there.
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
