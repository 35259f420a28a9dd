package io.everbook.site.inquiry;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.cluster.RecordingLog;
import io.everbook.api.EverbookException;
import io.everbook.embedded.EngineFile;
import io.everbook.embedded.SnapshotFile;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordsRemovedException;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteCopyPartEncoder;
import io.everbook.site.SiteConfig;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.Origin;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;

import java.nio.file.Path;

/**
 * Sends recovery data to another site, or the journal to a gateway, in chunks as the publication accepts them. If the
 * job times out, the requester asks for the remainder. Used by the inquiry thread.
 */
final class CopyJob extends InquiryJob {
    private static final int PART_LENGTH = 16 * 1_024;
    private static final int PARTS_A_CYCLE = 16;

    private final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
    private final SiteCopyPartEncoder encoder = new SiteCopyPartEncoder();
    private final CopyRequest request;
    private final CopySource source;
    private ExpandableArrayBuffer pending = new ExpandableArrayBuffer();
    private ExpandableArrayBuffer following = new ExpandableArrayBuffer();
    private int offset;
    private int limit;
    private int followingLength;

    private CopyJob(final Aeron aeron, final CopyRequest request, final long nowNs, final CopySource source) {
        super(aeron, request.responseChannel(), request.responseStream(), nowNs);
        this.request = request;
        this.source = source;
        followingLength = source.next(following);
        takeNext();
    }

    static CopyJob of(final Aeron aeron, final CopyRequest request, final long nowNs, final SiteConfig config) {
        if (!config.clusterSecret().opens(request.credentials())) {
            throw new EverbookException("a copy was requested without the cluster secret");
        }
        return of(aeron, request, nowNs, source(request, config.directory()));
    }

    /** For a key that reads the journal: the engine settings, a snapshot, or the records that are still kept. */
    static CopyJob forReader(final Aeron aeron, final CopyRequest request, final long nowNs, final SiteConfig config) {
        if (request.isForSettings()) {
            final Origin origin = Generation.read(config.directory()).origin();
            return of(aeron, request, nowNs, CopySource.text(EngineFile.allSettings(origin.applyTo(config.engine()))));
        }
        final Path site = config.directory();
        return of(aeron, request, nowNs,
            request.isForSnapshot() ? source(request, site) : records(site.resolve("journal"), request, true));
    }

    private static CopyJob of(final Aeron aeron, final CopyRequest request, final long nowNs, final CopySource source) {
        try {
            return new CopyJob(aeron, request, nowNs, source);
        } catch (final Throwable ex) {
            CloseHelper.quietClose(source);
            throw ex;
        }
    }

    private static CopySource source(final CopyRequest request, final Path site) {
        if (request.isForSnapshot()) {
            final Path snapshot = SnapshotFile.newest(site.resolve("snapshots"), request.toSequence());
            return snapshot == null ? CopySource.NOTHING : CopySource.file(snapshot, request.snapshotOffset());
        }
        return request.fromSequence() == 0
            ? CopySource.file(site.resolve("cluster").resolve(RecordingLog.RECORDING_LOG_FILE_NAME), 0)
            : records(site.resolve("journal"), request, false);
    }

    private static CopySource records(final Path journal, final CopyRequest request, final boolean mayBeginLater) {
        final JournalReader reader = JournalReader.open(journal);
        try {
            reader.seek(Math.max(request.fromSequence(), mayBeginLater ? reader.firstSequence() : 0));
            return CopySource.records(reader, request.toSequence());
        } catch (final RecordsRemovedException ex) {
            CloseHelper.quietClose(reader);
            return CopySource.NOTHING;
        } catch (final Throwable ex) {
            CloseHelper.quietClose(reader);
            throw ex;
        }
    }

    @Override
    boolean answer(final ExclusivePublication to) {
        for (int i = 0; i < PARTS_A_CYCLE; i++) {
            final int length = Math.min(PART_LENGTH, limit - offset);
            final boolean isLast = offset + length == limit && followingLength == 0;
            if (!send(to, length, isLast)) {
                return false;
            }
            offset += length;
            if (isLast) {
                return true;
            }
            if (offset == limit) {
                takeNext();
            }
        }
        return false;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(source);
        super.close();
    }

    private boolean send(final ExclusivePublication to, final int length, final boolean isLast) {
        encoder.wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .correlationId(request.correlationId())
            .last(isLast ? 1 : 0)
            .pad1(0)
            .putBytes(pending, offset, length);
        return to.offer(message, 0, MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength()) > 0;
    }

    /** Reads one chunk ahead, so that the last chunk can be marked. */
    private void takeNext() {
        final ExpandableArrayBuffer sent = pending;
        pending = following;
        limit = followingLength;
        offset = 0;
        following = sent;
        followingLength = limit == 0 ? 0 : source.next(following);
    }
}
