package io.everbook.site.aeron.driver;

import io.everbook.logging.Log;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Checks a starting site's MTU settings against its interfaces, and against the path to each other site as soon as that
 * site runs. It logs a warning for each that does not fit. Runs on the inquiry thread.
 */
public final class PathMtuAgent implements Agent {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Map<SiteMember, PathProbe> probes = new HashMap<>();
    private final SiteConfig config;
    private final Log log;
    private long polledNs = System.nanoTime();

    /** Creates the agent, which opens its sockets when it starts. */
    public PathMtuAgent(final SiteConfig config, final Log log) {
        this.config = config;
        this.log = log;
    }

    @Override
    public void onStart() {
        try {
            PathMtu.ofInterfaces(config).forEach(this::report);
            for (final SiteMember peer : config.sites()) {
                if (peer.id() != config.member()) {
                    probes.put(peer, new PathProbe(config, peer));
                }
            }
        } catch (final IOException ex) {
            log.warn("cannot check site.logMtu and site.clientMtu: " + ex);
        }
    }

    @Override
    public int doWork() {
        if (!probes.isEmpty() && System.nanoTime() - polledNs >= INTERVAL_NS) {
            polledNs = System.nanoTime();
            probes.entrySet().removeIf(each -> hasEnded(each.getKey(), each.getValue()));
        }
        return 0;
    }

    private boolean hasEnded(final SiteMember peer, final PathProbe probe) {
        if (config.sites().contains(peer)) {
            if (!probe.poll(polledNs)) {
                return false;
            }
            report(PathMtu.to(config, peer, probe.longest()));
        }
        probe.close();
        return true;
    }

    private void report(final PathMtu path) {
        if (!path.fits()) {
            log.warn(path.finding() + "; " + path.fix());
        }
    }

    @Override
    public void onClose() {
        CloseHelper.quietCloseAll(probes.values());
    }

    @Override
    public String roleName() {
        return "path-mtu";
    }
}
