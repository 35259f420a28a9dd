package io.everbook.testkit.process;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import org.agrona.concurrent.BackoffIdleStrategy;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;

/**
 * Runs the clients' media driver in a separate process, so that it can be placed on its own simulated host. Only the
 * driver uses the network; clients reach it through shared memory. The process exits when its standard input closes.
 */
public final class DriverProcess {
    static final String READY = "DRIVER READY";

    private DriverProcess() {
    }

    /**
     * Runs the driver.
     *
     * @throws IOException if its standard input cannot be read.
     */
    public static void main(final String[] args) throws IOException {
        final MediaDriver driver = MediaDriver.launch(context(args[0]));
        try {
            System.out.println(READY);
            System.in.transferTo(OutputStream.nullOutputStream());
        } finally {
            driver.close();
        }
    }

    /** The driver does not spin, because each poll visits all streams and uses CPU time that the sites need. */
    private static MediaDriver.Context context(final String directory) {
        return new MediaDriver.Context()
            .aeronDirectoryName(directory)
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(new BackoffIdleStrategy(0, 0, 125_000, 500_000))
            .asyncExecutorEnabled(false)
            .publicationTermBufferLength(1 << 20)
            .ipcTermBufferLength(1 << 20)
            .termBufferSparseFile(true)
            .timerIntervalNs(TimeUnit.MILLISECONDS.toNanos(100))
            .publicationConnectionTimeoutNs(TimeUnit.SECONDS.toNanos(1))
            .imageLivenessTimeoutNs(TimeUnit.SECONDS.toNanos(2))
            .warnIfDirectoryExists(false)
            .errorHandler(error -> System.err.println("WARN driver: " + error));
    }
}
