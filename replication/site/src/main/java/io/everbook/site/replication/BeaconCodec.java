package io.everbook.site.replication;

import io.everbook.client.history.Lineage;
import io.everbook.client.history.LineageCodec;
import io.everbook.protocol.BeaconDetailsDecoder;
import io.everbook.protocol.BeaconDetailsEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteBeaconDecoder;
import io.everbook.protocol.SiteBeaconEncoder;
import io.everbook.site.generation.Generation;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.History;
import io.everbook.site.protocol.SiteIds;
import io.everbook.site.protocol.Trust;
import org.agrona.MutableDirectBuffer;

import java.util.Objects;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Lays out a {@link Beacon} as a SiteBeacon. What older builds do not know is a BeaconDetails message at the end of its
 * block, which they skip by the block length.
 */
final class BeaconCodec {
    private static final int DETAILS_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + BeaconDetailsEncoder.BLOCK_LENGTH;
    private static final int MIN_DETAILS_LENGTH =
        MessageHeaderEncoder.ENCODED_LENGTH + BeaconDetailsEncoder.safeSequenceEncodingOffset();
    private static final int NEW = 1;
    private static final int ACCEPTS_LOST_TAIL = 2;

    private BeaconCodec() {
    }

    /** Writes to the start of the buffer. The caller adds the times and the sessions. */
    static SiteBeaconEncoder encode(final Beacon beacon, final MutableDirectBuffer buffer) {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final SiteBeaconEncoder to = new SiteBeaconEncoder().wrapAndApplyHeader(buffer, 0, header);
        header.blockLength(SiteBeaconEncoder.BLOCK_LENGTH + DETAILS_LENGTH);
        final Beacon.Position position = beacon.position();
        final Beacon.Recovery recovery = beacon.recovery();
        final BeaconDetailsEncoder details = new BeaconDetailsEncoder().wrapAndApplyHeader(buffer, to.limit(), header)
            .commitPosition(position.commitPosition()).logEnd(position.logEnd()).siteListHash(beacon.list().hash())
            .proposal(recovery.proposal()).promise(recovery.promise()).spent(recovery.spent())
            .trust(recovery.trust().ordinal()).safeSequence(position.safe())
            .marks((recovery.isNew() ? NEW : 0) | (recovery.acceptsLostTail() ? ACCEPTS_LOST_TAIL : 0));
        LineageCodec.encode(beacon.lineage(), details.ancestry());
        to.limit(details.limit());
        final Beacon.Want want = beacon.want();
        final byte[] text = beacon.history().generation().render().getBytes(UTF_8);
        return to.sequence(position.sequence()).logPosition(position.logPosition()).agreement(beacon.agreement())
            .wantId(want.id()).wantBehind(want.behind()).wantChain(want.chain()).source(want.source())
            .site(beacon.site()).role(beacon.role()).hops(beacon.hops()).leader(beacon.leader())
            .siteList(beacon.list().number()).forced(position.synced()).called(beacon.called()).pad1(0)
            .putGeneration(text, 0, text.length);
    }

    /** Reads a message that has been measured and just wrapped, up to its sessions. */
    static Beacon decode(final SiteBeaconDecoder from) {
        final int detailsOffset = from.offset() + SiteBeaconDecoder.BLOCK_LENGTH;
        final int detailsLength = from.limit() - detailsOffset;
        final byte[] text = new byte[from.generationLength()];
        from.getGeneration(text, 0, text.length);
        final Generation generation = Generation.parse("a beacon", new String(text, UTF_8));
        if (detailsLength < MIN_DETAILS_LENGTH) {
            return beacon(from, History.withoutAncestors(generation), 0, from.logPosition(), Long.MAX_VALUE, 0,
                Beacon.Recovery.ofOlderBuild(from.sequence() == 0));
        }
        final BeaconDetailsDecoder details =
            new BeaconDetailsDecoder().wrapAndApplyHeader(from.buffer(), detailsOffset, new MessageHeaderDecoder());
        final Lineage lineage = Objects.requireNonNull(LineageCodec.decode(details.ancestry()), "a beacon's ancestry");
        return beacon(from, new History(generation, lineage), details.siteListHash(), details.commitPosition(),
            details.logEnd(), detailsLength < DETAILS_LENGTH ? 0 : details.safeSequence(),
            new Beacon.Recovery(Trust.values()[Math.min(details.trust(), Trust.LOST.ordinal())],
                (details.marks() & NEW) != 0, (details.marks() & ACCEPTS_LOST_TAIL) != 0, details.spent(),
                details.proposal(), details.promise()));
    }

    private static Beacon beacon(
        final SiteBeaconDecoder from, final History history, final int listHash, final long commitPosition,
        final long logEnd, final long safe, final Beacon.Recovery recovery) {
        return new Beacon(from.site(), history, new SiteIds.Version(from.siteList(), listHash), from.agreement(),
            new Beacon.Position(from.sequence(), from.logPosition(), from.forced(), commitPosition, logEnd, safe),
            from.role(), from.hops(), from.leader(),
            new Beacon.Want(from.source(), from.wantId(), from.wantBehind(), from.wantChain()), from.called(),
            recovery);
    }
}
