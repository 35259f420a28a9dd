package io.everbook.site.inquiry;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.aeron.logbuffer.Header;
import io.everbook.client.connection.HostNames;
import io.everbook.client.connection.Mtu;
import io.everbook.client.connection.ReturnPath;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.ReturnAddressEncoder;
import io.everbook.protocol.SiteStatusDecoder;
import io.everbook.protocol.SiteStatusRequestEncoder;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.driver.StreamIds;
import io.everbook.site.aeron.validation.MessageShape;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Sends status requests to sites and receives the responses without blocking. The owner supplies the Aeron client and
 * runs its conductor. Not thread safe.
 */
public final class StatusInquiry implements AutoCloseable {
    /** What {@link #ask} returns where nothing could be sent. */
    public static final long NOT_SENT = -1;

    private static final MessageShape STATUS = MessageShape.of(SiteStatusDecoder.class);
    private static final int FRAGMENT_LIMIT = 8;

    private final Map<Integer, SiteMember> known = new HashMap<>();
    private final Map<Integer, String> endpoints = new HashMap<>();
    private final Map<Integer, ExclusivePublication> publications = new LinkedHashMap<>();
    private final FragmentAssembler assembler = new FragmentAssembler(this::onFragment);
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final Aeron aeron;
    private final int responseStream;
    private final Consumer<PeerStatus> answers;
    private final ReturnPath path;
    private final Subscription subscription;
    private UnaryOperator<byte[]> credentials;
    private String responseChannel;
    private int nameChanges;

    /** Opens a response channel on {@code ownHost} and a request channel to each site. */
    public StatusInquiry(
        final Aeron aeron,
        final String ownHost,
        final int responseStream,
        final List<SiteMember> sites,
        final Consumer<PeerStatus> answers) {
        this.aeron = aeron;
        this.responseStream = responseStream;
        this.answers = answers;
        path = new ReturnPath(ownHost);
        subscription = aeron.addSubscription(path.channel(), responseStream);
        reach(sites);
    }

    /** Opens channels to the sites that are new or have changed their address. */
    public void reach(final List<SiteMember> sites) {
        nameChanges = HostNames.SYSTEM.changes();
        sites.forEach(site -> known.put(site.id(), site));
        for (final SiteMember site : known.values()) {
            final String endpoint = HostNames.SYSTEM.literal(site.inquiry());
            if (!endpoint.equals(endpoints.put(site.id(), endpoint))) {
                CloseHelper.quietClose(publications.put(site.id(), aeron.addExclusivePublication(
                    "aeron:udp?term-length=64k|endpoint=" + endpoint + Mtu.SMALL_PARAMETER, StreamIds.INQUIRY)));
            }
        }
        if (credentials != null) {
            path.from(List.copyOf(endpoints.values()));
        }
    }

    /** Sets the credentials and opens the return path, which a requester outside the sites' addresses needs. */
    public StatusInquiry showing(final UnaryOperator<byte[]> forChannel) {
        credentials = forChannel;
        reach(List.of());
        return this;
    }

    /** Processes the received responses. */
    public int poll() {
        if (nameChanges != HostNames.SYSTEM.changes()) {
            reach(List.of());
        }
        if (responseChannel == null) {
            responseChannel = subscription.tryResolveChannelEndpointPort();
        }
        return subscription.poll(assembler, FRAGMENT_LIMIT);
    }

    /**
     * Sends a status request to one site.
     *
     * @return the request's correlation id, or {@link #NOT_SENT}.
     */
    public long ask(final int member) {
        final ExclusivePublication publication = publications.get(member);
        if (responseChannel == null || !publication.isConnected()) {
            return NOT_SENT;
        }
        final long correlationId = aeron.nextCorrelationId();
        final byte[] channel = responseChannel.getBytes(StandardCharsets.US_ASCII);
        final SiteStatusRequestEncoder encoder = new SiteStatusRequestEncoder();
        encoder.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(correlationId)
            .responseStream(responseStream)
            .pad1(0)
            .putResponseChannel(channel, 0, channel.length);
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
        return publication.offer(buffer, 0, withCredentials(length, channel)) > 0 ? correlationId : NOT_SENT;
    }

    private int withCredentials(final int length, final byte[] channel) {
        if (credentials == null) {
            return length;
        }
        final byte[] shown = credentials.apply(channel);
        return new ReturnAddressEncoder().wrapAndApplyHeader(buffer, length, new MessageHeaderEncoder())
            .responseStream(responseStream).pad1(0)
            .putResponseChannel(channel, 0, channel.length).putCredentials(shown, 0, shown.length).limit();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(publications.values());
        CloseHelper.quietCloseAll(subscription, path);
    }

    private void onFragment(final DirectBuffer message, final int offset, final int length, final Header header) {
        if (STATUS.measure(message, offset, length) != MessageShape.REFUSED) {
            answers.accept(PeerStatus.decode(message, offset, length));
        }
    }
}
