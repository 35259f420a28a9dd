package io.everbook.publish;

import io.aeron.Aeron;
import io.everbook.api.EverbookException;
import io.everbook.api.RegisteredReader;
import io.everbook.feed.MarketDataPublisher;
import io.everbook.journal.RegisteredReaders;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Publishes market data on a reader thread. It first catches up from its saved state or from the first journal record
 * without publishing, and then sends live packets, heartbeats and responses. It saves its state periodically, which
 * releases the earlier records for retention.
 *
 * <p>When a subscriber joins, this thread takes a book snapshot between two records.
 */
final class MarketDataPart implements ReaderPart {
    static final String READER_NAME = "market-data";

    private static final int RECORDS_A_TURN = 256;
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Path saved;
    private final long saveIntervalNs;
    private final RegisteredReader reader;
    private final Aeron aeron;
    private final LivePublications live;
    private final MarketDataPublisher publisher;
    private final RequestEndpoint requests;
    private final Consumer<String> messages;
    private boolean caughtUp;
    private long nextHeartbeatNs;
    private long nextSaveNs;
    private long nextReportNs;
    private long droppedReported;

    MarketDataPart(final ReadersConfig config) {
        saved = config.directory().resolve("market-data.saved");
        saveIntervalNs = config.saveIntervalNs();
        messages = config.messages();
        try {
            reader = open(RegisteredReaders.openKeeping(config.journal(), READER_NAME));
            aeron = open(AeronClients.connect(config.aeronDirectory(), READER_NAME));
            live = open(new LivePublications(aeron, config.liveChannels()));
            publisher = begin(config.partition());
            requests = open(new RequestEndpoint(aeron, config.requestChannels(), Streams.MARKET_DATA_REQUESTS,
                ReaderAuthenticator.open(), messages, (responses, requester) -> new Responses(responses)));
        } catch (final Throwable t) {
            CloseHelper.quietCloseAll(opened);
            throw t;
        }
        nextHeartbeatNs = System.nanoTime();
        nextSaveNs = nextHeartbeatNs + saveIntervalNs;
        nextReportNs = nextHeartbeatNs;
    }

    private <T extends AutoCloseable> T open(final T part) {
        opened.push(part);
        return part;
    }

    private MarketDataPublisher begin(final int partition) {
        if (Files.exists(saved)) {
            try {
                final MarketDataPublisher restored = new MarketDataPublisher(reader, partition, live);
                restored.restore(saved);
                return restored;
            } catch (final EverbookException e) {
                messages.accept(READER_NAME + " skips its saved state: " + e.getMessage());
            }
        }
        if (reader.firstSequence() > 1) {
            throw new EverbookException("market data cannot be rebuilt: the journal begins with "
                + reader.firstSequence() + " instead of sequence 1, and there is no usable " + saved
                + "; copy that file from another site");
        }
        reader.seek(1);
        return new MarketDataPublisher(reader, partition, live);
    }

    @Override
    public int doWork(final long nowNs) {
        int workCount = aeron.conductorAgentInvoker().invoke() + follow(nowNs);
        if (caughtUp) {
            workCount += requests.poll(nowNs);
            if (nowNs - nextHeartbeatNs >= 0) {
                nextHeartbeatNs = nowNs + HEARTBEAT_NS;
                publisher.heartbeat();
                reportDropped(nowNs);
            }
        }
        return workCount;
    }

    private void reportDropped(final long nowNs) {
        if (live.dropped() > droppedReported && nowNs - nextReportNs >= 0) {
            nextReportNs = nowNs + REPORT_INTERVAL_NS;
            droppedReported = live.dropped();
            messages.accept(READER_NAME + ": " + droppedReported + " live packets have been dropped so far because a"
                + " subscriber was slow; subscribers request the missing packets again");
        }
    }

    private int follow(final long nowNs) {
        if (!caughtUp) {
            final int taken = publisher.catchUp(RECORDS_A_TURN);
            caughtUp = taken < RECORDS_A_TURN;
            return taken;
        }
        return nowNs - nextSaveNs >= 0 ? takeOneAndSave(nowNs) : takeUntilHeartbeat();
    }

    /** A series of large records must not delay heartbeats and retransmissions. */
    private int takeUntilHeartbeat() {
        int taken = 0;
        while (publisher.poll(1) == 1) {
            if (++taken == RECORDS_A_TURN || System.nanoTime() - nextHeartbeatNs >= 0) {
                break;
            }
        }
        return taken;
    }

    /** The reader's position stays on the last applied record, which identifies the saved state. */
    private int takeOneAndSave(final long nowNs) {
        if (publisher.poll(1) == 0) {
            return 0;
        }
        nextSaveNs = nowNs + saveIntervalNs;
        makeDirectory();
        publisher.save(saved);
        reader.commit(0);
        return 1;
    }

    private void makeDirectory() {
        try {
            Files.createDirectories(saved.getParent());
        } catch (final IOException e) {
            throw new EverbookException("cannot create " + saved.getParent() + ": " + e, e);
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(opened);
    }

    private final class Responses implements RequesterSession {
        private final ResponsePublication to;

        private Responses(final ResponsePublication to) {
            this.to = to;
        }

        @Override
        public void onRequest(
            final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
            publisher.onRequest(buffer, offset, length,
                (channel, answer, at, answerLength) -> to.send(answer, at, answerLength));
        }
    }
}
