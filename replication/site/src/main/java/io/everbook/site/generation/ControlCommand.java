package io.everbook.site.generation;

import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteDecreeEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * What a site wants the log to say. It is sent until the site sees it there, by its id. If it comes first, no
 * client is let in until then.
 */
public record ControlCommand(
    long id, DecreeKind kind, int target, int members, long namedAt, Attribution mandate, boolean comesFirst) {

    /** {@return its command} */
    public DirectBuffer command(final int partition, final int generation, final int site) {
        final UnsafeBuffer buffer =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + SiteDecreeEncoder.BLOCK_LENGTH]);
        new SiteDecreeEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .namedAt(namedAt).generation(generation).site(site).target(target).members(members).kind(kind)
            .person(mandate.person()).putText(mandate.text(), 0).header().partition(partition).sendTimeNs(id);
        return buffer;
    }
}
