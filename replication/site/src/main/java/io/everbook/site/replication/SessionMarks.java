package io.everbook.site.replication;

import io.everbook.api.EventCursor;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.SiteBeaconDecoder;
import io.everbook.protocol.SiteBeaconEncoder;
import org.agrona.CloseHelper;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Follows a member's journal and tracks the last command of each session. Beacons carry these numbers, so that a
 * lagging standby can report at its promotion which sessions have lost commands. Used by the replication thread.
 */
final class SessionMarks implements AutoCloseable {
    private static final int RECORDS_A_TURN = 4_096;
    /** The number of sessions that fit into one beacon packet. */
    static final int SESSIONS_PER_BEACON = 14;
    /** With more recent sessions than this, a scan of all sessions soon finds enough of them. */
    private static final int RECENT_MAX = 1_024;
    private static final int LENGTH = 2 * Long.BYTES;
    private static final int COMMAND_NUMBER_OFFSET =
        MessageHeaderDecoder.ENCODED_LENGTH + CommandRejectedDecoder.commandNumberEncodingOffset();

    private final Int2ObjectHashMap<Mark> bySession = new Int2ObjectHashMap<>();
    private final List<Mark> marks = new ArrayList<>();
    private final List<Mark> recent = new ArrayList<>();
    /** The head of a ring of the marks, in the order of their last commands. */
    private final Mark head = new Mark();
    private final UnsafeBuffer beaconSessions = new UnsafeBuffer(new byte[SESSIONS_PER_BEACON * LENGTH]);
    private final RecordView record = new RecordView();
    private final EventCursor events = new EventCursor();
    private final Path journal;
    private JournalReader reader;

    private static final class Mark {
        private int session;
        private long command;
        private long sequence;
        private Mark older = this;
        private Mark newer = this;

        private void moveBefore(final Mark next) {
            older.newer = newer;
            newer.older = older;
            older = next.older;
            newer = next;
            older.newer = this;
            next.older = this;
        }
    }

    SessionMarks(final Path journal) {
        this.journal = journal;
    }

    /** Reads new records. The first call starts after the given sequence. */
    void follow(final long sequence) {
        if (reader == null) {
            reader = JournalReader.open(journal);
            reader.seek(sequence + 1);
        }
        int bytes = 0;
        for (int i = 0; i < RECORDS_A_TURN && bytes < ReplicationAgent.JOURNAL_BYTES_A_TURN && reader.next(record);
            i++) {
            bytes += record.length();
            events.wrap(record.buffer(), record.eventsOffset(), record.eventsLength());
            while (events.next()) {
                if (events.header().flags().terminal()) {
                    note(events.header().session());
                }
            }
        }
    }

    private void note(final int session) {
        Mark mark = bySession.get(session);
        if (mark == null) {
            mark = new Mark();
            bySession.put(session, mark);
            marks.add(mark);
        }
        mark.session = session;
        mark.command = record.buffer().getLong(events.offset() + COMMAND_NUMBER_OFFSET, ByteOrder.LITTLE_ENDIAN);
        mark.sequence = record.sequence();
        mark.moveBefore(head);
    }

    /**
     * Encodes the sessions with commands after a sequence. If there are too many, each round sends a different part.
     */
    void encode(final SiteBeaconEncoder to, final long above, final long round) {
        final List<Mark> candidates = candidates(above);
        int length = 0;
        for (int i = 0; i < candidates.size() && length < beaconSessions.capacity(); i++) {
            final Mark mark = candidates.get(Math.floorMod(round * SESSIONS_PER_BEACON + i, candidates.size()));
            if (mark.sequence > above) {
                beaconSessions.putLong(length, mark.session, ByteOrder.LITTLE_ENDIAN);
                beaconSessions.putLong(length + Long.BYTES, mark.command, ByteOrder.LITTLE_ENDIAN);
                length += LENGTH;
            }
        }
        to.putSessions(beaconSessions, 0, length);
    }

    /** A standby usually lacks few commands, so idle sessions are not visited. */
    private List<Mark> candidates(final long above) {
        recent.clear();
        for (Mark mark = head.older; mark != head && mark.sequence > above; mark = mark.older) {
            if (recent.size() == RECENT_MAX) {
                return marks;
            }
            recent.add(mark);
        }
        return recent;
    }

    static void decode(final SiteBeaconDecoder from, final Map<Integer, Long> into) {
        final UnsafeBuffer pairs = new UnsafeBuffer();
        from.wrapSessions(pairs);
        for (int at = 0; at + LENGTH <= pairs.capacity(); at += LENGTH) {
            into.merge((int) pairs.getLong(at, ByteOrder.LITTLE_ENDIAN),
                pairs.getLong(at + Long.BYTES, ByteOrder.LITTLE_ENDIAN), Math::max);
        }
    }

    /** It may follow again, from where the journal ends then. */
    @Override
    public void close() {
        CloseHelper.quietClose(reader);
        reader = null;
    }
}
