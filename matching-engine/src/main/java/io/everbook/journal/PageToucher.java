package io.everbook.journal;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Prefaults the pages of a mapping ahead of the writer, on a background thread, because a page fault can stall the
 * writer for milliseconds. It does not change the data, and does nothing if the mapping is gone or the kernel is older
 * than Linux 5.14. One writer thread calls it and never blocks.
 *
 * <p>A fast writer gets huge pages, which cause the fewest faults in a virtual machine. However, one huge page can
 * occupy a CPU for many milliseconds if the host must first allocate the memory, and so can a read-ahead of megabytes.
 * A slow writer therefore gets a few normal pages at a time.
 *
 * <p>The thread stays off the writer's CPU. For a fast writer it also allocates the disk blocks and polls for work, so
 * that the writer makes no system call.
 */
final class PageToucher implements AutoCloseable {
    private static final int NORMAL = 0;
    private static final int NO_READ_AHEAD = 1;
    private static final int HUGE_PAGES = 14;
    private static final int NO_HUGE_PAGES = 15;
    private static final int POPULATE_WRITE = 23;
    private static final long AHEAD = 2L << 20;
    private static final long FAST_AHEAD = 4L << 20;
    private static final long LARGE_PAGE = 2L << 20;
    private static final long FAST_STEP = 1L << 20;
    private static final long FAST_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long STEP = 1L << 16;
    private static final long REST_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** In place of a mapping's end while the writer turns to another, so that no address is taken with a wrong end. */
    private static final long TURNING = 0;
    private static final long NOT_POLLING = -1;

    private final PreparedSpace space;
    private final Runnable onStart;
    private final CpuAvoider cpus = new CpuAvoider();
    private Thread thread;
    private Thread writer;
    private volatile Path writerTask;
    /** The last value of {@link #next} that the thread has served, while it is certain to look again soon. */
    private volatile long polled = NOT_POLLING;
    private volatile long next;
    private volatile long mappingEnd;
    private volatile boolean closed;
    private long observed;
    private long largePage;
    private long largePageNs = System.nanoTime() - FAST_NS;
    private boolean isFast;
    private boolean isLarge;
    private long advisedEnd;

    /**
     * Creates it without starting its thread.
     *
     * @param space the disk blocks of the mapped file.
     * @param onStart runs first on the background thread.
     */
    PageToucher(final PreparedSpace space, final Runnable onStart) {
        this.space = space;
        this.onStart = onStart;
    }

    /**
     * Ensures that some of what follows is touched soon.
     *
     * @param address of the page to be written next.
     * @param end of the mapping.
     */
    void follow(final long address, final long end) {
        if (writer != Thread.currentThread()) {
            writer = Thread.currentThread();
            writerTask = CpuAvoider.currentTask();
        }
        final boolean isTurning = end != mappingEnd;
        if (isTurning) {
            mappingEnd = TURNING;
        }
        final long previous = next;
        next = address;
        mappingEnd = end;
        if (thread == null) {
            thread = new Thread(this::run, "everbook-journal-pages");
            thread.setDaemon(true);
            thread.start();
        }
        if (isTurning || polled != previous) {
            LockSupport.unpark(thread);
        }
    }

    private void run() {
        onStart.run();
        try (cpus) {
            long touched = 0;
            while (!closed) {
                final long end = mappingEnd;
                final long first = next;
                if (end != TURNING && end == mappingEnd) {
                    touched = touch(touched < first || touched > end ? first : touched, first, end);
                }
            }
        }
    }

    /** Touches the next few pages, or waits for the writer where all that is wanted are there. */
    private long touch(final long from, final long first, final long end) {
        final long wanted = Math.min(first + (isFast ? FAST_AHEAD : AHEAD), end);
        if (from >= wanted) {
            await(first);
            return from;
        }
        if (first != observed) {
            observed = first;
            cpus.avoid(writerTask);
            observe(first, end);
        }
        if (isFast) {
            space.allocateAhead(FAST_AHEAD);
        }
        final long to = Math.min(from + (isFast ? FAST_STEP : STEP), wanted);
        advise(from, to - from, POPULATE_WRITE);
        if (!isFast) {
            LockSupport.parkNanos(this, REST_NS);
        }
        return to;
    }

    /** The writer sets {@link #next} and then reads {@link #polled}, so one of the threads sees the other's change. */
    private void await(final long served) {
        if (isFast && System.nanoTime() - largePageNs < FAST_NS) {
            polled = served;
            LockSupport.parkNanos(this, POLL_NS);
        } else {
            polled = NOT_POLLING;
            if (next == served) {
                LockSupport.park(this);
            }
        }
    }

    /** Finds out whether the writer is fast, each time when as much as a large page is used up. */
    private void observe(final long address, final long end) {
        if (address < largePage || address >= largePage + LARGE_PAGE) {
            final long nowNs = System.nanoTime();
            isFast = nowNs - largePageNs < FAST_NS;
            largePage = address;
            largePageNs = nowNs;
            choosePages(address, end);
        }
    }

    private void choosePages(final long address, final long end) {
        if (end != advisedEnd || isFast != isLarge) {
            advisedEnd = end;
            isLarge = isFast;
            advise(address, end - address, isFast ? HUGE_PAGES : NO_HUGE_PAGES);
            advise(address, end - address, isFast ? NORMAL : NO_READ_AHEAD);
        }
    }

    private void advise(final long address, final long length, final int advice) {
        if (!Platform.advise(address, length, advice)) {
            closed = true;
        }
    }

    @Override
    public void close() {
        closed = true;
        if (thread != null) {
            LockSupport.unpark(thread);
        }
    }
}
