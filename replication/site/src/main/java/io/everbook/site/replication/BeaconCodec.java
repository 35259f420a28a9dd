package io.everbook.site.replication;

import io.everbook.client.history.Lineage;
import io.everbook.client.history.LineageCodec;
import io.everbook.protocol.BeaconDetailsDecoder;
import io.everbook.protocol.BeaconDetailsEncoder;
import io.everbook.protocol.BeaconSupplementDecoder;
import io.everbook.protocol.BeaconSupplementEncoder;
import io.everbook.protocol.BeaconTermsDecoder;
import io.everbook.protocol.BeaconTermsEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteBeaconDecoder;
import io.everbook.protocol.SiteBeaconEncoder;
import io.everbook.site.generation.Generation;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.History;
import io.everbook.site.protocol.LogPosition;
import io.everbook.site.protocol.RecordId;
import io.everbook.site.protocol.SiteIds;
import io.everbook.site.protocol.Trust;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Map;
import java.util.Objects;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Lays out a {@link Beacon} as a SiteBeacon. What older builds do not know is in the messages BeaconDetails,
 * BeaconSupplement and BeaconTerms at the end of its block, which they skip by the block length.
 */
final class BeaconCodec {
    private static final int DETAILS_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + BeaconDetailsEncoder.BLOCK_LENGTH;
    private static final int TERMS_OFFSET =
        DETAILS_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH + BeaconSupplementEncoder.BLOCK_LENGTH;
    private static final int EMBEDDED_LENGTH =
        TERMS_OFFSET + MessageHeaderEncoder.ENCODED_LENGTH + BeaconTermsEncoder.BLOCK_LENGTH;
    private static final int MIN_DETAILS_LENGTH =
        MessageHeaderEncoder.ENCODED_LENGTH + BeaconDetailsEncoder.safeSequenceEncodingOffset();
    private static final int NEW = 1;
    private static final int ACCEPTS_LOST_TAIL = 2;
    private static final int RENOUNCED = 1;
    private static final int CLOCK_CONFIRMED = 2;

    private BeaconCodec() {
    }

    /** Writes to the start of the buffer. The caller adds the times and the sessions. */
    static SiteBeaconEncoder encode(final Beacon beacon, final int receiver, final MutableDirectBuffer buffer) {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final SiteBeaconEncoder to = new SiteBeaconEncoder().wrapAndApplyHeader(buffer, 0, header);
        header.blockLength(SiteBeaconEncoder.BLOCK_LENGTH + EMBEDDED_LENGTH);
        final Beacon.Position position = beacon.position();
        final Beacon.Recovery recovery = beacon.recovery();
        final LogPosition remembered = beacon.remembered().getOrDefault(receiver, LogPosition.START);
        final BeaconDetailsEncoder details = new BeaconDetailsEncoder().wrapAndApplyHeader(buffer, to.limit(), header)
            .commitPosition(position.committed().position()).logEnd(position.logEnd().position())
            .siteListHash(beacon.list().hash())
            .proposal(recovery.proposal()).promise(recovery.promise()).spent(recovery.spent())
            .trust(recovery.trust().ordinal()).safeSequence(position.safe().sequence())
            .marks((recovery.isNew() ? NEW : 0) | (recovery.acceptsLostTail() ? ACCEPTS_LOST_TAIL : 0));
        LineageCodec.encode(beacon.lineage(), details.ancestry());
        to.limit(new BeaconSupplementEncoder().wrapAndApplyHeader(buffer, details.limit(), header)
            .checksum(position.last().checksum()).safeChecksum(position.safe().checksum())
            .clockOffsetNs(beacon.clock().offsetNs()).remembered(remembered.position())
            .dismissed(beacon.right().dismissed())
            .marks((beacon.right().hasRenounced() ? RENOUNCED : 0)
                | (beacon.clock().isConfirmed() ? CLOCK_CONFIRMED : 0))
            .limit());
        to.limit(new BeaconTermsEncoder().wrapAndApplyHeader(buffer, to.limit(), header)
            .lastRecord(position.logPosition().term()).committed(position.committed().term())
            .logEnd(position.logEnd().term()).remembered(remembered.term()).limit());
        final Beacon.Want want = beacon.want();
        final byte[] text = beacon.history().generation().render().getBytes(UTF_8);
        return to.sequence(beacon.sequence()).logPosition(position.logPosition().position())
            .agreement(beacon.agreement())
            .wantId(want.id()).wantBehind(want.behind()).wantChain(want.chain()).source(want.source())
            .site(beacon.site()).role(beacon.role()).hops(beacon.hops()).leader(beacon.leader())
            .siteList(beacon.list().number()).forced(position.synced()).called(beacon.called()).pad1(0)
            .putGeneration(text, 0, text.length);
    }

