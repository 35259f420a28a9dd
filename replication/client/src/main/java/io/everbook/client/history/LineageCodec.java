package io.everbook.client.history;

import io.everbook.protocol.AncestryDecoder;
import io.everbook.protocol.AncestryEncoder;
import io.everbook.protocol.HistoryAnnouncedEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/** Lays out a {@link Lineage} as the schema's composite {@code ancestry}. */
public final class LineageCodec {
    private static final int PLANNED = 1;
    private static final int ABANDONED = 2;

    private LineageCodec() {
    }

    /** Writes every byte of the composite. */
    public static void encode(final Lineage lineage, final AncestryEncoder to) {
        to.buffer().setMemory(to.offset(), AncestryEncoder.ENCODED_LENGTH, (byte) 0);
        to.exchangeId(lineage.exchangeId()).links(lineage.links().size());
        for (int i = 0; i < lineage.links().size(); i++) {
            final Lineage.Link link = lineage.links().get(i);
            to.generation(i, link.generation()).sequence(i, link.sequence()).checksum(i, link.checksum())
                .promotedNs(i, link.promotedNs())
                .marks(i, (link.isPlanned() ? PLANNED : 0) | (link.isAbandoned() ? ABANDONED : 0));
        }
    }

    /** Reads the composite, or returns null if its count of links is impossible. */
    public static Lineage decode(final AncestryDecoder from) {
        if (from.links() < 1 || from.links() > Lineage.MAX_LINKS) {
            return null;
        }
        final List<Lineage.Link> links = new ArrayList<>();
        for (int i = 0; i < from.links(); i++) {
            links.add(new Lineage.Link(from.generation(i), from.sequence(i), from.checksum(i), from.promotedNs(i),
                (from.marks(i) & PLANNED) != 0, (from.marks(i) & ABANDONED) != 0));
        }
        return new Lineage(from.exchangeId(), links);
    }

    /** Encodes the message that a leader sends before its response to a logon. */
    public static DirectBuffer announcement(final Lineage lineage) {
        final UnsafeBuffer buffer =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + HistoryAnnouncedEncoder.BLOCK_LENGTH]);
        encode(lineage,
            new HistoryAnnouncedEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).ancestry());
        return buffer;
    }
}
