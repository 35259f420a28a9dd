package io.everbook.site.state;

import io.everbook.engine.MatchingEngine;
import io.everbook.engine.VenueView;
import io.everbook.protocol.NameKind;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Publishes the participants' names for the key file. It does so at most once per second, so that naming
 * thousands of objects does not slow the engine. It runs on the engine's thread.
 */
public final class ParticipantNames {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private MatchingEngine viewed;
    private VenueView venue;
    private long seen;
    private long nextNs = System.nanoTime();

    /** Publishes the names if they may have changed. */
    public void update(final MatchingEngine engine, final SiteState state) {
        if (engine != viewed) {
            viewed = engine;
            venue = engine.venue();
            seen = -1;
        }
        if (venue.nameChanges() != seen && System.nanoTime() - nextNs >= 0) {
            seen = venue.nameChanges();
            nextNs = System.nanoTime() + INTERVAL_NS;
            final Map<Integer, String> names = new NameMap(venue.names(NameKind.PARTICIPANT));
            if (!names.equals(state.participantNames())) {
                state.participantNames(names);
            }
        }
    }
}
