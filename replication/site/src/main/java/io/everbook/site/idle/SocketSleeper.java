package io.everbook.site.idle;

import io.aeron.driver.MediaDriver;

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
 * <p>Heartbeats and status messages do not wake any other thread. Used by the driver's thread.
 */
public final class SocketSleeper extends Sleeper implements AutoCloseable {
    private static final Consumer<SelectionKey> NOTHING = key -> { };

    private final Selector selector;
    private int concerned;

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
        final int parts = concerned;
        concerned = 0;
        return parts;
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
