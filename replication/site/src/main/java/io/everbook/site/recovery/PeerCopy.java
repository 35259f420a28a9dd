package io.everbook.site.recovery;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.aeron.logbuffer.Header;
import io.everbook.api.EverbookException;
import io.everbook.embedded.SnapshotFile;
import io.everbook.files.PrivateDirectories;
import io.everbook.files.SnapshotDownload;
import io.everbook.journal.JournalWriter;
import io.everbook.journal.StreamedRecords;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteCopyPartDecoder;
import io.everbook.protocol.SiteCopyRequestEncoder;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.driver.InquiryClient;
import io.everbook.site.aeron.driver.StreamIds;
import io.everbook.site.aeron.validation.MessageShape;
import io.everbook.site.inquiry.CopyRequest;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Fetches records and snapshots from another site with blocking calls. It needs the site's media driver.
 * Not thread safe.
 */
public final class PeerCopy implements AutoCloseable {
    private static final int RESPONSE_STREAM = 24;
    private static final int FRAGMENT_LIMIT = 16;
    private static final MessageShape PART = MessageShape.of(SiteCopyPartDecoder.class);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final SiteCopyPartDecoder part = new SiteCopyPartDecoder();
    private final FragmentAssembler assembler = new FragmentAssembler(this::onFragment);
    private final IdleStrategy idle = new BackoffIdleStrategy(10, 5, 1_000, 50_000);
    private final SiteConfig config;
    private final Aeron aeron;
    private final Subscription subscription;
    private final ExclusivePublication publication;
    private long correlationId;
    private Sink sink;
    private boolean last;

    PeerCopy(final SiteConfig config, final SiteMember peer) {
        this.config = config;
        aeron = InquiryClient.connect(config.aeronDirectory(), "copy");
        subscription = aeron.addSubscription("aeron:udp?endpoint=" + config.host() + ":0", RESPONSE_STREAM);
        publication = aeron.addExclusivePublication(
            "aeron:udp?term-length=64k|endpoint=" + peer.inquiry(), StreamIds.INQUIRY);
    }

    /**
     * Appends the records that the peer has beyond the journal's last, each only where its checksum follows.
     *
     * @param toSequence of the last wanted; fewer come where the peer has fewer, or does not answer.
     * @throws EverbookException if one does not follow.
     */
    void records(final JournalWriter journal, final long toSequence) {
        long from;
        do {
            from = journal.lastSequence();
            ask(from + 1, toSequence, new StreamedRecords(journal, "another site")::onPart);
        } while (journal.lastSequence() > from && journal.lastSequence() < toSequence);
    }

    /**
     * The peer's recording log.
     *
     * @return the file's bytes; null if it does not answer.
     */
    byte[] recordingLog() {
        final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
        final int[] length = {0};
        final boolean whole = ask(0, 0, (buffer, offset, partLength) -> {
            bytes.putBytes(length[0], buffer, offset, partLength);
            length[0] += partLength;
        });
        final byte[] file = new byte[length[0]];
        bytes.getBytes(0, file);
        return whole ? file : null;
    }

    /**
     * The newest sound snapshot of the peer's engine that is no newer than a sequence.
     *
     * @param directory   to put it into, under a name that the next start deletes.
     * @param maxSequence the highest sequence wanted.
     * @return the file, whose content is not verified yet; null if the peer has none, or does not answer.
     */
    static Path snapshot(
        final SiteConfig config, final SiteMember peer, final Path directory, final long maxSequence,
        final Consumer<String> warnings) {
        try {
            PrivateDirectories.create(directory);
        } catch (final IOException ex) {
            throw new EverbookException("cannot create " + directory + ": " + ex, ex);
        }
        final SnapshotDownload download =
            new SnapshotDownload(directory.resolve(config.name() + SnapshotFile.UNFINISHED), maxSequence);
        do {
            // The Aeron client would time out while a large file is verified.
            try (PeerCopy from = new PeerCopy(config, peer)) {
                if (!from.fill(download)) {
                    return null;
                }
            }
        } while (!download.finish(warnings));
        return download.file();
    }

    /** Each response has a deadline, after which the remainder is requested again. */
    private boolean fill(final SnapshotDownload download) {
        boolean whole = false;
        long from = -1;
        while (!whole && download.length() > from) {
            from = download.length();
            whole = ask(CopyRequest.snapshotFrom(from), download.maxSequence(), download::append);
        }
        return whole;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(publication, subscription, aeron);
    }

    private boolean ask(final long fromSequence, final long toSequence, final Sink to) {
        sink = to;
        last = false;
        correlationId = aeron.nextCorrelationId();
        return await(() -> send(fromSequence, toSequence)) && await(() -> last);
    }

    /** Waits for as long as data keeps arriving. */
    private boolean await(final BooleanSupplier condition) {
        long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean()) {
            aeron.conductorAgentInvoker().invoke();
            final int fragments = subscription.poll(assembler, FRAGMENT_LIMIT);
            final long nowNs = System.nanoTime();
            deadlineNs = fragments > 0 ? nowNs + TIMEOUT_NS : deadlineNs;
            if (nowNs - deadlineNs > 0) {
                return false;
            }
            idle.idle(fragments);
        }
        return true;
    }

    private boolean send(final long fromSequence, final long toSequence) {
        final String channel = subscription.tryResolveChannelEndpointPort();
        if (channel == null || !publication.isConnected()) {
            return false;
        }
        final byte[] to = channel.getBytes(StandardCharsets.US_ASCII);
        final byte[] credentials = config.clusterSecret().supplier().encodedCredentials();
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final SiteCopyRequestEncoder request = new SiteCopyRequestEncoder();
        request.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(correlationId)
            .fromSequence(fromSequence)
            .toSequence(toSequence)
            .responseStream(RESPONSE_STREAM)
            .pad1(0)
            .putResponseChannel(to, 0, to.length)
            .putCredentials(credentials, 0, credentials.length);
        return publication.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + request.encodedLength()) > 0;
    }

    private void onFragment(final DirectBuffer message, final int offset, final int length, final Header header) {
        if (PART.measure(message, offset, length) != MessageShape.REFUSED) {
            part.wrapAndApplyHeader(message, offset, messageHeader);
            if (part.correlationId() == correlationId && !last) {
                final int bytes = part.bytesLength();
                sink.onPart(message, part.limit() + SiteCopyPartDecoder.bytesHeaderLength(), bytes);
                last = part.last() == 1;
            }
        }
    }

    @FunctionalInterface
    private interface Sink {
        void onPart(DirectBuffer buffer, int offset, int length);
    }
}
