package io.everbook.publish;

import io.aeron.Aeron;
import io.everbook.outcome.OutcomeDesk;
import io.everbook.outcome.OutcomeReader;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Serves queries for the outcomes of commands, orders and trades from the outcome store, on a reader thread. A
 * participant sees only its own outcomes, and an unauthenticated requester sees none.
 */
final class OutcomeQueriesPart implements ReaderPart {
    static final String NAME = "outcome-queries";

    private final Long2ObjectHashMap<ResponsePublication> ways = new Long2ObjectHashMap<>();
    private final Aeron aeron;
    private final OutcomeReader reader;
    private final OutcomeDesk queries;
    private final RequestEndpoint requests;
    private long lastNumber;

    OutcomeQueriesPart(final ReadersConfig config) {
        reader = OutcomeReader.open(config.outcomes());
        queries = new OutcomeDesk(reader, this::answer);
        aeron = AeronClients.connect(config.queryAeronDirectory(), NAME);
        try {
            requests = new RequestEndpoint(aeron, config.queryChannels(), Streams.OUTCOME_QUERIES,
                ReaderAuthenticator.ofOutcomes(config), config.messages(), Session::new);
        } catch (final Throwable t) {
            CloseHelper.quietCloseAll(reader, aeron);
            throw t;
        }
    }

    private void answer(final long number, final DirectBuffer buffer, final int offset, final int length) {
        final ResponsePublication responses = ways.get(number);
        if (responses != null) {
            responses.send(buffer, offset, length);
        }
    }

    @Override
    public int doWork(final long nowNs) {
        return aeron.conductorAgentInvoker().invoke() + requests.poll(nowNs) + queries.poll(nowNs);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(requests, reader, aeron);
    }

    private final class Session implements RequesterSession {
        private final long number = ++lastNumber;
        private final int requester;

        private Session(final ResponsePublication responses, final int requester) {
            this.requester = requester;
            ways.put(number, responses);
        }

        @Override
        public void onRequest(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
            if (requester >= 0) {
                queries.take(buffer, offset, length, requester, number, nowNs);
            }
        }

        @Override
        public void close() {
            ways.remove(number);
        }
    }
}
