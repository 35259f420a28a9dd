package io.everbook.site.inquiry;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.everbook.client.Credentials;
import io.everbook.client.connection.Mtu;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteStatusEncoder;
import io.everbook.site.Agreement;
import io.everbook.site.SiteClock;
import io.everbook.site.SiteConfig;
import io.everbook.site.aeron.validation.ResponseChannels;
import io.everbook.site.state.RoleProbe;
import io.everbook.site.state.SiteState;
import org.agrona.ExpandableArrayBuffer;

import java.nio.charset.StandardCharsets;

/**
 * Responds to status requests with the status at the time of sending. The job stays open while its requester keeps
 * polling: sites poll once per second, and opening a publication each time would delay the driver. Used by the inquiry
 * thread.
 */
final class StatusJob extends InquiryJob {
    /** With a configuration shorter than this, a response fits the minimum term length, which is the cheapest. */
    private static final int SHORT = 2_200;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final SiteStatusEncoder encoder = new SiteStatusEncoder();
    private final SiteConfig config;
    private final SiteState state;
    private final RoleProbe probe;
    private final String responseChannel;
    private final int responseStream;
    private final SiteClock clock;
    private long correlationId;
    private boolean isAnswered;

    StatusJob(
        final Aeron aeron,
        final String responseChannel,
        final int responseStream,
        final long nowNs,
        final long correlationId,
        final SiteConfig config,
        final SiteState state,
        final RoleProbe probe,
        final SiteClock clock) {
        super(aeron, channel(config, responseChannel, responseStream) + Mtu.SMALL_PARAMETER, responseStream, nowNs,
            config.agreement().length() < SHORT ? LogBufferDescriptor.TERM_MIN_LENGTH : TERM_LENGTH);
        this.responseChannel = responseChannel;
        this.responseStream = responseStream;
        this.correlationId = correlationId;
        this.config = config;
        this.state = state;
        this.probe = probe;
        this.clock = clock;
    }

    /** A response to a site's address needs no key, so it must go there and not along a return path. */
    private static String channel(final SiteConfig config, final String named, final int stream) {
        final String reduced = ResponseChannels.reduce(named, stream);
        return Agreement.isAtSite(config, named) ? "aeron:udp?endpoint=" + Credentials.endpoint(reduced) : reduced;
    }

    /**
     * Accepts another request from the same requester, in place of one that still waits for its response. A publication
     * for each repetition would slow down a requester that is already slow. Only a response that was sent extends
     * the deadline, so a publication that never connects is replaced.
     */
    boolean takes(final String channel, final int stream, final long nextCorrelationId, final long nowNs) {
        if (stream != responseStream || !channel.equals(responseChannel)) {
            return false;
        }
        correlationId = nextCorrelationId;
        if (isAnswered) {
            renew(nowNs);
        }
        isAnswered = false;
        return true;
    }

    @Override
    boolean isAnswered() {
        return isAnswered;
    }

    @Override
    boolean answer(final ExclusivePublication to) {
        isAnswered = isAnswered || send(to);
        return false;
    }

    private boolean send(final ExclusivePublication to) {
        final SiteState.Moment moment = state.read();
        encoder.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(correlationId)
            .sequence(moment.sequence())
            .chain(moment.chain())
            .epoch(moment.epoch())
            .member(config.member())
            .leader(probe.isSettled() ? state.leader() : -1)
            .role(probe.role(state.standing()))
            .pad1(0)
            .logPosition(state.logPosition())
            .commitPosition(probe.commitPosition())
            .clockNs(clock.readNs())
            .wallNs(clock.wallNs())
            .logicVersion(state.logicVersion())
            .maxLogicVersion(state.maxLogicVersion())
            .caughtUp(state.caughtUp() ? 1 : 0)
            .fresh(state.fresh() ? 1 : 0)
            .logStart(state.logStart());
        put(config.name(), encoder::putSiteName);
        put(Agreement.reportedTo(config, responseChannel), encoder::putConfiguration);
        put(state.notReady(), encoder::putNotReady);
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
        return to.offer(buffer, 0, length + state.figures().encode(buffer, length)) > 0;
    }

    private static void put(final String text, final Field field) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        field.put(bytes, 0, bytes.length);
    }

    @FunctionalInterface
    private interface Field {
        SiteStatusEncoder put(byte[] bytes, int offset, int length);
    }
}
