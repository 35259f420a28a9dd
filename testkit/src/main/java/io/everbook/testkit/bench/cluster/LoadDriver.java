package io.everbook.testkit.bench.cluster;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.site.aeron.driver.PrivateDrivers;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.Workspace;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/** The load generator's embedded media driver, which has the same settings as a site's driver. */
final class LoadDriver implements AutoCloseable {
    private static final int TERM_LENGTH = 1 << 20;
    private final Workspace workspace = new Workspace("bench-load", null);
    private final Cleanup cleanup = new Cleanup(workspace);
    private final MediaDriver driver;
    private final Aeron aeron;

    /** Starts a driver that shares its cores with the sites. */
    LoadDriver() {
        this(backoff());
    }

    LoadDriver(final IdleStrategy idle) {
        driver = PrivateDrivers.launchEmbedded(new MediaDriver.Context()
            .aeronDirectoryName(workspace.shm().resolve("load").toString())
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(idle)
            .publicationTermBufferLength(TERM_LENGTH)
            .ipcTermBufferLength(TERM_LENGTH)
            .termBufferSparseFile(true));
        aeron = Aeron.connect(new Aeron.Context()
            .aeronDirectoryName(driver.aeronDirectoryName())
            .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE));
    }

    /** The idle strategy of a load generator without cores of its own. */
    static IdleStrategy backoff() {
        return new BackoffIdleStrategy(10, 5, 1_000, 50_000);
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
