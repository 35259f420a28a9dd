package io.everbook.site;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.EverbookException;
import io.everbook.site.aeron.driver.PrivateDrivers;
import io.everbook.site.inquiry.StatusInquiry;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Continuously queries the status of every site, twice per second. It has no thread of its own: one thread must call
 * {@link #poll()} at least every 50 ms.
 */
public final class SiteSurvey implements AutoCloseable {
    private static final int RESPONSE_STREAM = 23;
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(2);

    private final Map<Integer, Response> answers = new TreeMap<>();
    private SiteList list;
    private List<SiteMember> more = List.of();
    private MediaDriver driver;
    private Aeron aeron;
    private StatusInquiry inquiry;
    private long nextNs = System.nanoTime();

    private record Response(PeerStatus status, long atNs) {
    }

    /**
     * Creates a survey with its own media driver.
     *
     * @param config the configuration of any site, which supplies the addresses and the cluster secret.
     * @param ownHost the IP address at which the sites can reach this machine.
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

    /** Send failures are not reported, because the missing response already shows that a site is unreachable. */
    private void connect(final String ownHost) {
        driver = PrivateDrivers.launchEmbedded(SiteStatuses.context().threadingMode(ThreadingMode.INVOKER)
            .termBufferSparseFile(true).errorHandler(unreachable -> { }));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
            .useConductorAgentInvoker(true).driverAgentInvoker(driver.sharedAgentInvoker())
            .errorHandler(closed -> { }));
        inquiry = new StatusInquiry(aeron, ownHost, RESPONSE_STREAM, list.sites(), this::onAnswer);
    }

    private void onAnswer(final PeerStatus status) {
        answers.put(status.member(), new Response(status, System.nanoTime()));
        list = SiteList.newest(list, List.of(status));
    }

    /**
     * Sends the queries that are due and processes responses.
     *
     * @return the amount of work done.
     * @throws EverbookException if the media driver timed out because the survey was not polled; create a new survey.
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
     * Also queries sites that are not listed, or listed sites at other addresses.
     *
     * @param sites the additional sites, which replace those of an earlier call.
     */
    public void alsoAsk(final List<SiteMember> sites) {
        more = List.copyOf(sites);
        sites.forEach(site -> answers.remove(site.id()));
    }

    /** {@return the newest list of sites found in the configuration or in any response} */
    public SiteList list() {
        return list;
    }

    /** {@return the latest status of each site that has responded in the last two seconds, by site id} */
    public Map<Integer, PeerStatus> statuses() {
        final long nowNs = System.nanoTime();
        answers.values().removeIf(answer -> nowNs - answer.atNs() > STALE_NS);
        return answers.values().stream().map(Response::status)
            .collect(Collectors.toUnmodifiableMap(PeerStatus::member, Function.identity()));
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(inquiry, aeron, driver);
    }
}
