package io.everbook.client;

import io.everbook.client.link.InquiryLink;
import io.everbook.files.SnapshotDownload;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteCopyPartDecoder;
import io.everbook.protocol.SiteCopyRequestEncoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.nio.file.Path;

/**
 * Downloads the initial snapshot, and then any missing records, from the sites in turn. It is used only by the client's
 * thread.
 */
final class RecordCopier implements AutoCloseable {
    private static final int PART_HEADER = MessageHeaderDecoder.ENCODED_LENGTH + SiteCopyPartDecoder.BLOCK_LENGTH
        + SiteCopyPartDecoder.bytesHeaderLength();
    private static final int MOST_DOUBLINGS = 4;

    private final ExpandableArrayBuffer request = new ExpandableArrayBuffer();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SiteCopyPartDecoder part = new SiteCopyPartDecoder();
    private final InquiryLink.Listener onResponse = this::onResponse;
    private final ClientConfig config;
    private final Credentials credentials;
    private final InquiryLink link;
    private final RecordStream records;
    private final SnapshotDownload snapshot;
    private final JournalListener listener;
    private final ResumeSearch search;
    private RuntimeException thrown;
    private boolean hasBegun;
    private boolean isAsked;
    private long correlationId;
    private long received;
    private long nowNs;
    private long progressNs;
    private long responseNs;
    private int site;
    private int snapshotSite;
    private int timeoutCount;

    RecordCopier(
        final ClientConfig config,
        final InquiryLink link,
        final RecordStream records,
        final Path snapshot,
        final JournalListener listener) {
        this.config = config;
        this.link = link;
        this.records = records;
        this.snapshot = new SnapshotDownload(snapshot,
            listener instanceof ResumingJournalListener resuming ? resuming.snapshotLimit() : Long.MAX_VALUE);
        this.listener = listener;
        search = new ResumeSearch(listener, records);
        credentials = config.credentials();
        correlationId = config.epochClock().nanoTime();
    }

    /** Sends the next request to the leader, which is known to be alive and to have every record. */
    void prefer(final int leader) {
        final int before = site;
        for (int i = 0; i < link.sites(); i++) {
            site = link.member(i) == leader ? i : site;
        }
        // The site that was asked for records may be the former leader, and dead.
        isAsked &= site == before || !hasBegun;
    }

    int poll(final long now) {
        nowNs = now;
        final int work = link.poll(onResponse);
        if (thrown != null) {
            throw thrown;
        }
        if (!isAsked && records.hasReceived() && records.hasGap() && link.responseChannel() != null) {
            ask();
        } else if (isAsked && now - progressNs >= timeoutNs()) {
            isAsked = false;
            progressNs = now;
            link.renew(); // a late response would compete with the next one
            if (++timeoutCount % link.sites() == 0) {
                listener.onTrouble("no site responds to the request for records");
            }
            site = isResuming() ? site : (site + 1) % link.sites();
        }
        return work;
    }

    /**
     * Returns the request timeout. To allow for distant or busy sites, it doubles after each timeout, and is at least
     * twice as long as the last response took to begin.
     */
    private long timeoutNs() {
        final long baseNs = 2 * config.timeouts().replayTimeoutNs();
        return Math.min(Math.max(baseNs << Math.min(timeoutCount, MOST_DOUBLINGS), 2 * responseNs),
            baseNs << MOST_DOUBLINGS);
    }

    /** Another site may not have the same snapshot, so the site that has sent a part of it gets several attempts. */
    private boolean isResuming() {
        return !hasBegun && snapshot.length() > 0 && timeoutCount < MOST_DOUBLINGS;
    }

    private void ask() {
        site = isResuming() ? snapshotSite : site;
        if (site != snapshotSite) {
            snapshotSite = site;
            snapshot.restart();
        }
        final byte[] channel = link.responseChannel();
        final byte[] proof = credentials.forRequest(channel);
        final SiteCopyRequestEncoder encoder = new SiteCopyRequestEncoder()
            .wrapAndApplyHeader(request, 0, new MessageHeaderEncoder())
            .correlationId(++correlationId)
            .fromSequence(hasBegun ? records.gapFrom() : ~snapshot.length())
            .toSequence(hasBegun ? records.gapTo() : snapshot.maxSequence())
            .responseStream(link.responseStream())
            .putResponseChannel(channel, 0, channel.length)
            .putCredentials(proof, 0, proof.length);
        if (search.isActive()) {
            final long sequence = search.beginRequest();
            encoder.fromSequence(sequence).toSequence(sequence);
        }
        isAsked = link.send(site, request, 0, encoder.limit());
        if (!isAsked && nowNs - progressNs < config.timeouts().replayTimeoutNs()) {
            return;
        }
        timeoutCount += !isAsked && isResuming() ? 1 : 0;
        site = isAsked ? site : (site + 1) % link.sites();
        progressNs = nowNs;
        received = 0;
        records.beginCopy();
    }

    /** Saves an exception from the listener for the poll to throw, because Aeron would swallow it. */
    private void onResponse(final DirectBuffer buffer, final int offset, final int length) {
        if (thrown == null && isAsked && length >= PART_HEADER
            && header.wrap(buffer, offset).templateId() == SiteCopyPartDecoder.TEMPLATE_ID
            && part.wrapAndApplyHeader(buffer, offset, header).correlationId() == correlationId) {
            try {
                onPart(buffer, offset + PART_HEADER, length - PART_HEADER, part.last() == 1);
            } catch (final RuntimeException ex) {
                thrown = ex;
            }
        }
    }

    private void onPart(final DirectBuffer buffer, final int offset, final int length, final boolean isLast) {
        responseNs = received == 0 ? nowNs - progressNs : responseNs;
        if (hasBegun) {
            records.onCopied(buffer, offset, length);
        } else if (search.isActive()) {
            search.append(buffer, offset, length);
        } else {
            snapshot.append(buffer, offset, length);
        }
        received += length;
        if (isLast && search.isActive()) {
            hasBegun = search.finish();
        } else if (isLast && !hasBegun) {
            hasBegun = snapshot.finish(listener::onTrouble);
            if (hasBegun) {
                listener.onBeginning(snapshot.file());
            }
        } else if (isLast && received == 0) {
            return; // this site is lagging, so the next is tried after the timeout
        }
        isAsked = !isLast;
        timeoutCount = 0;
        progressNs = config.nanoClock().nanoTime();
    }

    @Override
    public void close() {
        link.close();
    }
}
