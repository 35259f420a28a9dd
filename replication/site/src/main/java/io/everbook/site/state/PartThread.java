package io.everbook.site.state;

import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;

import java.util.concurrent.ThreadFactory;

/** The thread of a site's part. Agrona does not close an agent whose thread ends with an Error, so the site does. */
final class PartThread extends Thread {
    private static final long JOIN_TIMEOUT_MS = 5_000;

    private final ThreadFactory factory;
    private final Runnable task;
    private final Runnable onEnd;
    private volatile boolean isAborted;

    PartThread(final ThreadFactory factory, final Runnable task, final Runnable onEnd) {
        this.factory = factory;
        this.task = task;
        this.onEnd = onEnd;
    }

    @Override
    public void run() {
        try {
            task.run();
        } catch (final Error ex) {
            isAborted = true;
            throw ex;
        } finally {
            onEnd.run();
        }
    }

    ThreadFactory factory() {
        return factory;
    }

    /** Releases the agent's sockets and files on the caller's thread, once this thread has been unwound. */
    void closeAbortedAgent() {
        CloseHelper.quietClose(() -> join(JOIN_TIMEOUT_MS));
        if (isAborted && task instanceof AgentRunner runner) {
            isAborted = false;
            CloseHelper.quietClose(runner.agent()::onClose);
        }
    }
}
