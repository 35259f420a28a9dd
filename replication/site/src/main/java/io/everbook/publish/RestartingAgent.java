package io.everbook.publish;

import io.aeron.exceptions.DriverTimeoutException;
import io.everbook.api.EverbookException;
import io.everbook.logging.Log;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs a reader and restarts it after a failure: it closes the reader, reports the error, and reopens it a second
 * later. This also waits for a journal that does not exist yet or is being rebuilt. Runs on the reader's thread.
 */
final class RestartingAgent implements Agent {
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    /** A reader that fails again sooner has not recovered. */
    private static final long RECOVERED_NS = TimeUnit.SECONDS.toNanos(5);

    private final String name;
    private final Supplier<ReaderPart> parts;
    private final Consumer<String> messages;
    private ReaderPart part;
    private long nextTryNs = System.nanoTime();
    private long openedNs;
    private String lastMessage = "";

    RestartingAgent(final String name, final Supplier<ReaderPart> parts, final Consumer<String> messages) {
        this.name = name;
        this.parts = parts;
        this.messages = messages;
    }

    @Override
    public int doWork() {
        final long nowNs = System.nanoTime();
        try {
            return part == null ? open(nowNs) : work(nowNs);
        } catch (final RuntimeException | InternalError e) {
            abandon(e, nowNs);
            return 0;
        }
    }

    private int open(final long nowNs) {
        if (nowNs - nextTryNs < 0) {
            return 0;
        }
        part = parts.get();
        openedNs = System.nanoTime();
        return 1;
    }

    private int work(final long nowNs) {
        final int work = part.doWork(nowNs);
        if (!lastMessage.isEmpty() && nowNs - openedNs >= RECOVERED_NS) {
            lastMessage = "";
            Log.of(Readers.class).info(name + " is running again");
        }
        return work;
    }

    private void abandon(final Throwable reason, final long nowNs) {
        CloseHelper.quietClose(part);
        part = null;
        nextTryNs = nowNs + RETRY_NS;
        final String message = name + " is restarting: " + (reason instanceof EverbookException ? reason.getMessage()
            : reason instanceof DriverTimeoutException ? "its media driver is not running" : reason);
        if (!message.equals(lastMessage)) {
            lastMessage = message;
            messages.accept(message);
        }
    }

    @Override
    public String roleName() {
        return name;
    }

    @Override
    public void onClose() {
        CloseHelper.close(part);
        part = null;
    }
}
