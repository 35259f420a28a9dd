package io.everbook.site.inquiry;

import io.everbook.api.EverbookException;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;

/** Supplies the data of a copy request in chunks. Not thread safe. */
interface CopySource extends AutoCloseable {
    /** About how many bytes a piece has. */
    int PIECE = 16 * 1_024;

    /** An empty source. */
    CopySource NOTHING = to -> 0;

    /**
     * Gives the next piece.
     *
     * @param to takes it, from its beginning on.
     * @return its length; 0 once there is no more.
     */
    int next(ExpandableArrayBuffer to);

    @Override
    default void close() {
    }

    static CopySource file(final Path file, final long offset) {
        try {
            final FileChannel channel = FileChannel.open(file).position(offset);
            return new CopySource() {
                @Override
                public int next(final ExpandableArrayBuffer to) {
                    return read(channel, file, to);
                }

                @Override
                public void close() {
                    CloseHelper.quietClose(channel);
                }
            };
        } catch (final IOException ex) {
            throw new EverbookException("cannot read " + file + ": " + ex, ex);
        }
    }

    /** A short text, as one piece. */
    static CopySource text(final String text) {
        final Iterator<String> pieces = List.of(text).iterator();
        return to -> pieces.hasNext() ? to.putStringWithoutLengthUtf8(0, pieces.next()) : 0;
    }

    private static int read(final FileChannel channel, final Path file, final ExpandableArrayBuffer to) {
        try {
            to.checkLimit(PIECE);
            final ByteBuffer piece = ByteBuffer.wrap(to.byteArray(), 0, PIECE);
            return Math.max(0, channel.read(piece));
        } catch (final IOException ex) {
            throw new EverbookException("cannot read " + file + ": " + ex, ex);
        }
    }

    /**
     * Records with their checksums, whole.
     *
     * @param reader     at the first; closed with this.
     * @param toSequence of the last.
     */
    static CopySource records(final JournalReader reader, final long toSequence) {
        final RecordView record = new RecordView();
        final long last = Math.min(toSequence, reader.lastSequence());
        return new CopySource() {
            @Override
            public int next(final ExpandableArrayBuffer to) {
                int length = 0;
                while (length < PIECE && reader.nextSequence() <= last && reader.next(record)) {
                    to.putBytes(length, record.buffer(), record.offset(), record.length());
                    length += record.length();
                }
                return length;
            }

            @Override
            public void close() {
                CloseHelper.quietClose(reader);
            }
        };
    }
}
