package io.everbook.testkit.process;

import org.agrona.CloseHelper;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A shutdown hook that stops child processes and removes shared memory files when a run is interrupted, for example by
 * Ctrl-C. The hook stays registered until this object is closed.
 */
public final class Cleanup implements AutoCloseable {
    private final Workspace workspace;
    private final Thread hook = new Thread(this::cleanUp, "cleanup");
    private final List<AutoCloseable> toClose = new CopyOnWriteArrayList<>();
    private volatile Rig rig;

    /**
     * Installs the hook.
     *
     * @param workspace the workspace whose memory is removed.
     */
    public Cleanup(final Workspace workspace) {
        this.workspace = workspace;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Registers a rig whose processes the hook kills first. */
    public void alsoKill(final Rig running) {
        rig = running;
    }

    /**
     * Registers a resource. Resources are closed in reverse order of registration.
     *
     * @param resource the resource to close; closing it twice does no harm.
     */
    public void alsoClose(final AutoCloseable resource) {
        toClose.add(0, resource);
    }

    @Override
    public void close() {
        // A run that failed to start has no other owner for these.
        CloseHelper.quietCloseAll(toClose);
        workspace.removeMemory();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException e) {
            workspace.removeMemory();
        }
    }

    private void cleanUp() {
        try {
            if (rig != null) {
                rig.killProcesses();
            }
        } finally {
            CloseHelper.quietCloseAll(toClose);
            workspace.removeMemory();
            workspace.removeTemporary();
        }
    }
}
