package io.everbook.site.access;

import io.everbook.client.connection.HostNames;
import io.everbook.engine.Genesis;
import io.everbook.site.IpEndpoint;
import io.everbook.site.SiteMember;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The authenticated identity of a connection, which the log replicates to every site. It is encoded as little-endian
 * int32 values: the participant, the key unless that is 0 and nothing follows, and then any members.
 *
 * @param participant the participant, or 0 if the connection is not authenticated.
 * @param key the id of its key, or 0 for the credentials in the configuration.
 * @param voting the number of members, if {@code hosted} is not empty.
 * @param hosted the members from whose address a connection with the cluster secret was opened.
 */
public record Principal(int participant, int key, int voting, List<Integer> hosted) {
    private static final int FIRST_HOSTED = 3;

    /** Creates a principal that speaks for no member. */
    public Principal(final int participant, final int key) {
        this(participant, key, 0, List.of());
    }

    /** {@return the principal of a connection that presented the cluster secret from {@code source}, address:port} */
    public static Principal ofSite(final List<SiteMember> members, final String source) {
        return new Principal(Genesis.SITES, 0, members.size(),
            members.stream().filter(member -> isAt(member, source)).map(SiteMember::id).toList());
    }

    private static boolean isAt(final SiteMember member, final String source) {
        return Stream.of(member.ingress(), member.consensus(), member.inquiry()).map(HostNames.SYSTEM::literal)
            .filter(IpEndpoint::isEndpoint).anyMatch(endpoint -> Networks.hold(Networks.address(endpoint), source));
    }

    /** {@return the decoded principal; unauthenticated if the format is unknown} */
    public static Principal decode(final byte[] encoded) {
        if (encoded == null || encoded.length == 0 || encoded.length % Integer.BYTES != 0) {
            return new Principal(0, 0);
        }
        final IntBuffer words = ByteBuffer.wrap(encoded).order(ByteOrder.LITTLE_ENDIAN).asIntBuffer();
        if (words.limit() < FIRST_HOSTED) {
            return new Principal(words.get(), words.hasRemaining() ? words.get() : 0);
        }
        return words.get(0) != Genesis.SITES ? new Principal(0, 0) : new Principal(words.get(), words.get(),
            words.get(), IntStream.range(FIRST_HOSTED, words.limit()).mapToObj(words::get).toList());
    }

    /** Whether the connection may approve a key for one of {@code members} members. */
    public boolean speaksFor(final int member, final int members) {
        return members == voting && hosted.contains(member);
    }

    /** {@return the encoding for the log} */
    public byte[] encode() {
        final ByteBuffer bytes = ByteBuffer.allocate((FIRST_HOSTED + hosted.size()) * Integer.BYTES)
            .order(ByteOrder.LITTLE_ENDIAN).putInt(participant).putInt(key).putInt(voting);
        hosted.forEach(bytes::putInt);
        return hosted.isEmpty() ? Arrays.copyOf(bytes.array(), (key == 0 ? 1 : 2) * Integer.BYTES) : bytes.array();
    }
}
