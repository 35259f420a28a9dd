package io.everbook.publish;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.everbook.client.Credentials;
import io.everbook.client.connection.ReturnPath;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A subscriber's request and response streams to a {@link RequestEndpoint}. It never blocks: the caller must repeat a
 * request that cannot be sent at once. Not thread safe.
 */
final class RequestLink implements AutoCloseable {
    private static final int FRAGMENT_LIMIT = 64;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final SubscriberConfig config;
    private final int answerStream;
    private final ReturnPath path;
    private final ExclusivePublication requests;
    private final Subscription answers;
    private int addressLength;

    RequestLink(final Aeron aeron, final SubscriberConfig config, final int requestStream) {
        this.config = config;
        answerStream = config.isIpc() ? Streams.ipcAnswers(aeron.nextCorrelationId()) : Streams.ANSWERS;
        path = config.returnPath();
        requests = aeron.addExclusivePublication(config.requestChannel(), requestStream);
        answers = aeron.addSubscription(path == null ? "aeron:ipc" : path.channel(), answerStream);
        if (path != null) {
            path.from(List.of(config.requests()));
        }
    }

    void send(final DirectBuffer request, final int offset, final int length) {
        if (addressLength == 0) {
            writeAddress();
        }
        if (addressLength > 0) {
            buffer.putBytes(addressLength, request, offset, length);
            requests.offer(buffer, 0, addressLength + length);
        }
    }

    private void writeAddress() {
        final String channel = answers.tryResolveChannelEndpointPort();
        if (channel != null) {
            final byte[] answerChannel = channel.getBytes(StandardCharsets.US_ASCII);
            addressLength = ReturnAddress.write(buffer, answerStream, answerChannel,
                Credentials.of(config.credentials()).forRequest(answerChannel));
        }
    }

    int poll(final FragmentAssembler assembler) {
        return answers.poll(assembler, FRAGMENT_LIMIT);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(path, answers, requests);
    }
}
