package io.everbook.standby;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.Header;
import io.everbook.api.internal.IpSyntax;
import io.everbook.client.Credentials;
import io.everbook.client.connection.HostNames;
import io.everbook.client.connection.Mtu;
import io.everbook.client.connection.ReturnPath;
import io.everbook.logging.Log;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.StandbyAction;
import io.everbook.protocol.StandbyAnswerDecoder;
import io.everbook.protocol.StandbyOrderEncoder;
import io.everbook.site.ClusterSecret;
import io.everbook.site.KnownSites;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.driver.DatagramSender;
import io.everbook.site.aeron.driver.HostNameResolver;
import io.everbook.site.aeron.driver.PrivateDrivers;
import io.everbook.site.aeron.validation.MessageShape;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.MessageAuthenticator;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemEpochNanoClock;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Sends an operator's admin requests to sites through its own media driver. Not thread safe. */
final class AdminRequestClient implements AutoCloseable {
    private static final MessageShape ANSWER = MessageShape.of(StandbyAnswerDecoder.class);
    private static final int INQUIRY_STREAM = 20;
    private static final int RESPONSE_STREAM = 28;
    private static final long REACH_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long ANSWER_NS = TimeUnit.SECONDS.toNanos(60);
    /** A new site that learns a list may first have to restart in the current generation. */
    private static final long ADOPT_NS = TimeUnit.SECONDS.toNanos(30);
    /** Polling is slow because sites on the same machine need the CPU during a request. */
    private static final long POLL_MS = 5;

    private final FragmentAssembler assembler = new FragmentAssembler(this::onFragment);
    private final MediaDriver driver = PrivateDrivers.launchEmbedded(new MediaDriver.Context()
        .threadingMode(ThreadingMode.SHARED).sharedIdleStrategy(new SleepingMillisIdleStrategy(POLL_MS))
        .dirDeleteOnShutdown(true).termBufferSparseFile(true).publicationTermBufferLength(1 << 16)
        .sendChannelEndpointSupplier((channel, status, context) ->
            new DatagramSender(channel, status, context).mtu(Mtu.MIN, Mtu.MIN))
        .asyncExecutorEnabled(false).nameResolver(new HostNameResolver()));
    private final Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
        .errorHandler(error -> Log.of(AdminRequestClient.class).warn("admin request: " + error)));
    private final SiteConfig config;
    private final String host;
    private final Credentials person;
    private AdminRequest.Response answer;
    private long correlationId;

    /** The person is null if the request is not attributed to a person. */
    AdminRequestClient(final SiteConfig config, final String host, final Credentials person) {
        this.config = config;
        this.host = IpSyntax.bracketed(host);
        this.person = person;
    }

    /** Waits for the result. Without a response, the result states whether the site may have acted. */
    AdminRequest.Response ask(final SiteMember site, final AdminRequest order) {
        return ask(site, order, to -> true);
    }

    /** Sends a site a list, and then the request to put that list in force. */
    AdminRequest.Response changeList(final SiteMember site, final SiteList list, final SiteChange change) {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = stamp().put(buffer, list.encode(buffer));
        return ask(site, new AdminRequest(StandbyAction.CHANGE_LIST, KnownSites.hash(list), change.isForced(), false,
            change.mandate()), to -> to.offer(buffer, 0, length) > 0);
    }

    private AdminRequest.Response ask(
        final SiteMember site, final AdminRequest order, final Predicate<ExclusivePublication> preamble) {
        answer = null;
        correlationId = new SecureRandom().nextLong();
        try (ReturnPath path = new ReturnPath(host).from(List.of(site.inquiry()));
            Subscription answers = aeron.addSubscription(path.channel(), RESPONSE_STREAM);
            ExclusivePublication to = toward(site)) {
            if (!holds(() -> preamble.test(to), REACH_NS)
                || !holds(() -> send(to, answers.tryResolveChannelEndpointPort(), site, order), REACH_NS)) {
                return new AdminRequest.Response(false, site.name() + " cannot be reached; nothing was done");
            }
            final boolean isAnswered = holds(answers::isConnected, 2 * REACH_NS)
                && holds(() -> answers.poll(assembler, Byte.MAX_VALUE) > 0 && answer != null, ANSWER_NS);
            return isAnswered ? answer : new AdminRequest.Response(false, site.name() + " does not respond: it has a"
                + " different cluster secret, cannot reach " + host + ", or has stopped. It may have carried out the"
                + " request: see 'everbook status'");
        }
    }

    /** Sends a list, which sites of older builds adopt at once. Returns whether a condition then holds in time. */
    boolean sendList(final List<SiteMember> sites, final SiteList list, final BooleanSupplier until) {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = stamp().put(buffer, list.encode(buffer));
        final List<ExclusivePublication> unsent = new ArrayList<>(sites.stream().map(this::toward).toList());
        return holds(() -> {
            unsent.removeIf(to -> to.offer(buffer, 0, length) > 0);
            return until.getAsBoolean();
        }, ADOPT_NS);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(aeron, driver);
    }

    private boolean send(
        final ExclusivePublication to, final String answerAt, final SiteMember site, final AdminRequest order) {
        if (answerAt == null || !to.isConnected()) {
            return false;
        }
        final byte[] channel = answerAt.getBytes(US_ASCII);
        final byte[] shown = person == null ? new byte[0] : person.forRequest(channel);
        final byte[] reason = order.mandate().reason().getBytes(UTF_8);
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = new StandbyOrderEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(correlationId).sentNs(SystemEpochNanoClock.INSTANCE.nanoTime()).site(site.id())
            .sites(order.sites()).responseStream(RESPONSE_STREAM).action(order.action())
            .force((short) (order.isForced() ? 1 : 0)).keepTrading((short) (order.keepsTrading() ? 1 : 0))
            .putResponseChannel(channel, 0, channel.length).putCredentials(shown, 0, shown.length)
            .putReason(reason, 0, reason.length).limit();
        return to.offer(buffer, 0, stamp().put(buffer, length)) > 0;
    }

    private ExclusivePublication toward(final SiteMember site) {
        HostNames.SYSTEM.await(Stream.of(site.inquiry()));
        return aeron.addExclusivePublication("aeron:udp?endpoint=" + site.inquiry(), INQUIRY_STREAM);
    }

    private MessageAuthenticator stamp() {
        return new MessageAuthenticator(bytes -> ClusterSecret.sign(config, bytes));
    }

    private void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        final StandbyAnswerDecoder message = new StandbyAnswerDecoder();
        if (ANSWER.measure(buffer, offset, length) != MessageShape.REFUSED
            && message.wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
            .correlationId() == correlationId) {
            final byte[] text = new byte[message.textLength()];
            message.getText(text, 0, text.length);
            answer = new AdminRequest.Response(message.done() == 1, new String(text, UTF_8));
        }
    }

    private static boolean holds(final BooleanSupplier condition, final long timeoutNs) {
        for (final long startNs = System.nanoTime(); System.nanoTime() - startNs < timeoutNs;) {
            if (condition.getAsBoolean()) {
                return true;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
        }
        return false;
    }
}
