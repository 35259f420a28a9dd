package io.everbook.site.aeron.idle;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpTransportPoller;
import io.everbook.site.aeron.AeronField;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The idle strategy of a site's media driver. It waits on a selector, so a packet wakes it; with Aeron's strategies a
 * packet would wait for the end of the sleep.
 *
 * <p>A duty cycle reads one packet from each socket, but may send one to each peer. Busy drivers would thus fill each
 * other's sockets, and the retransmissions would keep them full. A driver that has had work in several consecutive duty
 * cycles therefore reads the waiting packets before the next one.
 *
 * <p>Heartbeats and status messages do not wake any other thread. Used by the driver's thread.
 */
public final class SocketSleeper extends Sleeper implements AutoCloseable {
    private static final Consumer<SelectionKey> NOTHING = key -> { };
    /** The consecutive duty cycles with work after which the backlog is read. Light traffic stays below it. */
    private static final int BUSY_CYCLES = 8;
    /** The time limit for reading the backlog, so that a flood cannot keep the driver from sending. */
    private static final long READING_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Selector selector;
    private MediaDriver.Context driver;
    private int concerned;
    private int busyCycles;

    /** Opens the selector on which the driver's thread waits. */
    public SocketSleeper(final ThreadWaker waker) {
        super(waker, ThreadWaker.DRIVER);
        try {
            selector = Selector.open();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the sleeper of the driver with this context, if the driver uses one. */
    public static Optional<SocketSleeper> of(final MediaDriver.Context context) {
        return Optional.ofNullable(context.sharedIdleStrategy() instanceof SocketSleeper sleeper ? sleeper : null);
    }

    /** Makes this the idle strategy of a driver that has not started yet, and returns its context. */
    public MediaDriver.Context give(final MediaDriver.Context context) {
        driver = context;
        return context.sharedIdleStrategy(this);
    }

    /** Registers a socket whose packets wake the driver. */
    public void listen(final DatagramChannel socket) {
        try {
            socket.register(selector, SelectionKey.OP_READ);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Unregisters a socket. Call it before the socket is closed. */
    public void forget(final DatagramChannel socket) {
        socket.keyFor(selector).cancel();
        release();
    }

    /** Releases the ports of closed sockets, which stay bound while they are registered with the selector. */
    public void release() {
        try {
            selector.selectNow(NOTHING);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Records that the driver's current work affects these components. */
    public void onNews(final int parts) {
        concerned |= parts;
    }

    @Override
    protected int concerned(final int workCount) {
        busyCycles = workCount > 0 ? Math.min(busyCycles + 1, BUSY_CYCLES) : 0;
        if (busyCycles == BUSY_CYCLES) {
            readBacklog();
        }
        final int parts = concerned;
        concerned = 0;
        return parts;
    }

    private void readBacklog() {
        final long endNs = System.nanoTime() + READING_NS;
        int bytes;
        do {
            bytes = read(AeronField.DATA_POLLER) + read(AeronField.CONTROL_POLLER);
        } while (bytes > 0 && System.nanoTime() - endNs < 0);
    }

    private int read(final AeronField poller) {
        return ((UdpTransportPoller) poller.get(driver)).pollTransports();
    }

    @Override
    public void sleep(final long ns) {
        try {
            selector.select(NOTHING, Math.max(1, TimeUnit.NANOSECONDS.toMillis(ns)));
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    protected void wake(final Thread sleeping) {
        selector.wakeup();
    }

    @Override
    public void close() {
        try {
            selector.close();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
