package io.everbook.engine;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Reopening;
import io.everbook.protocol.InstrumentState;

import java.util.ArrayList;
import java.util.List;

/**
 * A live view of the state that concerns disaster recovery: the designated standby, planned migrations and reopenings.
 * Read it on the engine's thread between commands.
 */
public final class OutageView {
    private final EngineState state;

    OutageView(final EngineState state) {
        this.state = state;
    }

    /**
     * The progress of a session.
     *
     * @param session the session id.
     * @param participant the participant that owns the session.
     * @param lastCommand the number of its last decided command.
     * @param lastEvent the number of its last event.
     * @param isLoggedOn whether the session is logged on.
     */
    public record SessionEnd(int session, int participant, long lastCommand, long lastEvent, boolean isLoggedOn) {
    }

    /**
     * The progress of an instrument from an outage back to trading.
     *
     * @param instrument the instrument id.
     * @param state the instrument's current state.
     * @param step the step of the reopening plan, from 1, or 0 during the outage.
     * @param isHeld whether the instrument waits for an operator.
     */
    public record Stage(int instrument, InstrumentState state, int step, boolean isHeld) {
    }

    /** {@return whether the logic version supports designated standbys, planned migrations and reopenings} */
    public boolean isInForce() {
        return state.has(Feature.VENUE_RULES);
    }

    /** {@return the id of the designated standby, which holds the promotion right, or -1 if there is none} */
    public int heir() {
        return state.succession().designatedStandby();
    }

    /** {@return the sequence at which that standby received the promotion right} */
    public long heirNamedAt() {
        return state.succession().namedAt();
    }

    /** {@return the generation to which the last record migrated the exchange, or 0 if it did not} */
    public int nextGeneration() {
        return state.succession().next();
    }

    /** {@return the members of {@link #nextGeneration()}, as a bit set of site ids} */
    public int nextMembers() {
        return state.succession().nextMembers();
    }

    /** {@return all sessions, in the order in which they were defined} */
    public List<SessionEnd> sessions() {
        final List<SessionEnd> ends = new ArrayList<>();
        for (int slot = 0; slot < state.sessions().count(); slot++) {
            final Session each = state.sessions().at(slot);
            ends.add(new SessionEnd(each.id(), each.participant(), each.lastCommandNumber(), each.lastEventNumber(),
                each.connection() != 0));
        }
        return ends;
    }

    /** {@return a count that grows whenever {@link #reopening()} may have changed} */
    public long reopeningChanges() {
        return state.reopeningChanges();
    }

    /** {@return the instruments that are in an outage or are following a reopening plan} */
    public List<Stage> reopening() {
        final List<Stage> stages = new ArrayList<>();
        for (int slot = 0; slot < state.instruments().count(); slot++) {
            final Instrument instrument = state.instruments().at(slot);
            final Reopening at = state.reopening(instrument);
            if (at != null) {
                stages.add(new Stage(instrument.id(), instrument.state(), at.step() + 1, at.dueNs() == Reopening.HELD));
            }
        }
        return stages;
    }

    /** {@return the ids of the members that have reported a shortage of disk space} */
    public List<Integer> membersShortOfSpace() {
        return state.siteVersions().disks().members();
    }

    /** {@return whether new orders are rejected with NO_SPACE (DSK-1)} */
    public boolean refusesOrders() {
        return state.siteVersions().disks().refusesOrders();
    }
}
