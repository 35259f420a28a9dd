package io.everbook.site;

import io.everbook.site.aeron.driver.SiteDriver;
import io.everbook.site.generation.Generation;
import io.everbook.site.lifecycle.TunnelCheck;
import io.everbook.site.protocol.Clocks;
import io.everbook.site.recovery.Comparison;
import io.everbook.site.state.Roster;

import java.util.List;

/**
 * A site's requirements on its machine and its peers, for tools that check them before the site starts.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Run {@code everbook doctor}
 * instead.
 *
 * @hidden
 */
public final class SiteRules {
    /** The longest frame that sites send, in bytes. {@link SiteConfig#logMtu()} limits their datagrams. */
    public static final int PACKET_LENGTH = SiteDriver.MTU_LENGTH;
    /** The socket buffer size that a site requests, in bytes. */
    public static final int SOCKET_BUFFER = SiteDriver.SOCKET_BUFFER;
    /** The largest clock offset from its peers at which a site is still ready, in nanoseconds. */
    public static final long CLOCK_LIMIT_NS = Clocks.LIMIT_NS;

    private SiteRules() {
    }

    /**
     * {@return the longest round trip between members at which elections succeed, in nanoseconds}
     *
     * @param config of a site.
     */
    public static long maxRoundTripNs(final SiteConfig config) {
        return TimerProfile.maxRoundTripNs(config.timers());
    }

    /**
     * {@return the voting members according to the site's directory; initially the configured members}
     *
     * @param config of the site on this machine.
     */
    public static List<SiteMember> members(final SiteConfig config) {
        return Roster.of(config, Generation.read(config.directory())).members();
    }

    /**
     * {@return a description of the first setting that must match and does not, or null}
     *
     * @param config one member's configuration.
     * @param other the other member's status, requested from a site's machine.
     */
    public static String difference(final SiteConfig config, final PeerStatus other) {
        return differences(config, other).stream().findFirst().map(Difference::what).orElse(null);
    }

    /**
     * {@return all differences between a configuration and that of a running site}
     *
     * @param config of a site.
     * @param other the running site's status.
     */
    public static List<Difference> differences(final SiteConfig config, final PeerStatus other) {
        return Comparison.of(config.agreement(), other);
    }

    /**
     * {@return why traffic to the other sites may not go through a tunnel, or null if it does}
     *
     * @param config of the site on this machine.
     */
    public static String outsideTunnel(final SiteConfig config) {
        return new TunnelCheck().trouble(config);
    }
}
