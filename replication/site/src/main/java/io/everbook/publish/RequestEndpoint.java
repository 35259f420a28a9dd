package io.everbook.publish;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.everbook.site.access.CredentialVerifier;
import io.everbook.site.access.Keyring;
import io.everbook.site.aeron.validation.Refusals;
import io.everbook.site.aeron.validation.TokenBucket;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Receives requests on every transport and keeps a session for each requester. A request is one packet that starts with
 * its return address. The number of sessions and the rate of new sessions are limited. When the table is full, the
 * oldest requester that is not connected to its response stream is evicted. If there is none, the request is dropped
 * and the requester must retry. Not thread safe.
 */
final class RequestEndpoint implements AutoCloseable {
    /** The maximum number of concurrent requesters. */
    static final int REQUESTERS_MAX = 256;

    private static final int NEW_PER_SECOND = 500;
    private static final int FRAGMENT_LIMIT = 8;

    private final FragmentHandler onFragment = this::onFragment;
    private final TokenBucket newcomers = new TokenBucket(REQUESTERS_MAX, NEW_PER_SECOND);
    private final ReturnAddress address = new ReturnAddress();
    private final List<Subscription> subscriptions = new ArrayList<>();
    private final List<Requester> requesters = new ArrayList<>();
    private final Aeron aeron;
    private final ReaderAuthenticator authenticator;
    private final RequesterSession.Factory sessions;
    private final Refusals refusals;
    private long nowNs;

    RequestEndpoint(
        final Aeron aeron,
        final List<String> channels,
        final int stream,
        final ReaderAuthenticator authenticator,
        final Consumer<String> messages,
        final RequesterSession.Factory sessions) {
        this.aeron = aeron;
        this.authenticator = authenticator;
        refusals = new Refusals("requests", messages);
        this.sessions = sessions;
        for (final String channel : channels) {
            subscriptions.add(aeron.addSubscription(channel, stream));
        }
    }

    int poll(final long now) {
        nowNs = now;
        int workCount = 0;
        for (int i = 0; i < subscriptions.size(); i++) {
            workCount += subscriptions.get(i).poll(onFragment, FRAGMENT_LIMIT);
        }
        for (int i = requesters.size() - 1; i >= 0; i--) {
            workCount += poll(i);
        }
        return workCount;
    }

    private int poll(final int place) {
        final Requester requester = requesters.get(place);
        try {
            if (!requester.isOver(nowNs) && authenticator.stands(requester.key(), requester.checkedBy())) {
                return requester.poll(nowNs);
            }
        } catch (final Throwable e) {
            refusals.add(e);
        }
        requesters.remove(place).close();
        return 1;
    }

    private void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        if ((header.flags() & FrameDescriptor.UNFRAGMENTED) != FrameDescriptor.UNFRAGMENTED
            || !address.wrap(buffer, offset, length)) {
            refusals.add("the request is longer than one packet or has no return address");
            return;
        }
        final int addressLength = address.length();
        try {
            final Requester requester =
                find(((Image) header.context()).sourceIdentity(), buffer, offset, addressLength);
            if (requester != null && !authenticator.mayAsk(requester.key(), nowNs)) {
                refusals.add("participant " + requester.key().participant() + " has exceeded its request quota");
            } else if (requester != null) {
                requester.onRequest(buffer, offset + addressLength, length - addressLength, nowNs);
            }
        } catch (final Throwable e) {
            refusals.add(e);
        }
    }

    private Requester find(
        final String source, final DirectBuffer buffer, final int offset, final int addressLength) {
        for (int i = 0; i < requesters.size(); i++) {
            if (requesters.get(i).isAt(buffer, offset, addressLength)) {
                return requesters.get(i);
            }
        }
        address.read(buffer, offset);
        final boolean hasRoom = authenticator.admits(source, address) && newcomers.take(nowNs)
            && (requesters.size() < REQUESTERS_MAX || removeUnheard());
        return hasRoom ? add(source, buffer, offset, addressLength) : null;
    }

    private boolean removeUnheard() {
        for (int i = 0; i < requesters.size(); i++) {
            if (!requesters.get(i).isConnected()) {
                requesters.remove(i).close();
                return true;
            }
        }
        return false;
    }

    private Requester add(
        final String source, final DirectBuffer buffer, final int offset, final int addressLength) {
        final Keyring keyring = authenticator.keyring();
        final CredentialVerifier.Verdict verdict = authenticator.check(source, address);
        if (verdict.refusal() != null) {
            refusals.add(verdict.refusal(), source);
        }
        final ResponsePublication responses = new ResponsePublication(aeron, address, source);
        try {
            requesters.add(new Requester(buffer, offset, addressLength, responses,
                sessions.open(responses, authenticator.firm(verdict.key())), verdict.key(), keyring, nowNs));
            return requesters.get(requesters.size() - 1);
        } catch (final Throwable t) {
            responses.close();
            throw t;
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(requesters);
        CloseHelper.quietCloseAll(subscriptions);
    }
}
