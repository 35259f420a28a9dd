package io.everbook.client;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.aeron.exceptions.RegistrationException;
import io.everbook.client.connection.Mtu;
import io.everbook.client.link.InquiryLink;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Connects to the sites' inquiry ports over Aeron, with one publication per site and one subscription on an ephemeral
 * port for the responses. They are created asynchronously, and recreated when the Aeron client is replaced. It is used
 * only by the client's thread.
 */
final class AeronInquiryLink implements InquiryLink {
    /** The stream id for status and replay requests. */
    static final int INQUIRIES = 20;
    /** The stream id for queries about the outcomes of commands, orders and trades. */
    static final int OUTCOMES = 22;

    private static final String CHANNEL =
        "aeron:udp?term-length=64k|alias=everbook-inquiries" + Mtu.SMALL_PARAMETER + "|endpoint=";
    private static final int FRAGMENT_LIMIT = 64;

    private final AeronHolder holder;
    private final ClientConfig config;
    private final int requestStream;
    private final FragmentAssembler assembler = new FragmentAssembler((b, o, l, h) -> onFragment(b, o, l));
    private final List<Route> routes = new ArrayList<>();
    private List<SiteAddress> sites;
    private long subscriptionId = Aeron.NULL_VALUE;
    private Subscription subscription;
    private byte[] responseChannel;
    private Aeron aeron;
    private Listener listener;

    /** The publication to one site. */
    private final class Route implements AutoCloseable {
        private final SiteAddress site;
        private long registration = Aeron.NULL_VALUE;
        private ExclusivePublication publication;

        Route(final SiteAddress site) {
            this.site = site;
        }

        boolean send(final DirectBuffer buffer, final int offset, final int length) {
            open();
            return null != publication && publication.offer(buffer, offset, length) > 0;
        }

        void open() {
            if (Aeron.NULL_VALUE == registration && null != aeron && !aeron.isClosed()) {
                registration = aeron.asyncAddExclusivePublication(CHANNEL + site.inquiry(), requestStream);
            }
        }

        void poll() {
            if (null == publication && Aeron.NULL_VALUE != registration) {
                try {
                    publication = aeron.getExclusivePublication(registration);
                } catch (final RegistrationException ex) {
                    registration = Aeron.NULL_VALUE;
                    open();
                }
            }
        }

        @Override
        public void close() {
            CloseHelper.quietClose(publication);
            publication = null;
            registration = Aeron.NULL_VALUE;
        }
    }

    AeronInquiryLink(final AeronHolder holder, final ClientConfig config, final int requestStream) {
        this.holder = holder;
        this.config = config;
        this.requestStream = requestStream;
        address();
    }

    /**
     * Updates the routes to the known sites. The route to a new site is opened by its first request, so that it adds no
     * work during the outage of a planned migration.
     */
    private void address() {
        sites = holder.resolvedSites();
        for (int i = 0; i < sites.size(); i++) {
            if (i == routes.size()) {
                routes.add(new Route(sites.get(i)));
            } else if (!routes.get(i).site.equals(sites.get(i))) {
                routes.set(i, new Route(sites.get(i))).close();
            }
        }
    }

    @Override
    public int sites() {
        return routes.size();
    }

    @Override
    public int member(final int site) {
        return sites.get(site).id();
    }

    @Override
    public boolean send(final int site, final DirectBuffer buffer, final int offset, final int length) {
        return routes.get(site).send(buffer, offset, length);
    }

    @Override
    public byte[] responseChannel() {
        return responseChannel;
    }

    @Override
    public int responseStream() {
        return requestStream + 1;
    }

    @Override
    public int poll(final Listener caller) {
        listener = caller;
        if (null == aeron || aeron.isClosed()) {
            start();
            return 0;
        }
        if (sites != holder.resolvedSites()) {
            address();
        }
        if (null == responseChannel) {
            awaitSubscription();
        }
        for (int site = 0; site < routes.size(); site++) {
            routes.get(site).poll();
        }
        return null == subscription ? 0 : subscription.poll(assembler, FRAGMENT_LIMIT);
    }

    private void start() {
        reset();
        address();
        aeron = holder.aeron();
        if (null != aeron) {
            subscriptionId =
                aeron.asyncAddSubscription(holder.path().channel() + Mtu.request(config.mtu), responseStream());
            routes.forEach(Route::open);
        }
    }

    private void awaitSubscription() {
        if (null == subscription) {
            subscription = aeron.getSubscription(subscriptionId);
        }
        final String channel = null == subscription ? null : subscription.tryResolveChannelEndpointPort();
        responseChannel = null == channel ? null : channel.getBytes(StandardCharsets.US_ASCII);
    }

    private void reset() {
        routes.forEach(Route::close);
        CloseHelper.quietClose(subscription);
        subscription = null;
        responseChannel = null;
        assembler.clear();
    }

    private void onFragment(final DirectBuffer buffer, final int offset, final int length) {
        listener.onMessage(buffer, offset, length);
    }

    @Override
    public void renew() {
        close();
    }

    @Override
    public void close() {
        reset();
        aeron = null;
    }
}
