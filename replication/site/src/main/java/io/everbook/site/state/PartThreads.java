package io.everbook.site.state;

import java.util.concurrent.ThreadFactory;

/**
 * Creates the thread of a site's component and reports when it ends for any reason. Otherwise a component that fails
 * during start-up would leave the others waiting indefinitely.
 */
public final class PartThreads implements ThreadFactory {
    private final Runnable onEnd;

    /**
     * Creates the factory of a part.
     *
     * @param onEnd run as the last thing of a thread.
     */
    public PartThreads(final Runnable onEnd) {
        this.onEnd = onEnd;
    }

    /** Whether this factory has created the calling thread. */
    public boolean isCurrent() {
        return Thread.currentThread() instanceof PartThread part && part.factory() == this;
    }

    @Override
    public Thread newThread(final Runnable task) {
        return new PartThread(this, task, onEnd);
    }
}
