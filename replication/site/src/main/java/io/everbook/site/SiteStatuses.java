package io.everbook.site;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.client.Credentials;
import io.everbook.logging.Log;
import io.everbook.site.aeron.driver.HostNameResolver;
import io.everbook.site.aeron.driver.PrivateDrivers;
import io.everbook.site.inquiry.StatusInquiry;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Queries the status of all sites once, from outside a site. The methods block the calling thread.
 */
public final class SiteStatuses {
    private static final int RESPONSE_STREAM = 23;

    private SiteStatuses() {
    }

    /**
     * Queries all sites and waits for their responses.
     *
     * @param config the configuration of any site.
     * @param ownHost the IP address at which the sites can reach this machine.
     * @param timeoutNs the maximum wait in nanoseconds.
     * @return the statuses by site id, without the sites that did not respond.
     */
    public static Map<Integer, PeerStatus> ask(final SiteConfig config, final String ownHost, final long timeoutNs) {
        return ask(config.known().list(), config.clusterSecret()::forRequest, ownHost, timeoutNs);
    }

    /**
     * Queries sites with a key that has the STATUS right, and waits for their responses.
     *
     * @param sites the sites to query.
     * @param credentials the key's credentials.
     * @param ownHost this machine's address, as the sites reach it.
     * @param timeoutNs the maximum total wait in nanoseconds.
     * @return the statuses by site id, without the sites that did not respond or refused the key.
     */
    public static Map<Integer, PeerStatus> ask(
        final List<SiteMember> sites, final Credentials credentials, final String ownHost, final long timeoutNs) {
        return ask(new SiteList(0, sites), credentials::forRequest, ownHost, timeoutNs);
    }

    /** Asks these sites and no others. */
    static Map<Integer, PeerStatus> ask(
        final List<SiteMember> sites, final UnaryOperator<byte[]> shown, final String ownHost, final long timeoutNs) {
        return ask(new SiteList(Integer.MAX_VALUE, sites), shown, ownHost, timeoutNs);
    }

    private static Map<Integer, PeerStatus> ask(
        final SiteList known, final UnaryOperator<byte[]> shown, final String ownHost, final long timeoutNs) {
        final Map<Integer, PeerStatus> answers = new TreeMap<>();
        try (MediaDriver driver = PrivateDrivers.launchEmbedded(context());
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
                .errorHandler(error -> Log.of(SiteStatuses.class).warn("status query: " + error)));
            StatusInquiry inquiry = new StatusInquiry(aeron, ownHost, RESPONSE_STREAM, known.sites(),
                status -> answers.put(status.member(), status))) {
            await(known, inquiry.showing(shown), answers, System.nanoTime() + timeoutNs);
        }
        return answers;
    }

    /** If a site reports a newer list of sites, the sites on that list are queried. */
    private static void await(
        final SiteList known,
        final StatusInquiry inquiry,
        final Map<Integer, PeerStatus> answers,
        final long deadlineNs) {
        final Set<SiteMember> asked = new HashSet<>();
        final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        SiteList list = known;
        while (!list.sites().stream().allMatch(site -> answers.containsKey(site.id()))
            && System.nanoTime() - deadlineNs < 0) {
            list.sites().stream().filter(site -> !asked.contains(site))
                .filter(site -> inquiry.ask(site.id()) != StatusInquiry.NOT_SENT).forEach(asked::add);
            final int workCount = inquiry.poll();
            if (workCount > 0) {
                list = SiteList.newest(list, answers.values());
                inquiry.reach(list.sites());
            }
            idle.idle(workCount);
        }
    }

    static MediaDriver.Context context() {
        return new MediaDriver.Context()
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(new SleepingMillisIdleStrategy(1))
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .publicationTermBufferLength(1 << 16)
            .nameResolver(new HostNameResolver());
    }
}
