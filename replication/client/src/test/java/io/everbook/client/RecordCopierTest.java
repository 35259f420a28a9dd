package io.everbook.client;

import io.everbook.api.Xxh64;
import io.everbook.client.link.InquiryLink;
import io.everbook.files.SnapshotInput;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteCopyPartEncoder;
import io.everbook.protocol.SiteCopyRequestDecoder;
import io.everbook.protocol.SnapshotEndEncoder;
import io.everbook.protocol.SnapshotStartEncoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/** Three scripted sites serve snapshots as a site's inquiry port does. */
class RecordCopierTest implements JournalListener, InquiryLink {
    private final TreeMap<Long, byte[]> snapshots = new TreeMap<>();
    private final Deque<UnsafeBuffer> parts = new ArrayDeque<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<Integer> askedSites = new ArrayList<>();
    private Runnable afterResponse = () -> { };
    private int bytesPerResponse = Integer.MAX_VALUE;
    private int lostSite = -1;
    private boolean hasBegun;
    private Path received;
    private long nowNs;
    private long delayNs;
    private long askedNs;

    @TempDir
    private Path directory;

    @Test
    void shouldContinueTheSameSnapshotWhenAResponseEndsEarlyAndANewerOneAppears() {
        snapshots.put(10L, snapshot(10));
        bytesPerResponse = 1_000;
        afterResponse = () -> snapshots.put(20L, snapshot(20));

        assertThat(download()).hasBinaryContent(snapshot(10));
        assertThat(askedSites).hasSizeGreaterThan(2).containsOnly(0);
    }

    @Test
    void shouldStartAgainAtAnotherSiteWhenTheFirstIsLost() {
        snapshots.put(10L, snapshot(10));
        bytesPerResponse = 1_000;
        afterResponse = () -> {
            lostSite = 0;
            snapshots.put(20L, snapshot(20));
        };

        assertThat(download()).hasBinaryContent(snapshot(20));
    }

    @Test
    void shouldTakeAnOlderSnapshotWhenTheNewestIsDamaged() {
        snapshots.put(10L, snapshot(10));
        snapshots.put(20L, snapshot(20));
        snapshots.get(20L)[2_000] ^= 1;

        assertThat(download()).hasBinaryContent(snapshot(10));
        assertThat(warnings).singleElement().asString().contains("is damaged");
    }

    @Test
    void shouldBeginWithTheJournalWhenNoSnapshotIsSound() {
        snapshots.put(10L, new byte[100]);

        assertThat(download()).isNull();
        assertThat(warnings).singleElement().asString().contains("is damaged");
    }

    @Test
    void shouldTimeOutOnlyOnceWhenTheSitesAreDistant() {
        snapshots.put(10L, snapshot(10));
        snapshots.put(20L, snapshot(20));
        snapshots.get(20L)[2_000] ^= 1;
        delayNs = TimeUnit.MILLISECONDS.toNanos(600);

        assertThat(download()).hasBinaryContent(snapshot(10));
        assertThat(askedSites).hasSize(3);
    }

    private Path download() {
        final ClientConfig config = new ClientConfig().members("a=0@127.0.0.1:20000").participant(1).secret("secret")
            .nanoClock(() -> nowNs).epochClock(() -> nowNs);
        final RecordStream records = new RecordStream(this);
        records.onLive(30, new UnsafeBuffer(new byte[0]), 0, 0);
        try (RecordCopier copier = new RecordCopier(config, this, records, directory.resolve("copy"), this)) {
            for (int i = 0; i < 1_000 && !hasBegun; i++) {
                nowNs += TimeUnit.MILLISECONDS.toNanos(100);
                copier.poll(nowNs);
            }
        }
        assertThat(hasBegun).as("the download has finished").isTrue();
        return received;
    }

    private static byte[] snapshot(final long sequence) {
        final int framed = 512;
        final int end = Long.BYTES + 8 * framed;
        final UnsafeBuffer file = new UnsafeBuffer(new byte[end + SnapshotInput.FRAME + Long.BYTES]);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        file.putLong(0, SnapshotInput.MAGIC);
        new SnapshotStartEncoder().wrapAndApplyHeader(file, Long.BYTES + SnapshotInput.FRAME, header)
            .sequence(sequence);
        new SnapshotEndEncoder().wrapAndApplyHeader(file, end - framed + SnapshotInput.FRAME, header);
        long hash = 0;
        for (int at = Long.BYTES; at < end; at += framed) {
            file.putInt(at, framed - SnapshotInput.FRAME);
            hash = Xxh64.hash(file, at, framed, hash);
        }
        file.putLong(end + SnapshotInput.FRAME, hash);
        return file.byteArray();
    }

    @Override
    public boolean send(final int site, final DirectBuffer buffer, final int offset, final int length) {
        if (site == lostSite || hasBegun) {
            return false;
        }
        askedSites.add(site);
        askedNs = nowNs;
        final SiteCopyRequestDecoder request =
            new SiteCopyRequestDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        final byte[] file = snapshots.floorEntry(request.toSequence()).getValue();
        final int from = (int) ~request.fromSequence();
        final int count = Math.min(bytesPerResponse, file.length - from);
        final ExpandableArrayBuffer part = new ExpandableArrayBuffer();
        final int limit = new SiteCopyPartEncoder().wrapAndApplyHeader(part, 0, new MessageHeaderEncoder())
            .correlationId(request.correlationId()).last(from + count == file.length ? 1 : 0)
            .putBytes(file, from, count).limit();
        parts.add(new UnsafeBuffer(part, 0, limit));
        afterResponse.run();
        return true;
    }

    @Override
    public int poll(final Listener listener) {
        final UnsafeBuffer part = nowNs - askedNs < delayNs ? null : parts.poll();
        if (part != null) {
            listener.onMessage(part, 0, part.capacity());
        }
        return part == null ? 0 : 1;
    }

    @Override
    public int sites() {
        return 3;
    }

    @Override
    public int member(final int site) {
        return site;
    }

    @Override
    public byte[] responseChannel() {
        return "aeron:udp?endpoint=127.0.0.1:20010".getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public int responseStream() {
        return 21;
    }

    @Override
    public void close() {
        parts.clear();
    }

    @Override
    public void onBeginning(final Path snapshot) {
        hasBegun = true;
        received = snapshot;
    }

    @Override
    public void onRecord(final DirectBuffer buffer, final int offset, final int length) {
    }

    @Override
    public void onLeader() {
    }

    @Override
    public void onTrouble(final String reason) {
        warnings.add(reason);
    }
}
