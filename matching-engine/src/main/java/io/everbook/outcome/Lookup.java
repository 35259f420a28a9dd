package io.everbook.outcome;

import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.QueryResult;
import net.openhft.chronicle.core.values.LongValue;
import net.openhft.chronicle.values.Values;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The base class of queries, which encode their response into their own buffer. The response is LAGGING if the store
 * was rebuilt during the query, or a crashed process left a segment locked. It is not thread-safe and does not
 * allocate.
 */
abstract class Lookup {
    /** The participant value of a requester that may query everything. */
    static final int ANYONE = 0;

    private static final int ANSWER_LENGTH_MAX = 256;

    final UnsafeBuffer buffer = new UnsafeBuffer(new byte[ANSWER_LENGTH_MAX]);
    final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    final MessageHeaderDecoder headerDecoder = new MessageHeaderDecoder();
    final LongValue key = Values.newHeapInstance(LongValue.class);
    final StoreView view;
    private final SessionValue owner = Values.newHeapInstance(SessionValue.class);
    private boolean ownersKnown;

    Lookup(final StoreView view) {
        this.view = view;
    }

    final QueryResult result(final int participant, final long required) {
        buffer.setMemory(0, ANSWER_LENGTH_MAX, (byte) 0);
        ownersKnown = true;
        if (!view.isReached(required)) {
            return QueryResult.LAGGING;
        }
        try {
            final QueryResult result = find(participant);
            return view.isCurrent() ? result : QueryResult.LAGGING;
        } catch (final StoreException e) {
            return QueryResult.LAGGING;
        }
    }

    /** Runs the lookup for which the subclass was set up. */
    abstract QueryResult find(int participant);

    final boolean isOf(final int session, final int participant) {
        final int known = participantOf(session);
        ownersKnown &= known != ANYONE;
        return participant == ANYONE || known == participant;
    }

    /** Takes a {@link StoredOwner}. */
    final boolean isVisible(final int owner, final int participant) {
        return StoredOwner.isRequestedFor(owner, participant) || isOf(StoredOwner.session(owner), participant);
    }

    private int participantOf(final int session) {
        key.setValue(session);
        return view.maps().sessions().get(key, owner) ? owner.participant() : ANYONE;
    }

    /** Returns the result for a requester that owns none of the sessions concerned. */
    final QueryResult refusal() {
        return ownersKnown ? QueryResult.NOT_AUTHORISED : QueryResult.UNKNOWN;
    }
}
