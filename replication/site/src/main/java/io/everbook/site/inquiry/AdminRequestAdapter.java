package io.everbook.site.inquiry;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.everbook.api.EverbookException;
import io.everbook.api.ParticipantKey;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.MoveLeaderDecoder;
import io.everbook.protocol.StandbyAnswerEncoder;
import io.everbook.protocol.StandbyOrderDecoder;
import io.everbook.site.SiteClock;
import io.everbook.site.SiteConfig;
import io.everbook.site.aeron.validation.MessageShape;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.Attribution;
import io.everbook.site.state.SiteState;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Receives admin requests at the inquiry port. A request must be signed with the cluster secret, addressed to this
 * site, recent, and not a duplicate. Used by the inquiry thread.
 */
final class AdminRequestAdapter {
    static final MessageShape SHAPE = MessageShape.of(StandbyOrderDecoder.class);

    private static final long FRESH_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int ANSWER_MAX = 60_000;

    private final Set<Long> seen = new HashSet<>();
    private final SiteConfig config;
    private final SiteState state;
    private final SiteClock clock;
    private final InquiryAuthenticator authenticator;
    private CompletableFuture<AdminRequest.Response> last = CompletableFuture.completedFuture(null);

    /** Sends the answer when there is one. */
    private static final class Job extends InquiryJob {
        private final long correlationId;
        private final CompletableFuture<AdminRequest.Response> answer;

        Job(final Aeron aeron, final String channel, final StandbyOrderDecoder order,
            final CompletableFuture<AdminRequest.Response> answer) {
            super(aeron, channel, order.responseStream(), System.nanoTime());
            correlationId = order.correlationId();
            this.answer = answer;
        }

        @Override
        boolean answer(final ExclusivePublication to) {
            if (!answer.isDone()) {
                renew(System.nanoTime());
                return false;
            }
            final String whole = answer.join().text();
            final byte[] text = (whole.length() < ANSWER_MAX ? whole
                : whole.substring(0, whole.lastIndexOf('\n', ANSWER_MAX)) + "\ncut=true\n").getBytes(UTF_8);
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
            return to.offer(buffer, 0, new StandbyAnswerEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).correlationId(correlationId)
                .done(answer.join().isDone() ? 1 : 0).putText(text, 0, text.length).limit()) > 0;
        }
    }

    AdminRequestAdapter(
        final SiteConfig config, final SiteState state, final SiteClock clock,
        final InquiryAuthenticator authenticator) {
        this.config = config;
        this.state = state;
        this.clock = clock;
        this.authenticator = authenticator;
    }

    /** Throws if the request must not get a response. */
    InquiryJob take(
        final Aeron aeron, final String source, final DirectBuffer buffer, final int offset, final int length) {
        final StandbyOrderDecoder order =
            new StandbyOrderDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        if (!config.clusterSecret().stamp().isOn(SHAPE, buffer, offset, length) || order.site() != config.member()
            || !seen.add(order.correlationId())) {
            throw new EverbookException("the admin request is not signed with the cluster secret, is for another site,"
                + " or is a duplicate");
        }
        final String channel = new String(bytes(order::wrapResponseChannel), US_ASCII);
        final CompletableFuture<AdminRequest.Response> answer = new CompletableFuture<>();
        final String refusal = refusal(order);
        if (refusal == null) {
            admit(order, authenticator.person(source, channel, bytes(order::wrapCredentials)), answer);
            last = answer;
        } else {
            answer.complete(new AdminRequest.Response(false, refusal));
        }
        return new Job(aeron, channel, order, answer);
    }

    private String refusal(final StandbyOrderDecoder order) {
        if (Math.abs(clock.wallNs() - order.sentNs()) > FRESH_NS) {
            return "the clocks of this machine and of " + config.name() + " are more than a minute apart; synchronise"
                + " them";
        }
        return last.isDone() ? null : config.name() + " is busy with another admin request";
    }

    private void admit(
        final StandbyOrderDecoder message,
        final CompletableFuture<ParticipantKey> person,
        final CompletableFuture<AdminRequest.Response> answer) {
        final long sinceNs = System.nanoTime();
        final AdminRequest order = new AdminRequest(message.action(), message.sites(), message.force() == 1,
            message.keepTrading() == 1, new Attribution("", new String(bytes(message::wrapReason), UTF_8)));
        person.whenComplete((key, failure) -> {
            if (failure == null) {
                state.standing().requests().add(new AdminRequest.Taken(order.by(key == null ? "" : key.name()), sinceNs,
                    state.keyring().view().approvals().contains(MoveLeaderDecoder.TEMPLATE_ID),
                    () -> key != null && state.keyring().holds(key, clock.readNs()), answer));
            } else {
                answer.complete(new AdminRequest.Response(false, failure.getCause().getMessage()));
            }
        });
    }

    private static byte[] bytes(final Consumer<DirectBuffer> field) {
        final UnsafeBuffer view = new UnsafeBuffer();
        field.accept(view);
        final byte[] bytes = new byte[view.capacity()];
        view.getBytes(0, bytes);
        return bytes;
    }
}
