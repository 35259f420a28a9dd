package io.everbook.testkit.verify.journal;

import io.everbook.api.Command;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.testkit.flow.FlowInstruments;

import java.util.ArrayList;
import java.util.List;

/** The instruments and sessions of the child's exchange, shared by the child and the checks. */
final class CrashMarket {
    static final EngineConfig ENGINE =
        EngineConfig.builder().logicVersion(MatchingEngine.LOGIC_VERSION).maxOrders(1 << 16).conclude();
    static final int SESSIONS = 3;
    static final int CANCELLER = 14;
    static final int PARTITION = 1;

    private static final int WINDOW = 1_024;
    private static final int FIRST_SESSION = 11;
    private static final int PARTICIPANT = 2;

    private CrashMarket() {
    }

    static int session(final int place) {
        return FIRST_SESSION + place;
    }

    /** {@return the index of a session in the flow, or -1 if it is not part of the flow} */
    static int placeOf(final int session) {
        final int place = session - FIRST_SESSION;
        return place >= 0 && place < SESSIONS ? place : -1;
    }

    static List<Command<?>> definitions() {
        final List<Command<?>> definitions = new ArrayList<>();
        definitions.add(new DefineParticipant().participant(PARTICIPANT));
        for (int place = 0; place < SESSIONS; place++) {
            definitions.add(
                new DefineSession().newSession(session(place)).participant(PARTICIPANT).window(WINDOW).trader(true));
        }
        definitions.add(
            new DefineSession().newSession(CANCELLER).participant(PARTICIPANT).window(WINDOW).risk(true));
        definitions.addAll(FlowInstruments.generated());
        return definitions;
    }
}
