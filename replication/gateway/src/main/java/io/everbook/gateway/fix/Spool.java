package io.everbook.gateway.fix;

import io.everbook.api.EverbookException;
import org.agrona.CloseHelper;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The rows of all sessions in the order of the log, in a file that has no name and is written round and round. Rows lie
 * within pages; a position counts all bytes since the start.
 */
final class Spool implements AutoCloseable {
    private static final int PAGE = 8 * 1_024;
    private static final int END_OF_PAGE = -1;

    private final ByteBuffer tail = ByteBuffer.allocate(PAGE);
    private final ByteBuffer cached = ByteBuffer.allocate(PAGE);
    private final FileChannel file;
    private final Path directory;
    private final long pages;
    private long tailPage;
    private long cachedPage = -1;

    Spool(final Path directory, final int megabytes) {
        this.directory = directory;
        pages = ((long) megabytes << 20) / PAGE;
        try {
            file = FileChannel.open(directory.resolve("spool"), StandardOpenOption.CREATE, StandardOpenOption.READ,
                StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        } catch (final IOException ex) {
            throw failure(ex);
        }
    }

    /** The position of the oldest row that is kept. */
    long begin() {
        return Math.max(0, tailPage - pages) * PAGE;
    }

    long end() {
        return tailPage * PAGE + tail.position();
    }

    long append(final Row row) {
        if (tail.remaining() < row.length() + Short.BYTES) {
            turnPage();
        }
        final long position = end();
        row.write(tail);
        return position;
    }

    private void turnPage() {
        try {
            tail.putShort((short) END_OF_PAGE).clear();
            while (tail.hasRemaining()) {
                file.write(tail, tailPage % pages * PAGE + tail.position());
            }
        } catch (final IOException ex) {
            throw failure(ex);
        }
        tail.clear();
        tailPage++;
    }

    /** The position itself, or that of the next page where no row is left in this one. */
    long rowAt(final long position) {
        return position < end() && at(position).getShort() == END_OF_PAGE ? (position / PAGE + 1) * PAGE : position;
    }

    Row read(final long position) {
        return Row.read(at(position));
    }

    /** A position before which no row has a later execution id. */
    long seek(final long executionId) {
        long low = begin() / PAGE;
        for (long high = tailPage; low < high;) {
            final long middle = (low + high + 1) / 2;
            if (read(middle * PAGE).executionId() <= executionId) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low * PAGE;
    }

    private ByteBuffer at(final long position) {
        final long page = position / PAGE;
        if (page != tailPage && page != cachedPage) {
            load(page);
        }
        return ByteBuffer.wrap((page == tailPage ? tail : cached).array()).position((int) (position % PAGE));
    }

    private void load(final long page) {
        try {
            for (cached.clear(); cached.hasRemaining();) {
                if (file.read(cached, page % pages * PAGE + cached.position()) < 0) {
                    throw new EOFException("it was cut");
                }
            }
            cachedPage = page;
        } catch (final IOException ex) {
            throw failure(ex);
        }
    }

    private EverbookException failure(final IOException ex) {
        return new EverbookException(
            "can't keep FIX messages in " + directory + "; make room there, or lower fix.spoolMb: " + ex, ex);
    }

    @Override
    public void close() {
        CloseHelper.close(file);
    }
}
