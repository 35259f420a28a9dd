package io.everbook.site;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Says one thing to a site's consensus module, every 5 ms, as a member that is gone would have. */
public final class Impostor implements AutoCloseable {
    private final MediaDriver driver;
    private final Aeron aeron;
    private final ExclusivePublication publication;
    private Thread thread;
    private volatile boolean closed;

    /**
     * Starts a driver of its own that sends to the given member.
     *
     * @param sites the cluster.
     * @param to the index of the member.
     */
    public Impostor(final TestCluster sites, final int to) {
        driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(sites.aeronDirectory("impostor"))
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
        final String endpoint = SiteConfig.load(sites.writeConfig(to)).self().consensus();
        publication = aeron.addExclusivePublication(
            "aeron:udp?endpoint=" + endpoint, ConsensusModule.Configuration.consensusStreamId());
        Deadline.await(30, () -> "the site's consensus endpoint", publication::isConnected);
    }

    /**
     * The whole of the buffer, until it is closed.
     *
     * @param message to repeat.
     */
    public void say(final DirectBuffer message) {
        thread = new Thread(() -> {
            while (!closed) {
                publication.offer(message);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
            }
        }, "impostor");
        thread.start();
    }

    @Override
    public void close() {
        closed = true;
        CloseHelper.close(thread == null ? null : thread::join);
        CloseHelper.closeAll(aeron, driver);
    }
}
