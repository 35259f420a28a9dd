package io.everbook.publish;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.everbook.site.access.CredentialVerifier;
import io.everbook.site.access.Keyring;
import io.everbook.site.validation.Refusals;
import io.everbook.site.validation.TokenBucket;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Takes requests on every transport, each behind its return address and in one packet, and keeps a session for each who
 * asks. How many there are at a time is bounded, and how many new ones in a second. When all places are taken, the
 * eldest who doesn't listen to its answers makes way; who finds none is not heard, and asks again. Not thread safe.
 */
final class RequestEndpoint implements AutoCloseable {
    /** The most who can ask at a time. */
    static final int ASKERS_MAX = 256;

    private static final int NEW_PER_SECOND = 500;
    private static final int FRAGMENT_LIMIT = 8;

    private final FragmentHandler onFragment = this::onFragment;
    private final TokenBucket newcomers = new TokenBucket(ASKERS_MAX, NEW_PER_SECOND);
    private final ReturnAddress address = new ReturnAddress();
    private final List<Subscription> subscriptions = new ArrayList<>();
    private final List<Requester> askers = new ArrayList<>();
    private final Aeron aeron;
    private final ReaderAuthenticator door;
    private final RequesterSession.Factory sessions;
    private final Refusals refusals;
    private long nowNs;

    RequestEndpoint(
        final Aeron aeron,
        final List<String> channels,
        final int stream,
        final ReaderAuthenticator door,
        final Consumer<String> messages,
        final RequesterSession.Factory sessions) {
        this.aeron = aeron;
        this.door = door;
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
        for (int i = askers.size() - 1; i >= 0; i--) {
            workCount += poll(i);
        }
        return workCount;
    }

    private int poll(final int place) {
        final Requester asker = askers.get(place);
        try {
            if (!asker.isOver(nowNs) && door.stands(asker.key(), asker.checkedBy())) {
                return asker.poll(nowNs);
            }
        } catch (final Throwable e) {
            refusals.add(e);
        }
        askers.remove(place).close();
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
            final Requester asker =
                find(((Image) header.context()).sourceIdentity(), buffer, offset, addressLength);
            if (asker != null && !door.mayAsk(asker.key(), nowNs)) {
                refusals.add("participant " + asker.key().participant() + " has exceeded its request quota");
            } else if (asker != null) {
                asker.onRequest(buffer, offset + addressLength, length - addressLength, nowNs);
            }
        } catch (final Throwable e) {
            refusals.add(e);
        }
    }

    private Requester find(
        final String source, final DirectBuffer buffer, final int offset, final int addressLength) {
        for (int i = 0; i < askers.size(); i++) {
            if (askers.get(i).isAt(buffer, offset, addressLength)) {
                return askers.get(i);
            }
        }
        address.read(buffer, offset);
        final boolean hasRoom = door.hears(source, address) && newcomers.take(nowNs)
            && (askers.size() < ASKERS_MAX || removeUnheard());
        return hasRoom ? add(source, buffer, offset, addressLength) : null;
    }

    private boolean removeUnheard() {
        for (int i = 0; i < askers.size(); i++) {
            if (!askers.get(i).isHeard()) {
                askers.remove(i).close();
                return true;
            }
        }
        return false;
    }

    private Requester add(
        final String source, final DirectBuffer buffer, final int offset, final int addressLength) {
        final Keyring keyring = door.keyring();
        final CredentialVerifier.Verdict verdict = door.check(source, address);
        if (verdict.refusal() != null) {
            refusals.add(verdict.refusal(), source);
        }
        final ResponsePublication answers = new ResponsePublication(aeron, address, source);
        try {
            askers.add(new Requester(buffer, offset, addressLength, answers,
                sessions.open(answers, door.firm(verdict.key())), verdict.key(), keyring, nowNs));
            return askers.get(askers.size() - 1);
        } catch (final Throwable t) {
            answers.close();
            throw t;
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(askers);
        CloseHelper.quietCloseAll(subscriptions);
    }
}
