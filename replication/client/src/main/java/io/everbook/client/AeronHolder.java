package io.everbook.client;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.RethrowingErrorHandler;
import io.aeron.exceptions.AeronException;
import java.io.File;
import java.util.List;
import java.util.stream.Stream;
import io.everbook.client.connection.HostNames;
import io.everbook.client.connection.ReturnPath;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Holds the Aeron client, the site addresses and the return path that all links of one client share. If the application
 * has not supplied an Aeron client, this class creates one, and recreates it after the media driver has been restarted.
 * It is used only by the client's thread.
 */
final class AeronHolder implements AutoCloseable {
    private static final long RETRY_INTERVAL_NS = 100_000_000L;
    private static final long DRIVER_ACTIVE_MS = 1_000;

    private final String directory;
    private final boolean owned;
    private final NanoClock clock;
    private final KnownAddresses sites;
    private final ReturnPath path;
    private List<SiteAddress> named;
    private List<SiteAddress> resolved;
    private int nameChanges;
    private Aeron aeron;
    private long nextAttemptNs;

    AeronHolder(final ClientConfig config) {
        this(config, config.aeronDirectory());
    }

    AeronHolder(final ClientConfig config, final String directory) {
        ClientConfig.check(null != config.aeron() || null != directory, "either aeron or aeronDirectory is required");
        this.directory = directory;
        sites = new KnownAddresses(config.members());
        HostNames.SYSTEM.await(sites.all().stream().flatMap(site -> Stream.of(site.ingress(), site.inquiry())));
        path = new ReturnPath(config.localAddress());
        aeron = config.aeron();
        owned = null == aeron;
        clock = config.nanoClock();
        nextAttemptNs = clock.nanoTime();
    }

    KnownAddresses sites() {
        return sites;
    }

    ReturnPath path() {
        return path;
    }

    /** Returns the sites at their present addresses. The list is the same instance until they may have changed. */
    List<SiteAddress> resolvedSites() {
        if (named != sites.all() || nameChanges != HostNames.SYSTEM.changes()) {
            nameChanges = HostNames.SYSTEM.changes();
            named = sites.all();
            resolved = named.stream().map(SiteAddress::resolved).toList();
            path.from(resolved.stream().map(SiteAddress::inquiry).toList());
        }
        return resolved;
    }

    /** Returns the Aeron client, or null while none is available. */
    Aeron aeron() {
        if (null != aeron && !aeron.isClosed()) {
            return aeron;
        }
        return owned && clock.nanoTime() - nextAttemptNs >= 0 ? connect() : null;
    }

    private Aeron connect() {
        nextAttemptNs = clock.nanoTime() + RETRY_INTERVAL_NS;
        CloseHelper.quietClose(aeron);
        aeron = null;
        try {
            if (CommonContext.isDriverActive(new File(directory), DRIVER_ACTIVE_MS, message -> { })) {
                aeron = Aeron.connect(new Aeron.Context()
                    .aeronDirectoryName(directory)
                    .idleStrategy(new SleepingMillisIdleStrategy(1))
                    .errorHandler(error -> { })
                    .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE));
            }
        } catch (final AeronException | IllegalStateException notReadyYet) {
            return null;
        }
        return aeron;
    }

    @Override
    public void close() {
        path.close();
        if (owned) {
            CloseHelper.close(aeron);
        }
    }
}
