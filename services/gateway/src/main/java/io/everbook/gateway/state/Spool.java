package io.everbook.gateway.state;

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
public class Spool implements AutoCloseable {
    /** The length of a page in bytes. */
    protected static final int PAGE = 8 * 1_024;

    private static final int CONTENT = PAGE - Long.BYTES;
    private static final int END_OF_PAGE = -1;

    private final ByteBuffer tail = ByteBuffer.allocate(PAGE);
    private final ByteBuffer cached = ByteBuffer.allocate(PAGE);
    private final UnsafeBuffer hashed = new UnsafeBuffer(0, 0);
    private final FileChannel file;
    private final Path path;
    private final String setting;
    private final long pages;
    private long id;
    private long firstPage;
    private long tailPage;
    private long cachedPage;

    /** The id distinguishes this store's pages from those that an earlier store left in the file. */
    public record State(long id, long pages, long firstPage, long tailPage) {
    }

    /** Opens the file. The setting that gives its size is named in errors. */
    public Spool(final Path path, final int megabytes, final String setting) {
        this.path = path;
        this.setting = setting;
        pages = ((long) megabytes << 20) / PAGE;
        try {
            file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)
                .truncate(pages * PAGE);
        } catch (final IOException ex) {
            throw failure(ex);
        }
        clear();
    }

    public final void clear() {
        restore(new State(new SecureRandom().nextLong(), pages, 0, 0));
    }

    /** Writes the last page, so that the state refers to whole pages only. */
    public final State save() {
        if (tail.position() > 0) {
            turnPage();
        }
        return new State(id, pages, firstPage, tailPage);
    }

    /** The oldest pages may have been overwritten since the state was saved, and a copied checkpoint has none. */
    public final void restore(final State state) {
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
    public final void sync() {
        try {
            file.force(false);
        } catch (final IOException ex) {
            throw failure(ex);
        }
    }

    /** Returns the position of the oldest message that is kept. */
    public final long begin() {
        return firstPage * PAGE;
    }

    public final long end() {
        return tailPage * PAGE + tail.position();
    }

    /**
     * Makes room for a message, and returns the buffer at {@link #end}. The caller must put exactly that many bytes, of
     * which the first two are not both 0xFF.
     */
    public final ByteBuffer claim(final int length) {
        if (tail.position() + length + Short.BYTES > CONTENT) {
            turnPage();
        }
        return tail;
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
        hashed.wrap(content.array());
        return Xxh64.hash(hashed, 0, CONTENT, id + page);
    }

    /** Returns the position itself, or the start of the next page if no message is left in this one. */
    public final long messageAt(final long position) {
        return position < end() && at(position).getShort() == END_OF_PAGE ? (position / PAGE + 1) * PAGE : position;
    }

    /**
     * Whether a position can be read. If its page does not verify, the spool begins after that page from now on.
     */
    public final boolean holds(final long position) {
        final long page = position / PAGE;
        if (position >= begin() && page < tailPage && page != cachedPage) {
            cachedPage = load(page) ? page : -1;
            firstPage = cachedPage == page ? firstPage : page + 1;
        }
        return position >= begin() && position < end();
    }

    /** Returns a view of a position that is held, which is valid until another position is read. */
    public final ByteBuffer at(final long position) {
        if (!holds(position)) {
            throw new IllegalStateException("the spool does not hold position " + position);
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
            "cannot store messages in " + path + "; free disk space there, or lower " + setting + ": " + ex, ex);
    }

    @Override
    public final void close() {
        CloseHelper.close(file);
    }
}
