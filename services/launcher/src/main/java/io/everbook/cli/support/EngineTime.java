package io.everbook.cli.support;

import io.everbook.site.PeerStatus;

import java.time.Instant;

/** Compares engine time with the clock of the leader, for {@code status} and {@code doctor}. */
public record EngineTime(PeerStatus leader) {
    /** What to do if engine time is ahead. */
    public static final String FIX = "see \"Engine time is ahead\" in docs/operate/troubleshooting.md";

    /** A change of leader can leave engine time ahead by the small difference between two correct clocks. */
    private static final long LIMIT_MS = 1_000;

    /** {@return whether engine time is ahead by more than correct clocks can explain} */
    public boolean isAhead() {
        return leader.engineAheadMs() > LIMIT_MS;
    }

    /** {@return the result of the comparison, in words} */
    public String finding() {
        return !isAhead() ? "engine time is not ahead of the clock of " + leader.name()
            : "engine time is " + leader.engineAheadMs() / 1_000 + " s ahead of the clock of " + leader.name()
                + "; timers and throttles wait until "
                + Instant.ofEpochMilli(leader.figures().get(PeerStatus.ENGINE_TIME_MS));
    }
}
