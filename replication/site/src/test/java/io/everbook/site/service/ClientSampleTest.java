package io.everbook.site.service;

import io.aeron.cluster.service.ClientSession;
import io.everbook.client.connection.ConnectionToken;
import io.everbook.engine.Genesis;
import io.everbook.site.access.Principal;
import io.everbook.site.state.ClientStream;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class ClientSampleTest {
    private static final String ALIAS = ConnectionToken.aliasOf(7);
    private static final int OWN_STREAM = ConnectionToken.streamOf(ALIAS);
    private static final Principal TRADER = new Principal(2, 0);

    @Test
    void shouldTakeTheOldestAndTheNewestConnectionOfAHostUnderOneBit() {
        final List<ClientStream> sample = sample(List.of(trader(1, 1), trader(2, 2), trader(3, 1), trader(4, 1),
            session(5, 3, OWN_STREAM, new Principal(Genesis.SITES, 0))));

        assertThat(sample).extracting(ClientStream::connection).containsExactly(1L, 4L, 2L);
        assertThat(sample.get(0).hostBit()).isEqualTo(sample.get(1).hostBit()).isNotEqualTo(sample.get(2).hostBit());
        assertThat(sample(List.of(trader(2, 2))).get(0).hostBit()).isEqualTo(sample.get(2).hostBit());
    }

    @Test
    void shouldGiveEachOfTheOldestAndTheNewestHostsItsOwnBit() {
        for (int hosts = ClientSample.MOST_HOSTS; hosts < 250; hosts++) {
            final List<ClientStream> sample =
                sample(IntStream.rangeClosed(1, hosts).mapToObj(id -> trader(id, id)).toList());

            assertThat(sample).extracting(ClientStream::connection).contains(1L, 8L, hosts - 7L, (long) hosts);
            final long bits = sample.stream().mapToLong(ClientStream::hostBit).reduce(0, (a, b) -> a | b);
            assertThat(Long.bitCount(bits)).isEqualTo(ClientSample.MOST_HOSTS);
            assertThat(Long.toString(bits)).matches("\\d{1,18}");
        }
    }

    @Test
    void shouldExpectNoIngressStreamFromAnOlderClientOrFromAMembersHost() {
        final List<ClientStream> sample = sample(List.of(trader(1, 1), session(2, 2, 102, TRADER), trader(3, 3),
            session(4, 3, OWN_STREAM, new Principal(Genesis.SITES, 0, 3, List.of(1)))));

        assertThat(sample).extracting(ClientStream::isPreconnected).containsExactly(true, false, false);
    }

    private static List<ClientStream> sample(final List<ClientSession> sessions) {
        return new ClientSample().of(sessions);
    }

    private static ClientSession trader(final long id, final int host) {
        return session(id, host, OWN_STREAM, TRADER);
    }

    private static ClientSession session(final long id, final int host, final int stream, final Principal principal) {
        final Map<String, Object> answers = Map.of("id", id, "responseStreamId", stream, "responseChannel",
            "aeron:udp?endpoint=10.0.0." + host + ":" + (9_000 + id) + "|alias=" + ALIAS,
            "encodedPrincipal", principal.encode());
        return (ClientSession) Proxy.newProxyInstance(ClientSession.class.getClassLoader(),
            new Class<?>[] {ClientSession.class}, (proxy, method, arguments) -> answers.get(method.getName()));
    }
}
