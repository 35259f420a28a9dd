package io.everbook.site.state;

import io.everbook.site.aeron.AeronTexts;

import java.util.regex.Matcher;

/**
 * Records the position up to which the log is being purged, so that a concurrent request for a purged segment is not
 * mistaken for corruption. Thread safe.
 */
public final class DeletedLog {
    private volatile Beginning deleted = new Beginning(-1, 0);

    private record Beginning(long recordingId, long end) {
    }

    /**
     * Notes what is about to be deleted.
     *
     * @param position below which it goes.
     */
    public void below(final long recordingId, final long position) {
        deleted = new Beginning(recordingId, position);
    }

    /**
     * Whether the segment that an error of the archive names lies in what was deleted.
     *
     * @param message of the error; null: no.
     */
    boolean covers(final String message) {
        final Beginning beginning = deleted;
        final Matcher segment = AeronTexts.SEGMENT.matcher(String.valueOf(message));
        return segment.find() && Long.parseLong(segment.group(1)) == beginning.recordingId
            && Long.parseLong(segment.group(2)) < beginning.end;
    }
}
