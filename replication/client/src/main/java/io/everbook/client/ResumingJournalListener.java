package io.everbook.client;

import io.everbook.api.internal.Internal;
import org.agrona.DirectBuffer;

/**
 * A {@link JournalListener} that has saved states of its own. If one of them fits the sites' journal, the client
 * continues after it, and neither downloads a snapshot nor calls {@link #onBeginning}.
 *
 * @hidden
 */
@Internal
public interface ResumingJournalListener extends JournalListener {
    /**
     * Receives the sites' engine settings, before any snapshot or record.
     *
     * @param settings one {@code key=value} per line; empty if the site's build does not send them.
     */
    void onSettings(String settings);

    /** {@return the sequence of the saved state to try next, or 0 if none is left} */
    long savedSequence();

    /** {@return the highest sequence of a snapshot to begin with, if no saved state fits} */
    default long snapshotLimit() {
        return Long.MAX_VALUE;
    }

    /** {@return the first record that is needed after {@link #onBeginning}; the sites' journal may begin later} */
    default long firstNeededSequence() {
        return 1;
    }

    /**
     * Decides whether to resume from that state. If the listener declines, the client asks for the next state.
     *
     * @param buffer holds the record after {@link #savedSequence()}, at offset 0.
     * @param length of the record; 0 if the sites do not have it.
     * @return whether the state was restored. The record is then delivered again by {@link #onRecord}.
     */
    boolean tryResume(DirectBuffer buffer, int length);
}
