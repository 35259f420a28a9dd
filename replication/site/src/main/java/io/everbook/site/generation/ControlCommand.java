package io.everbook.site.generation;

import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteDecreeEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A command that a site itself submits to the log. It is resent until the site sees its id there. If it is marked to
 * come first, no client can connect until then.
 */
public record ControlCommand(
    long id, DecreeKind kind, int target, int members, long namedAt, Attribution mandate, boolean comesFirst) {

    public DirectBuffer command(final int partition, final int generation, final int site) {
        final UnsafeBuffer buffer =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + SiteDecreeEncoder.BLOCK_LENGTH]);
        new SiteDecreeEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .namedAt(namedAt).generation(generation).site(site).target(target).members(members).kind(kind)
            .person(mandate.person()).putText(mandate.text(), 0).header().partition(partition).sendTimeNs(id);
        return buffer;
    }
}