    /** Reads a message that has been measured and just wrapped, up to its sessions. */
    static Beacon decode(final SiteBeaconDecoder from, final int receiver) {
        final int detailsOffset = from.offset() + SiteBeaconDecoder.BLOCK_LENGTH;
        final int detailsLength = from.limit() - detailsOffset;
        final byte[] text = new byte[from.generationLength()];
        from.getGeneration(text, 0, text.length);
        final Generation generation = Generation.parse("a beacon", new String(text, UTF_8));
        if (detailsLength < MIN_DETAILS_LENGTH) {
            final LogPosition last = new LogPosition(0, from.logPosition());
            return new Beacon(from.site(), History.withoutAncestors(generation),
                new SiteIds.Version(from.siteList(), 0), from.agreement(),
                new Beacon.Position(new RecordId(from.sequence(), 0), last, from.forced(), last,
                    LogPosition.UNBOUNDED, RecordId.NONE),
                from.role(), from.hops(), from.leader(), want(from), from.called(),
                Beacon.Recovery.ofOlderBuild(from.sequence() == 0), Beacon.Right.NOTHING, Beacon.Clock.UNKNOWN,
                Map.of());
        }
        // The fields that an older build does not send read as 0.
        final UnsafeBuffer padded = new UnsafeBuffer(new byte[EMBEDDED_LENGTH]);
        padded.putBytes(0, from.buffer(), detailsOffset, Math.min(detailsLength, EMBEDDED_LENGTH));
        final BeaconDetailsDecoder details =
            new BeaconDetailsDecoder().wrapAndApplyHeader(padded, 0, new MessageHeaderDecoder());
        final BeaconSupplementDecoder more = new BeaconSupplementDecoder().wrap(padded,
            DETAILS_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH, BeaconSupplementDecoder.BLOCK_LENGTH,
            BeaconSupplementDecoder.SCHEMA_VERSION);
        final BeaconTermsDecoder terms = new BeaconTermsDecoder().wrap(padded,
            TERMS_OFFSET + MessageHeaderDecoder.ENCODED_LENGTH, BeaconTermsDecoder.BLOCK_LENGTH,
            BeaconTermsDecoder.SCHEMA_VERSION);
        final Lineage lineage = Objects.requireNonNull(LineageCodec.decode(details.ancestry()), "a beacon's ancestry");
        final int marks = details.marks();
        return new Beacon(from.site(), new History(generation, lineage),
            new SiteIds.Version(from.siteList(), details.siteListHash()), from.agreement(),
            new Beacon.Position(new RecordId(from.sequence(), more.checksum()),
                new LogPosition(terms.lastRecord(), from.logPosition()), from.forced(),
                new LogPosition(terms.committed(), details.commitPosition()),
                new LogPosition(detailsLength < EMBEDDED_LENGTH ? Long.MAX_VALUE : terms.logEnd(), details.logEnd()),
                new RecordId(details.safeSequence(), more.safeChecksum())),
            from.role(), from.hops(), from.leader(), want(from), from.called(),
            new Beacon.Recovery(Trust.values()[Math.min(details.trust(), Trust.LOST.ordinal())], (marks & NEW) != 0,
                (marks & ACCEPTS_LOST_TAIL) != 0, details.spent(), details.proposal(), details.promise()),
            new Beacon.Right(more.dismissed(), (more.marks() & RENOUNCED) != 0),
            new Beacon.Clock(more.clockOffsetNs(), (more.marks() & CLOCK_CONFIRMED) != 0),
            Map.of(receiver, new LogPosition(terms.remembered(), more.remembered())));
    }

    private static Beacon.Want want(final SiteBeaconDecoder from) {
        return new Beacon.Want(from.source(), from.wantId(), from.wantBehind(), from.wantChain());
    }
}
