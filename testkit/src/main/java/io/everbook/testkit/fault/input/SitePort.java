package io.everbook.testkit.fault.input;

import io.everbook.site.SiteMember;
import io.everbook.testkit.process.Rig;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.function.Function;

/**
 * The ports of a site. Each has its stream id and the layouts of its messages with variable-length fields: schema,
 * template, block length and number of such fields.
 */
enum SitePort {
    INGRESS(SiteMember::ingress, 101, new int[][] {{111, 3, 16, 3}, {111, 8, 16, 1}, {111, 26, 28, 1}}),
    CONSENSUS(SiteMember::consensus, 108, new int[][] {{111, 56, 20, 1}, {111, 77, 24, 2}, {111, 79, 12, 2}}),
    LOG(SiteMember::log, 100, new int[][] {{111, 21, 36, 2}}),
    CATCHUP(SiteMember::catchup, 100, new int[][] {{111, 21, 36, 2}}),
    ARCHIVE(SiteMember::archive, 10, new int[][] {{101, 58, 16, 3}, {101, 6, 56, 1}, {101, 60, 16, 1}}),
    INQUIRY(SiteMember::inquiry, 20, new int[][] {{17_730, 300, 16, 1}, {17_730, 302, 48, 2}, {17_730, 305, 32, 2}}),
    LIVE(site -> beside(site, Rig.LIVE_PORT), 31, new int[][] {{17_730, 304, 8, 2}}),
    REQUESTS(site -> beside(site, Rig.REQUESTS_PORT), 40, new int[][] {{17_730, 304, 8, 2}});

    /** The ports that every site has. */
    static final List<SitePort> OWN = List.of(INGRESS, CONSENSUS, LOG, CATCHUP, ARCHIVE, INQUIRY);

    private final Function<SiteMember, String> endpoint;
    final int stream;
    final int[][] messages;

    SitePort(final Function<SiteMember, String> endpoint, final int stream, final int[][] messages) {
        this.endpoint = endpoint;
        this.stream = stream;
        this.messages = messages;
    }

    private static String beside(final SiteMember site, final int port) {
        return site.inquiry().substring(0, site.inquiry().lastIndexOf(':') + 1) + port;
    }

    InetSocketAddress of(final SiteMember site) {
        final URI uri = URI.create("udp://" + endpoint.apply(site));
        return new InetSocketAddress(uri.getHost(), uri.getPort());
    }
}
