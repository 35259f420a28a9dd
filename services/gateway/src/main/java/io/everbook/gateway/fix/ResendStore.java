package io.everbook.gateway.fix;

import io.everbook.api.EverbookException;
import io.everbook.api.Xxh64;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;

/**
 * Stores the messages of all sessions in log order, in a file that is used as a ring of pages. A position counts all
 * bytes ever written. Each page has a checksum over its number and content, so a page that is missing, overwritten or
 * damaged is treated as no longer kept.
 */
final class ResendStore implements AutoCloseable {
    private static final int PAGE = 8 * 1_024;
    private static final int CONTENT = PAGE - Long.BYTES;
    private static final int END_OF_PAGE = -1;

    private final ByteBuffer tail = ByteBuffer.allocate(PAGE);
    private final ByteBuffer cached = ByteBuffer.allocate(PAGE);
    private final FileChannel file;
    private final Path directory;
    private final long pages;
    private long id;
    private long firstPage;
    private long tailPage;
    private long cachedPage;

    /** The id distinguishes this store's pages from those that an earlier store left in the file. */
    record State(long id, long pages, long firstPage, long tailPage) {
    }

    ResendStore(final Path directory, final int megabytes) {
        this.directory = directory;
        pages = ((long) megabytes << 20) / PAGE;
        try {
            file = FileChannel.open(directory.resolve("spool"), StandardOpenOption.CREATE, StandardOpenOption.READ,
                StandardOpenOption.WRITE).truncate(pages * PAGE);
        } catch (final IOException ex) {
            throw failure(ex);
        }
        clear();
    }

    void clear() {
        restore(new State(new SecureRandom().nextLong(), pages, 0, 0));
    }

    /** Writes the last page, so that the state refers to whole pages only. */
    State save() {
        if (tail.position() > 0) {
            turnPage();
        }
        return new State(id, pages, firstPage, tailPage);
    }

    /** The oldest pages may have been overwritten since the state was saved, and a copied checkpoint has none. */
    void restore(final State state) {
        id = state.id();
        tailPage = state.tailPage();
        cachedPage = -1;
        final boolean haveMoved = state.pages() != pages && tailPage > Math.min(pages, state.pages());
        firstPage = haveMoved ? tailPage : state.firstPage();
        for (long high = tailPage; firstPage < high;) {
            final long middle = (firstPage + high) / 2;
            high = holds(middle * PAGE) ? middle : high;
        }
    }

    /** May be called on any thread. */
    void sync() {
        try {
            file.force(false);
        } catch (final IOException ex) {
            throw failure(ex);
        }
    }

    /** Returns the position of the oldest message that is kept. */
    long begin() {
        return firstPage * PAGE;
    }

    long end() {
        return tailPage * PAGE + tail.position();
    }

    long append(final StoredMessage stored) {
        if (tail.position() + stored.length() + Short.BYTES > CONTENT) {
            turnPage();
        }
        final long position = end();
        stored.write(tail);
        return position;
    }

    private void turnPage() {
        try {
            tail.putShort((short) END_OF_PAGE).putLong(CONTENT, checksum(tail, tailPage)).clear();
            while (tail.hasRemaining()) {
                file.write(tail, tailPage % pages * PAGE + tail.position());
            }
        } catch (final IOException ex) {
            throw failure(ex);
        }
        tail.clear();
        firstPage = Math.max(firstPage, ++tailPage - pages);
    }

    private long checksum(final ByteBuffer content, final long page) {
        return Xxh64.hash(new UnsafeBuffer(content.array()), 0, CONTENT, id + page);
    }

    /** Returns the position itself, or the start of the next page if no message is left in this one. */
    long messageAt(final long position) {
        return position < end() && at(position).getShort() == END_OF_PAGE ? (position / PAGE + 1) * PAGE : position;
    }

    StoredMessage read(final long position) {
        return StoredMessage.read(at(position));
    }

    /** Returns a position before which no message has a later execution id. */
    long seek(final long executionId) {
        long low = firstPage;
        for (long high = (end() - 1) / PAGE; low < high;) {
            final long middle = (low + high + 1) / 2;
            if (!holds(middle * PAGE) || read(middle * PAGE).executionId() <= executionId) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low * PAGE;
    }

    /**
     * Whether a position can be read. If its page does not verify, the resend store begins after that page from now on.
     */
    boolean holds(final long position) {
        final long page = position / PAGE;
        if (position >= begin() && page < tailPage && page != cachedPage) {
            cachedPage = load(page) ? page : -1;
            firstPage = cachedPage == page ? firstPage : page + 1;
        }
        return position >= begin() && position < end();
    }

    private ByteBuffer at(final long position) {
        if (!holds(position)) {
            throw new IllegalStateException("the resend store does not hold position " + position);
        }
        return ByteBuffer.wrap((position / PAGE == tailPage ? tail : cached).array()).position((int) (position % PAGE));
    }

    private boolean load(final long page) {
        try {
            for (cached.clear(); cached.hasRemaining();) {
                if (file.read(cached, page % pages * PAGE + cached.position()) < 0) {
                    return false;
                }
            }
            return cached.getLong(CONTENT) == checksum(cached, page);
        } catch (final IOException ex) {
            throw failure(ex);
        }
    }

    private EverbookException failure(final IOException ex) {
        return new EverbookException(
            "cannot store FIX messages in " + directory + "; free disk space there, or lower fix.spoolMb: " + ex, ex);
    }

    @Override
    public void close() {
        CloseHelper.close(file);
    }
}
