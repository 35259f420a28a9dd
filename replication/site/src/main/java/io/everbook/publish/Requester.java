package io.everbook.publish;

import io.everbook.api.ParticipantKey;
import io.everbook.site.access.Keyring;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;

/**
 * A client of a {@link RequestEndpoint}, identified by its full return address. Until responses can be sent, only its
 * latest request is kept. Not thread safe.
 */
final class Requester implements AutoCloseable {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(10);

    private final UnsafeBuffer address;
    private final ResponsePublication responses;
    private final RequesterSession session;
    private final ParticipantKey key;
    private final Keyring checkedBy;
    private final ExpandableArrayBuffer early = new ExpandableArrayBuffer();
    private int earlyLength;
    private long lastRequestNs;
    private long lastConnectedNs;

    Requester(
        final DirectBuffer buffer,
        final int offset,
        final int addressLength,
        final ResponsePublication responses,
        final RequesterSession session,
        final ParticipantKey key,
        final Keyring checkedBy,
        final long nowNs) {
        address = new UnsafeBuffer(new byte[addressLength]);
        address.putBytes(0, buffer, offset, addressLength);
        this.responses = responses;
        this.session = session;
        this.key = key;
        this.checkedBy = checkedBy;
        lastConnectedNs = nowNs;
    }

    /** The key with which the requester authenticated, or null. */
    ParticipantKey key() {
        return key;
    }

    Keyring checkedBy() {
        return checkedBy;
    }

    boolean isAt(final DirectBuffer buffer, final int offset, final int addressLength) {
        if (addressLength != address.capacity()) {
            return false;
        }
        for (int i = 0; i < addressLength; i++) {
            if (buffer.getByte(offset + i) != address.getByte(i)) {
                return false;
            }
        }
        return true;
    }

    void onRequest(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        lastRequestNs = nowNs;
        if (responses.isConnected()) {
            session.onRequest(buffer, offset, length, nowNs);
        } else {
            early.putBytes(0, buffer, offset, length);
            earlyLength = length;
        }
    }

    int poll(final long nowNs) {
        if (earlyLength > 0 && responses.isConnected()) {
            session.onRequest(early, 0, earlyLength, nowNs);
            earlyLength = 0;
        }
        return session.poll(nowNs);
    }

    /** Whether the requester is connected to its response stream. */
    boolean isConnected() {
        return responses.isConnected();
    }

    /** Whether the requester has disconnected or has been idle for too long. */
    boolean isOver(final long nowNs) {
        if (responses.isConnected()) {
            lastConnectedNs = nowNs;
        }
        return nowNs - lastConnectedNs > TIMEOUT_NS || !session.isLasting() && nowNs - lastRequestNs > IDLE_NS;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(session, responses);
    }
}
