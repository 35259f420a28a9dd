package io.everbook.client;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.protocol.Side;
import io.everbook.site.SiteConfig;
import io.everbook.site.Switchover;
import io.everbook.site.TestCluster;
import io.everbook.testing.Suite;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A client whose media driver runs between its polls, on the same thread: one that waited for it would wait in vain.
 */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
@Tag(Suite.SYSTEM)
class ClientInPlannedMoveTest {
    private static final int DRIVER_TURNS = 20;
    private static final long PATIENT_NS = TimeUnit.SECONDS.toNanos(10);

    private ClientsOfThreeSites three;
    private MediaDriver driver;
    private ExchangeClient client;

    @Test
    void shouldLayItsStreamAheadAndNeverWaitForItsMediaDriver() {
        try (ClientsOfThreeSites sites = new ClientsOfThreeSites("moved")) {
            three = sites;
            three.start(10);
            connectAndMove();
            three.sites.succeeded();
        }
    }

    private void connectAndMove() {
        try (MediaDriver own = launchDriver(three.sites);
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(own.aeronDirectoryName())
                .driverTimeoutMs(TimeUnit.MINUTES.toMillis(2)).errorHandler(Throwable::printStackTrace))) {
            driver = own;
            client = three.add(new ExchangeClient(three.config(10, new EventTape()).aeron(aeron)
                .timeouts(new ClientTimeouts().connectTimeoutNs(PATIENT_NS).logonTimeoutNs(PATIENT_NS)
                    .silenceTimeoutNs(2 * PATIENT_NS).newLeaderTimeoutNs(PATIENT_NS))));
            until("a connection", () -> client.leader() >= 0);
            final long searched = aeron.nextCorrelationId();
            until("the logon", () -> ClientState.LOGGED_ON == client.state());
            until("streams to both followers", () -> connectedAfter(aeron.countersReader(), searched) >= 2);
            move(aeron);
            three.closeClients();
        }
    }

    private void move(final Aeron aeron) {
        final Set<Long> ahead = new HashSet<>();
        final CompletableFuture<Boolean> moved = CompletableFuture.supplyAsync(this::switchOver, Suite.NEW_THREAD);
        until("a new leader", () -> {
            final boolean isTold = client.counter(ClientCounter.LEADER_CHANGES) > 0;
            ahead.addAll(isTold ? Set.of() : ingressStreams(aeron.countersReader(), ""));
            return isTold || client.counter(ClientCounter.RECONNECTS) > 0 || moved.isCompletedExceptionally();
        });
        assertThat(moved.join()).isTrue();
        until("an answer", () -> ClientState.LOGGED_ON == client.state() && three.submit(client, Side.BUY) > 0);
        until("an answer", () -> client.unanswered() == 0);

        assertThat(client.counter(ClientCounter.RECONNECTS)).isZero();
        assertThat(client.counter(ClientCounter.LOGON_REPEATS)).as("lost on a stream that had died").isZero();
        assertThat(ingressStreams(aeron.countersReader(), three.sites.ingressEndpoint(three.sites.awaitLeader())))
            .isNotEmpty().isSubsetOf(ahead);
    }

    private boolean switchOver() {
        try (Switchover switchover = new Switchover(
            SiteConfig.load(three.sites.writeConfig(0)), null, three.sites.aeronDirectory("clients"))) {
            three.sites.await(() -> "all are ready", () -> switchover.states().values().stream()
                .filter(status -> status.notReady().isEmpty()).count() == TestCluster.NAMES.size());
            return switchover.move(null).moved();
        }
    }

    private static Set<Long> ingressStreams(final CountersReader counters, final String endpoint) {
        final Set<Long> streams = new HashSet<>();
        counters.forEach((id, type, key, label) -> {
            if (type == AeronCounters.DRIVER_SENDER_POSITION_TYPE_ID && label.contains("everbook-ingress")
                && label.contains(endpoint)) {
                streams.add(counters.getCounterRegistrationId(id));
            }
        });
        return streams;
    }

    /** Followers invite a client some time after its logon. A stream has a limit once it is connected. */
    private static int connectedAfter(final CountersReader counters, final long registration) {
        final Set<Integer> streams = new HashSet<>();
        counters.forEach((id, type, key, label) -> {
            if (type == AeronCounters.DRIVER_SENDER_LIMIT_TYPE_ID && label.contains("everbook-ingress")
                && counters.getCounterRegistrationId(id) > registration && counters.getCounterValue(id) > 0) {
                streams.add(id);
            }
        });
        return streams.size();
    }

    private void until(final String what, final BooleanSupplier condition) {
        three.await(what, () -> {
            IntStream.range(0, DRIVER_TURNS).forEach(turn -> driver.sharedAgentInvoker().invoke());
            return condition.getAsBoolean();
        });
    }

    private static MediaDriver launchDriver(final TestCluster sites) {
        return MediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(sites.aeronDirectory("invoked"))
            .dirDeleteOnStart(true).dirDeleteOnShutdown(true).threadingMode(ThreadingMode.INVOKER)
            .termBufferSparseFile(true));
    }
}
