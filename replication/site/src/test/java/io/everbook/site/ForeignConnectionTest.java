package io.everbook.site;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.DefineParticipant;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.testing.Suite;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Connections are numbered one by one, and the term stands in every site's status: who has never logged on knows all
 * that a command of the operator's says of its sender.
 */
@Tag(Suite.SYSTEM)
class ForeignConnectionTest {
    private static final int OPERATOR = 1;
    private static final String REFUSED = "the packet contains a message for another client's connection";

    @Test
    void shouldTakeNobodysWordForTheConnectionOfAnother() {
        try (TestCluster sites = new TestCluster("foreign")) {
            // The sites must add no reports or timers between the operator's records.
            sites.set("divergence.interval", "0").set("snapshot.interval", "0").startAll();
            try (BareClient operator = new BareClient(sites, "operator", "1:" + TestCluster.PRIVATE_KEY);
                MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
                    .aeronDirectoryName(sites.aeronDirectory("stranger")).dirDeleteOnShutdown(true)
                    .threadingMode(ThreadingMode.SHARED));
                Aeron stranger = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
                operator.logon(OPERATOR);
                operator.awaitSignals(1);
                final int leader = define(operator, 1);
                speakFor(operator, stranger, sites, leader, 2);
                define(operator, 2);

                sites.process(leader).kill();
                sites.await(() -> "a new leader", () -> knowsAnother(operator, leader));
                final int next = define(operator, 3);
                speakFor(operator, stranger, sites, next, 4);
                define(operator, 4);

                final List<byte[]> events = operator.awaitNumbered(4);
                assertThat(events).hasSize(4);
                assertThat(sequence(events.get(1))).as("no record between the operator's")
                    .isEqualTo(sequence(events.get(0)) + 1);
                assertThat(sequence(events.get(3))).isEqualTo(sequence(events.get(2)) + 1);
            }
            sites.succeeded(REFUSED);
        }
    }

    /** Returns the leader that took it. */
    private static int define(final BareClient operator, final int number) {
        operator.send(new DefineParticipant().participant(100 + number), OPERATOR, number);
        operator.awaitNumbered(number);
        return operator.cluster().leaderMemberId();
    }

    private static void speakFor(
        final BareClient operator, final Aeron stranger, final TestCluster sites, final int leader, final int number) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[512]);
        final AeronCluster connection = operator.cluster();
        new SessionMessageHeaderEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .leadershipTermId(connection.leadershipTermId()).clusterSessionId(connection.clusterSessionId());
        final int length = AeronCluster.SESSION_HEADER_LENGTH + new DefineParticipant().participant(666)
            .encode(message, AeronCluster.SESSION_HEADER_LENGTH, BareClient.PARTITION, OPERATOR, number, 0);
        try (Publication ingress = stranger.addPublication("aeron:udp?endpoint="
            + sites.ingressEndpoints().split("[,=]")[2 * leader + 1], AeronCluster.Configuration.ingressStreamId())) {
            sites.await(() -> "the port takes a message", () -> ingress.offer(message, 0, length) > 0);
            sites.await(() -> "it is refused", () -> sites.process(leader).err().contains(REFUSED));
        }
    }

    private static boolean knowsAnother(final BareClient client, final int old) {
        client.cluster().pollEgress();
        return client.cluster().leaderMemberId() != old;
    }

    private static long sequence(final byte[] event) {
        return new EventHeaderDecoder()
            .wrap(new UnsafeBuffer(event), MessageHeaderDecoder.ENCODED_LENGTH).sequence();
    }
}
