package io.everbook.client;

import io.everbook.api.EverbookException;
import io.everbook.client.connection.HostNames;
import io.everbook.protocol.ExchangeMovedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The sites that a client knows, from its configuration and from announcements of planned migrations. A site's index in
 * the list never changes. It is used only by the client's thread.
 */
final class KnownAddresses {
    private static final int FIXED_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + ExchangeMovedDecoder.BLOCK_LENGTH;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private List<SiteAddress> all;
    private List<SiteAddress> movedTo = List.of();

    KnownAddresses(final List<SiteAddress> configured) {
        all = List.copyOf(configured);
    }

    /** Returns the sites. The list is the same instance until its content changes. */
    List<SiteAddress> all() {
        return all;
    }

    /** Resolves an endpoint that the cluster has named. While its name is unknown here, the configured one is used. */
    String ingressOf(final int member, final String endpoints) {
        final String named = SiteAddress.ingressOf(member, endpoints);
        return HostNames.SYSTEM.literal(HostNames.SYSTEM.socketAddress(named).getAddress() != HostNames.UNKNOWN ? named
            : all.stream().filter(site -> site.id() == member).map(SiteAddress::ingress).findFirst().orElse(named));
    }

    /** Returns and clears the members to which the exchange has just migrated. The list is otherwise empty. */
    List<SiteAddress> takeMovedTo() {
        final List<SiteAddress> members = movedTo;
        movedTo = List.of();
        return members;
    }

    /** Learns the members from an ExchangeMoved message. Returns the length of any message without such a list. */
    int inspect(final DirectBuffer buffer, final int offset, final int length) {
        if (length < FIXED_LENGTH + ExchangeMovedDecoder.membersHeaderLength()
            || header.wrap(buffer, offset).templateId() != ExchangeMovedDecoder.TEMPLATE_ID) {
            return length;
        }
        final ExchangeMovedDecoder moved = new ExchangeMovedDecoder().wrapAndApplyHeader(buffer, offset, header);
        final int end = moved.limit() - offset;
        final int most = length - end - ExchangeMovedDecoder.membersHeaderLength();
        if (most > 0 && moved.membersLength() <= most) {
            final byte[] text = new byte[moved.membersLength()];
            moved.getMembers(text, 0, text.length);
            learn(new String(text, UTF_8));
        }
        return Math.min(end, length);
    }

    /** Ignores a list that cannot be parsed, because the known sites will redirect the client. */
    private void learn(final String members) {
        try {
            movedTo = SiteAddress.parseAll("ExchangeMoved", members);
        } catch (final EverbookException | NumberFormatException unreadable) {
            return;
        }
        final Map<Integer, SiteAddress> byId = new LinkedHashMap<>();
        Stream.concat(all.stream(), movedTo.stream()).forEach(site -> byId.put(site.id(), site));
        final List<SiteAddress> next = List.copyOf(byId.values());
        all = next.equals(all) ? all : next;
    }
}
