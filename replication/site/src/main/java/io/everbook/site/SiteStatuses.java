package io.everbook.site;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.client.Credentials;
import io.everbook.logging.Log;
import io.everbook.site.driver.PrivateDrivers;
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
 * Asks all sites of a configuration for their status, from a process that is no site.
 */
public final class SiteStatuses {
    private static final int RESPONSE_STREAM = 23;

    private SiteStatuses() {
    }

    /**
     * Asks, and waits for the answers.
     *
     * @param config    of any of the sites.
     * @param ownHost   IP address of this machine, that the sites can answer to.
     * @param timeoutNs after which a site counts as silent.
     * @return what each site answered, by member; those that were silent are not in it.
     */
    public static Map<Integer, PeerStatus> ask(final SiteConfig config, final String ownHost, final long timeoutNs) {
        return ask(config.known().list(), config.clusterSecret()::forRequest, ownHost, timeoutNs);
    }

    /**
     * Asks as the holder of a key with the right STATUS, and waits for the answers.
     *
     * @param sites       whom to ask.
     * @param credentials of the key.
     * @param ownHost     this machine's address, as the sites reach it.
     * @param timeoutNs   how long to wait for all.
     * @return by member; a site that is silent, or doesn't take the key, is missing.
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

    /** Where a site tells of a newer list, it is the sites of that which are asked. */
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
            .nameResolver(new IpOnlyResolver());
    }
}
