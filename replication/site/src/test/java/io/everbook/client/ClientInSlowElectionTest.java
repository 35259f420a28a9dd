package io.everbook.client;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.DefineKey;
import io.everbook.api.DefineParticipant;
import io.everbook.api.KeyRight;
import io.everbook.site.TestCluster;
import io.everbook.site.TestFlow;
import io.everbook.testing.Suite;
import io.everbook.testing.Timing;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

import static org.assertj.core.api.Assertions.assertThat;

/** The winner of an election is held before it starts its term. Clients wait for it, but only for a limited time. */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class ClientInSlowElectionTest {
    private static final int GATEWAY = 3;
    /** By its own timeouts, each of the clients would give up within about 4 s. */
    private static final long LEAST_WAIT_MS = 4_500;

    @Test
    void shouldKeepConnectionsWhileAnElectedLeaderIsStarting(@TempDir final Path directory) throws IOException {
        final Path hold = directory.resolve("hold");
        try (ClientsOfThreeSites three = new ClientsOfThreeSites("slow-election");
            MediaDriver defaults = MediaDriver.launchEmbedded(new MediaDriver.Context().dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true))) {
            start(three, hold);
            final ExchangeClient leaderless = three.open(three.config(10, new EventTape()));
            final ExchangeClient unanswered =
                three.open(three.config(11, new EventTape()).aeronDirectory(defaults.aeronDirectoryName()));
            try (JournalClient gateway = new JournalClient(three.config(1, new EventTape()).participant(GATEWAY)
                .secret(TestCluster.PRIVATE_KEY).aeronDirectory(defaults.aeronDirectoryName()),
                directory.resolve("snapshot"), new IgnoringListener())) {
                await(three, gateway, "the gateway's records", gateway::isLevel);
                final Timing connected = Timing.start();
                await(three, gateway, "the followers' streams", () -> connected.elapsedMs() > 3_000);
                Files.createFile(hold);

                assertThat(waitsAfterKill(three, gateway, Map.of(
                    "a client whose driver has timed out the leader", () -> hasGivenUp(leaderless),
                    "a client without responses", () -> hasGivenUp(unanswered),
                    "a gateway", () -> !gateway.hasLeader())))
                    .allSatisfy((client, waitedMs) -> assertThat(waitedMs).as(client).isGreaterThan(LEAST_WAIT_MS));

                Files.delete(hold);
                await(three, gateway, "the new leader", () -> gateway.isLevel()
                    && leaderless.state() == ClientState.LOGGED_ON && unanswered.state() == ClientState.LOGGED_ON);
            } finally {
                three.closeClients();
            }
            three.sites.succeeded();
        }
    }

    private static void start(final ClientsOfThreeSites three, final Path hold) {
        // The other member must not give up on the winner.
        three.sites.set("timers.profile", "WAN").set("timers.heartbeatTimeout", "10000")
            .set("timers.canvassTimeout", "20000").set("gray.pauseMs", "0").set("gray.commitMs", "0");
        TestFlow.ALL.forEach(site -> three.sites.start(site, "holdWinner", hold.toString()));
        TestFlow.ALL.forEach(three.sites::awaitReady);
        three.define(10, 11);
        final ExchangeClient operator =
            three.open(three.config(1, new EventTape()).participant(1).secret(TestCluster.OPERATOR_SECRET));
        operator.submit(new DefineParticipant().participant(GATEWAY));
        operator.submit(new DefineKey().participant(GATEWAY).name("gateway").proof(TestCluster.PUBLIC_KEY)
            .rights(KeyRight.TRADER, KeyRight.JOURNAL));
        three.await("the gateway's key", () -> operator.unanswered() == 0);
        three.closeClients();
    }

    private static Map<String, Long> waitsAfterKill(
        final ClientsOfThreeSites three, final JournalClient gateway, final Map<String, BooleanSupplier> givesUp) {
        final Map<String, Long> waitedMs = new HashMap<>();
        final Timing killed = Timing.start();
        three.sites.process(three.sites.awaitLeader()).kill();
        await(three, gateway, "all clients to give up", () -> {
            givesUp.keySet().stream().filter(client -> givesUp.get(client).getAsBoolean())
                .forEach(client -> waitedMs.putIfAbsent(client, killed.elapsedMs()));
            return waitedMs.size() == givesUp.size();
        });
        return waitedMs;
    }

    private static boolean hasGivenUp(final ExchangeClient client) {
        return client.state() != ClientState.LOGGED_ON && client.state() != ClientState.AWAITING_LEADER;
    }

    private static void await(
        final ClientsOfThreeSites three, final JournalClient gateway, final String what, final BooleanSupplier done) {
        three.await(what, () -> {
            gateway.poll();
            return done.getAsBoolean();
        });
    }

    private static final class IgnoringListener implements JournalListener {
        @Override
        public void onBeginning(final Path snapshot) {
        }

        @Override
        public void onRecord(final DirectBuffer buffer, final int offset, final int length) {
        }

        @Override
        public void onLeader() {
        }

        @Override
        public void onTrouble(final String reason) {
        }
    }
}
