package io.everbook.site.state;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.cluster.service.ClientSession;
import io.everbook.client.connection.ConnectionToken;
import io.everbook.engine.Genesis;
import io.everbook.site.IpEndpoint;
import io.everbook.site.access.Principal;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The address at which a client receives responses.
 *
 * @param endpoint of its media driver.
 * @param stream the stream id.
 * @param alias the alias of the client's token, which selects its return path; otherwise empty.
 */
public record ClientStream(String endpoint, int stream, String alias) {
    /** The sites' own connections are among them. */
    private static final int NEWEST = 10;
    private static final int SOME = 3;

    /** Picks the newest connections, which are the same on every site. Vanished clients tend to be among the older. */
    public static List<ClientStream> some(final Collection<ClientSession> sessions) {
        final List<ClientStream> newest = sessions.stream().skip(Math.max(0, sessions.size() - NEWEST))
            .flatMap(ClientStream::of).distinct().toList();
        return newest.subList(Math.max(0, newest.size() - SOME), newest.size());
    }

    /** Returns the stream of a participant's session, if its response channel has an address. */
    private static Stream<ClientStream> of(final ClientSession session) {
        final ChannelUri channel = ChannelUri.parse(session.responseChannel());
        final String endpoint = channel.get(CommonContext.ENDPOINT_PARAM_NAME, "");
        final String alias = channel.get(CommonContext.ALIAS_PARAM_NAME, "");
        return Principal.decode(session.encodedPrincipal()).participant() != Genesis.SITES
            && IpEndpoint.isEndpoint(endpoint)
            ? Stream.of(new ClientStream(endpoint, session.responseStreamId(),
                ConnectionToken.isAlias(alias) ? alias : "")) : Stream.empty();
    }
}
