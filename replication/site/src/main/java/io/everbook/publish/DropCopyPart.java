package io.everbook.publish;

import io.aeron.Aeron;
import io.everbook.api.EverbookException;
import io.everbook.feed.DropCopyPublisher;
import io.everbook.journal.JournalReader;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;

/**
 * Serves drop copy subscriptions on a reader thread. Each subscription has its own journal reader, which advances at
 * the pace of its subscriber. A participant may subscribe to its own reports, and the operator to all reports.
 *
 * <p>Subscribers track their own positions, so they are not registered with the journal. A request for deleted records
 * is refused.
 */
final class DropCopyPart implements ReaderPart {
    static final String NAME = "drop-copy";

    private static final int RECORDS_A_TURN = 64;
    private static final int ROOM = 64 * 1024;
    private static final long HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ReadersConfig config;
    private final Aeron aeron;
    private final RequestEndpoint requests;

    DropCopyPart(final ReadersConfig config) {
        this.config = config;
        aeron = AeronClients.connect(config.aeronDirectory(), NAME);
        try {
            requests = new RequestEndpoint(aeron, config.requestChannels(), Streams.DROP_COPY_REQUESTS,
                ReaderAuthenticator.ofDropCopy(config), config.messages(), Subscription::new);
        } catch (final Throwable t) {
            CloseHelper.quietClose(aeron);
            throw t;
        }
    }

    @Override
    public int doWork(final long nowNs) {
        return aeron.conductorAgentInvoker().invoke() + requests.poll(nowNs);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(requests, aeron);
    }

    private final class Subscription implements RequesterSession {
        private final ResponsePublication responses;
        private final ReportBacklog backlog;
        private final int requester;
        private final JournalReader reader;
        private final DropCopyPublisher publisher;
        private boolean begun;
        private long nextHeartbeatNs;

        private Subscription(final ResponsePublication responses, final int requester) {
            this.responses = responses;
            this.requester = requester;
            backlog = new ReportBacklog(responses);
            reader = JournalReader.open(config.journal());
            publisher = new DropCopyPublisher(reader, config.snapshots(), backlog::send);
        }

        @Override
        public void onRequest(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
            backlog.clear();
            begun = publisher.onRequest(buffer, offset, length, requester);
            nextHeartbeatNs = nowNs;
        }

        @Override
        public int poll(final long nowNs) {
            final int taken = backlog.drain() + report();
            if (begun && backlog.isEmpty() && nowNs - nextHeartbeatNs >= 0) {
                nextHeartbeatNs = nowNs + HEARTBEAT_NS;
                publisher.heartbeat();
            }
            return taken;
        }

        private int report() {
            int taken = 0;
            try {
                while (begun && taken < RECORDS_A_TURN && backlog.isEmpty() && responses.hasRoom(ROOM)
                    && publisher.poll(1) == 1) {
                    taken++;
                }
            } catch (final EverbookException e) {
                config.messages().accept("a drop copy subscription was closed: " + e.getMessage());
                begun = false;
                publisher.end();
            }
            return taken;
        }

        @Override
        public boolean isLasting() {
            return begun;
        }

        @Override
        public void close() {
            CloseHelper.quietClose(reader);
        }
    }
}
