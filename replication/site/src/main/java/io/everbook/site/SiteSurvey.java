package io.everbook.site;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.EverbookException;
import io.everbook.site.driver.PrivateDrivers;
import io.everbook.site.inquiry.StatusInquiry;
import io.everbook.site.state.KnownSites;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Keeps asking all sites for their status, each twice a second. It has no thread: whoever owns it polls, every 50 ms at
 * least.
 */
public final class SiteSurvey implements AutoCloseable {
    private static final int RESPONSE_STREAM = 23;
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(2);

    private final Map<Integer, Answer> answers = new TreeMap<>();
    private SiteList list;
    private List<SiteMember> more = List.of();
    private MediaDriver driver;
    private Aeron aeron;
    private StatusInquiry inquiry;
    private long nextNs = System.nanoTime();

    private record Answer(PeerStatus status, long atNs) {
    }

    /**
     * Opens a media driver of its own.
     *
     * @param config of any site, for the addresses and the sites' secret.
     * @param ownHost the address of this machine, for the answers.
     */
    public SiteSurvey(final SiteConfig config, final String ownHost) {
        list = config.known().list();
        try {
            connect(ownHost);
            inquiry.showing(config.clusterSecret()::forRequest);
        } catch (final RuntimeException ex) {
            close();
            throw new EverbookException("cannot query the sites from " + ownHost + ": " + ex.getMessage(), ex);
        }
    }

    /** A site that can't be reached shows by its silence: that the driver can't send to it is no news. */
    private void connect(final String ownHost) {
        driver = PrivateDrivers.launchEmbedded(SiteStatuses.context().threadingMode(ThreadingMode.INVOKER)
            .termBufferSparseFile(true).errorHandler(unreachable -> { }));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .useConductorAgentInvoker(true).driverAgentInvoker(driver.sharedAgentInvoker())
            .errorHandler(closed -> { }));
        inquiry = new StatusInquiry(aeron, ownHost, RESPONSE_STREAM, list.sites(), this::onAnswer);
    }

    private void onAnswer(final PeerStatus status) {
        answers.put(status.member(), new Answer(status, System.nanoTime()));
        list = SiteList.newest(list, List.of(status));
    }

    /**
     * Asks if it is time, and takes what has come.
     *
     * @return how much was done.
     * @throws EverbookException if it wasn't polled for so long that its driver gave it up: make a new one.
     */
    public int poll() {
        if (aeron.isClosed()) {
            throw new EverbookException("the status survey stalled for so long that the media driver closed its Aeron"
                + " client");
        }
        final long nowNs = System.nanoTime();
        if (nowNs - nextNs >= 0) {
            nextNs = nowNs + ROUND_NS;
            final List<SiteMember> sites = KnownSites.union(more, list.sites());
            inquiry.reach(sites);
            sites.forEach(site -> inquiry.ask(site.id()));
        }
        return driver.sharedAgentInvoker().invoke() + aeron.conductorAgentInvoker().invoke() + inquiry.poll();
    }

    /**
     * Asks sites that aren't listed too, or listed ones at other addresses.
     *
     * @param sites in place of those that were given before.
     */
    public void alsoAsk(final List<SiteMember> sites) {
        more = List.copyOf(sites);
        sites.forEach(site -> answers.remove(site.id()));
    }

    /** {@return the newest list of sites that the configuration or any answer had} */
    public SiteList list() {
        return list;
    }

    /** {@return the newest answer of each site that has answered in the last two seconds, by its id} */
    public Map<Integer, PeerStatus> statuses() {
        final long nowNs = System.nanoTime();
        answers.values().removeIf(answer -> nowNs - answer.atNs() > STALE_NS);
        return answers.values().stream().map(Answer::status)
            .collect(Collectors.toUnmodifiableMap(PeerStatus::member, Function.identity()));
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(inquiry, aeron, driver);
    }
}
