package io.everbook.site.query;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.EverbookException;
import io.everbook.client.Credentials;
import io.everbook.client.connection.ReturnPath;
import io.everbook.client.query.Row;
import io.everbook.logging.Log;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.OrderAnswerDecoder;
import io.everbook.protocol.OrderQueryEncoder;
import io.everbook.protocol.QueryResult;
import io.everbook.protocol.ReturnAddressEncoder;
import io.everbook.protocol.StatePageDecoder;
import io.everbook.protocol.StateRequestEncoder;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.driver.HostNameResolver;
import io.everbook.site.aeron.driver.PrivateDrivers;
import io.everbook.site.aeron.driver.StreamIds;
import io.everbook.site.aeron.validation.MessageShape;
import io.everbook.site.aeron.validation.PlainText;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Reads the leader's engine state with a key of the operator. It needs no session, and nothing is journaled. Each page
 * is consistent, and no page is older than the one before it. The methods block. Not thread safe.
 */
public final class StateClient implements AutoCloseable {
    private static final MessageShape PAGE = MessageShape.of(StatePageDecoder.class);
    private static final MessageShape ORDER = MessageShape.of(OrderAnswerDecoder.class);
    private static final int OUTCOMES_STREAM = 22;
    private static final int MAX_ARGUMENT_LENGTH = 256;
    private static final long TIMEOUT_S = 20;
    private static final long OUTCOME_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final List<SiteMember> sites;
    private final Credentials credentials;
    private final ReturnPath path;
    private final MediaDriver driver;
    private final Broadcast inquiries;
    private Aeron aeron;
    private long correlationId;
    private long sequence;

    /** A page, the sequence at which it was read, and the cursor of the next page, which is 0 after the last. */
    public record Page(long sequence, long next, byte[] bytes) {
    }

    /** Starts a media driver that receives responses at {@code ownHost}. */
    public StateClient(final List<SiteMember> sites, final Credentials credentials, final String ownHost) {
        this.sites = sites;
        this.credentials = credentials;
        path = new ReturnPath(ownHost);
        driver = PrivateDrivers.launchEmbedded(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(new SleepingMillisIdleStrategy(1)).dirDeleteOnShutdown(true)
            .termBufferSparseFile(true).nameResolver(new HostNameResolver()));
        try {
            aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())
                .errorHandler(error -> Log.of(StateClient.class).warn("state query: " + error)));
            inquiries = new Broadcast(aeron, sites, path, StreamIds.INQUIRY);
        } catch (final RuntimeException ex) {
            close();
            throw new EverbookException("cannot receive responses at " + ownHost + "; the host must be an IP address of"
                + " this machine: " + ex.getMessage(), ex);
        }
    }

    /** Makes later pages include a record, even if a deposed leader is still responding. */
    public void require(final long required) {
        sequence = Math.max(sequence, required);
    }

    /** {@return the highest sequence that was read or required} */
    public long sequence() {
        return sequence;
    }

    public List<Row> rows(final String topic, final String argument) {
        return pages(topic, argument).stream().flatMap(page -> Row.parse(page).stream()).toList();
    }

    public List<byte[]> pages(final String topic, final String argument) {
        final List<byte[]> pages = new ArrayList<>();
        long cursor = 0;
        do {
            final Page page = page(topic, argument, cursor);
            pages.add(page.bytes());
            cursor = page.next();
        } while (cursor != 0);
        return pages;
    }

    /** Reads one page. The first has the cursor 0. A refusal or a timeout throws an EverbookException. */
    public Page page(final String topic, final String argument, final long cursor) {
        final byte[] name = topic.getBytes(StandardCharsets.UTF_8);
        final byte[] text = argument.getBytes(StandardCharsets.UTF_8);
        if (text.length > MAX_ARGUMENT_LENGTH) {
            throw new EverbookException("'" + argument + "' is longer than " + MAX_ARGUMENT_LENGTH + " bytes");
        }
        final StatePageDecoder page = new StatePageDecoder();
        final DirectBuffer response = inquiries.ask(channel -> request(channel, name, text, cursor),
            message -> PAGE.measure(message, 0, message.capacity()) != MessageShape.REFUSED
                && page.wrapAndApplyHeader(message, 0, header).correlationId() == correlationId,
            TimeUnit.SECONDS.toNanos(TIMEOUT_S));
        if (response == null) {
            throw new EverbookException("no leader responded to a query within " + TIMEOUT_S + " s; check with"
                + " 'everbook status' that one of the listed sites leads, is ready, and runs release 0.2.0 or later");
        }
        final byte[] bytes = new byte[page.bytesLength()];
        page.getBytes(bytes, 0, bytes.length);
        if (page.result() != 0) {
            throw new EverbookException(
                "the leader refused the query: " + PlainText.of(new String(bytes, StandardCharsets.UTF_8)));
        }
        require(page.sequence());
        return new Page(page.sequence(), page.next(), bytes);
    }

    private DirectBuffer request(final byte[] channel, final byte[] topic, final byte[] argument, final long cursor) {
        final byte[] proof = credentials.forRequest(channel);
        final int length = new StateRequestEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(++correlationId).requiredSequence(sequence).cursor(cursor)
            .responseStream(inquiries.responseStream()).pad1(0)
            .putResponseChannel(channel, 0, channel.length).putCredentials(proof, 0, proof.length)
            .putTopic(topic, 0, topic.length).putArgument(argument, 0, argument.length).limit();
        return new UnsafeBuffer(buffer, 0, length);
    }

    /**
     * Asks the outcomes readers, which also know orders that have ended. The order id 0 selects by session and client
     * order id. Returns null if no reader that has caught up responds.
     */
    public OrderAnswerDecoder outcome(final long orderId, final int session, final UUID clientId) {
        final Broadcast readers = new Broadcast(aeron, sites, path, OUTCOMES_STREAM);
        final Function<byte[], DirectBuffer> request = channel -> {
            final byte[] proof = credentials.forRequest(channel);
            final int start = new ReturnAddressEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .responseStream(readers.responseStream()).pad1(0)
                .putResponseChannel(channel, 0, channel.length).putCredentials(proof, 0, proof.length).limit();
            final OrderQueryEncoder query = new OrderQueryEncoder();
            query.wrapAndApplyHeader(buffer, start, new MessageHeaderEncoder()).correlationId(++correlationId)
                .orderId(orderId).requiredSequence(sequence).timeoutNs(OUTCOME_TIMEOUT_NS).session(session).pad1(0)
                .clientOrderId().high(clientId.getMostSignificantBits()).low(clientId.getLeastSignificantBits());
            return new UnsafeBuffer(buffer, 0, query.limit());
        };
        final OrderAnswerDecoder answer = new OrderAnswerDecoder();
        return readers.ask(request, message -> ORDER.measure(message, 0, message.capacity()) != MessageShape.REFUSED
            && answer.wrapAndApplyHeader(message, 0, header).correlationId() == correlationId
            && answer.result() != QueryResult.LAGGING, OUTCOME_TIMEOUT_NS) == null ? null : answer;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(path, aeron, driver);
    }
}
