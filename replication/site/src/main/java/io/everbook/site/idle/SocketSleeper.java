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
 * The idling of a site's media driver, which is woken by packets too. Aeron's own looks into every socket again and
 * again, and finds a packet only when its sleep is over.
 *
 * <p>Heartbeats and status messages, which come all the time, wake nobody else. The driver's thread.
 */
public final class SocketSleeper extends Sleeper implements AutoCloseable {
    private static final Consumer<SelectionKey> NOTHING = key -> { };

    private final Selector selector;
    private int concerned;

    /** Opens the selector on which the driver's thread waits. */
    public SocketSleeper(final ThreadWaker alarm) {
        super(alarm, ThreadWaker.DRIVER);
        try {
            selector = Selector.open();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Of the driver with that context; none if it idles otherwise. */
    public static Optional<SocketSleeper> of(final MediaDriver.Context context) {
        return Optional.ofNullable(context.sharedIdleStrategy() instanceof SocketSleeper sleeper ? sleeper : null);
    }

    /** Is woken by that socket from now on. */
    public void listen(final DatagramChannel socket) {
        try {
            socket.register(selector, SelectionKey.OP_READ);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Is woken by it no more; before it is closed. */
    public void forget(final DatagramChannel socket) {
        socket.keyFor(selector).cancel();
        release();
    }

    /** Gives back the ports of closed sockets, which are kept as long as somebody listens. */
    public void release() {
        try {
            selector.selectNow(NOTHING);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** What the driver does right now is work for those parts. */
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
