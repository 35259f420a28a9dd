package io.everbook.testkit.bench.cluster;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.Workspace;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;

/**
 * The load generator's embedded media driver, which has the same settings as a site's driver.
 */
final class LoadDriver implements AutoCloseable {
    private static final int TERM_LENGTH = 1 << 20;
    private final Workspace workspace = new Workspace("bench-load", null);
    private final Cleanup cleanup = new Cleanup(workspace);
    private final MediaDriver driver;
    private final Aeron aeron;

    /** Starts the driver. */
    LoadDriver() {
        driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(workspace.shm().resolve("load").toString())
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(new BackoffIdleStrategy(10, 5, 1_000, 50_000))
            .publicationTermBufferLength(TERM_LENGTH)
            .ipcTermBufferLength(TERM_LENGTH)
            .termBufferSparseFile(true));
        aeron = Aeron.connect(new Aeron.Context()
            .aeronDirectoryName(driver.aeronDirectoryName())
            .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE));
    }

    Aeron aeron() {
        return aeron;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(aeron, driver, cleanup);
        workspace.removeTemporary();
    }
}
