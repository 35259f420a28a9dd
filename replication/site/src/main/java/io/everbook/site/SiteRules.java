package io.everbook.site;

import io.everbook.site.driver.SiteDriver;
import io.everbook.site.generation.Generation;
import io.everbook.site.health.ClockSkew;
import io.everbook.site.lifecycle.TunnelCheck;
import io.everbook.site.recovery.Comparison;
import io.everbook.site.state.Roster;

import java.util.List;

/** What a site holds its machine and its peers to, for whoever wants to know before it starts. */
public final class SiteRules {
    /** The longest packet that sites send, in bytes of UDP's payload. */
    public static final int PACKET_LENGTH = SiteDriver.MTU_LENGTH;
    /** What a site asks for as each buffer of its sockets, in bytes. */
    public static final int SOCKET_BUFFER = SiteDriver.SOCKET_BUFFER;
    /** A site whose clock is further from its peers' is not ready. */
    public static final long CLOCK_LIMIT_NS = ClockSkew.LIMIT_NS;

    private SiteRules() {
    }

    /**
     * {@return the longest round trip between members at which elections end}
     *
     * @param config of a site.
     */
    public static long maxRoundTripNs(final SiteConfig config) {
        return TimerProfile.maxRoundTripNs(config.timers());
    }

    /**
     * {@return the sites that vote, as far as a site's directory knows: those of its file until they were changed}
     *
     * @param config of the site on this machine.
     */
    public static List<SiteMember> members(final SiteConfig config) {
        return Roster.of(config, Generation.read(config.directory())).members();
    }

    /**
     * {@return the first setting that two members must share and don't, in words; null if there is none}
     *
     * @param config of one.
     * @param other what the other told to the machine of a site.
     */
    public static String difference(final SiteConfig config, final PeerStatus other) {
        return differences(config, other).stream().findFirst().map(Difference::what).orElse(null);
    }

    /**
     * {@return every key in which a configuration differs from that of a site that runs}
     *
     * @param config of a site.
     * @param other  the answer of the site.
     */
    public static List<Difference> differences(final SiteConfig config, final PeerStatus other) {
        return Comparison.of(config.agreement(), other);
    }

    /**
     * {@return why what this machine sends to the other sites isn't known to go through a tunnel; null if it does}
     *
     * @param config of the site on this machine.
     */
    public static String outsideTunnel(final SiteConfig config) {
        return new TunnelCheck().trouble(config);
    }
}
