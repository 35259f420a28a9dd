package io.everbook.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.everbook.api.ChangeSession;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.site.Deadline;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteProcess;
import io.everbook.site.TestCluster;
import io.everbook.testing.Suite;
import io.everbook.testing.Timing;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * How long the connection of a client lives that stands still or dies, and how many there may be. The client's orders
 * are cancelled when its connection is lost.
 */
@Tag(Suite.SYSTEM)
class ClientConnectionsTest {
    private static final int SESSION = 10;
    private static final long SESSION_TIMEOUT_MS = 4_000;
    private static final long MOMENT_MS = 500;
    private static ClientsOfThreeSites three;
    private static int clients;
    private static boolean failed;

    @RegisterExtension
    static final AfterTestExecutionCallback KEEPS_FILES =
        context -> failed |= context.getExecutionException().isPresent();

    private String driver;
    private SiteProcess client;

    @BeforeAll
    static void start() {
        three = new ClientsOfThreeSites("client-connections");
        three.sites.set("timers.sessionTimeout", Long.toString(SESSION_TIMEOUT_MS));
        // After an election, an absent session keeps its orders for a minute. A busy machine must not cause one.
        three.sites.set("timers.profile", "WAN").set("timers.heartbeatTimeout", "10000")
            .set("timers.canvassTimeout", "20000").set("gray.pauseMs", "0").set("gray.commitMs", "0");
        three.sites.set("engine.maxConnections", "8");
        three.start(SESSION, 11, 12, 13, 14, 15, 16, 17, 18);
        final ExchangeClient operator = three.open(
            three.config(1, new EventTape()).participant(1).secret(TestCluster.OPERATOR_SECRET));
        operator.submit(new ChangeSession().targetSession(SESSION).cancelOnDisconnect());
        three.await("the session's change", () -> operator.unanswered() == 0);
        three.closeClients();
    }

    @AfterAll
    static void end() {
        try {
            if (!failed) {
                three.sites.succeeded();
            }
        } finally {
            three.close();
        }
    }

    @BeforeEach
    void connect() {
        final String members = SiteConfig.load(three.sites.writeConfig(0)).members().stream()
            .map(SiteMember::render).collect(Collectors.joining(";"));
        final String name = "client-" + ++clients;
        driver = three.sites.aeronDirectory(name);
        final Path logs = Path.of("target", "sites", "client-connections", "logs");
        client = SiteProcess.start(
            PausedClientMain.class, logs, name, List.of(driver, members, Integer.toString(SESSION)));
        await(PausedClientMain.ACCEPTED, 0);
    }

    @AfterEach
    void kill() {
        client.kill();
        IoUtil.delete(Path.of(driver).toFile(), true);
    }

    @Test
    void shouldKeepItsSessionAndItsOrdersAndGoOnWithinMoments() {
        client.signal("STOP");
        final long startNs = System.nanoTime();
        Deadline.await(60, () -> "the end of the pause",
            () -> System.nanoTime() - startNs > TimeUnit.MILLISECONDS.toNanos(SESSION_TIMEOUT_MS / 2));
        final long resumedMs = resume();

        Timing.start().atMost("first answer after a client's pause, ms",
            await(PausedClientMain.ACCEPTED, resumedMs) - resumedMs, MOMENT_MS);
        assertThat(await(PausedClientMain.ACCEPTED, resumedMs + 2_500)).isPositive();
        assertThat(client.out()).doesNotContain(PausedClientMain.CANCELLED)
            .containsOnlyOnce(PausedClientMain.STATE + ClientState.LOGGED_ON);
    }

    @Test
    void shouldLogOnAgainByItselfWhenItsSessionWasClosed() {
        client.signal("STOP");
        awaitCancellation();
        final long resumedMs = resume();

        Timing.start().atMost("logon after a closed session, ms",
            await(PausedClientMain.STATE + ClientState.LOGGED_ON, resumedMs) - resumedMs, 6_000);
        assertThat(await(PausedClientMain.CANCELLED, resumedMs)).isPositive();
    }

    @Test
    void shouldBeClosedAfterTheSessionTimeoutWhenItDied() {
        final Timing timing = Timing.start();
        client.kill();
        awaitCancellation();

        assertThat(timing.elapsedMs()).as("not before the session timeout").isGreaterThan(SESSION_TIMEOUT_MS - 1_000);
        timing.elapsedAtMost("cancel-on-disconnect for a dead client", SESSION_TIMEOUT_MS + 2_000);
    }

    @Test
    void shouldBeToldWhichLimitKeepsItOut() {
        final List<String> refusals = new ArrayList<>();
        final ClientObserver observer = new ClientObserver() {
            @Override
            public void onState(final ClientState from, final ClientState to, final String reason) {
                if (ClientState.BACKING_OFF == to) {
                    refusals.add(reason);
                }
            }
        };
        for (int session = 11; session <= 18 && refusals.isEmpty(); session++) {
            final ExchangeClient next =
                three.add(new ExchangeClient(three.config(session, new EventTape()).observer(observer)));
            three.await("an answer", () -> ClientState.LOGGED_ON == next.state() || !refusals.isEmpty());
        }
        three.closeClients();

        assertThat(refusals.get(0)).contains("engine.maxConnections");
    }

    /** Checks the type of the last event, because an order in flight can still be accepted. */
    private static void awaitCancellation() {
        final int leader = three.sites.awaitLeader();
        three.sites.await(() -> "the cancelling of its orders", () -> {
            final List<byte[]> events = three.journalled(leader, SESSION);
            return new MessageHeaderDecoder().wrap(new UnsafeBuffer(events.get(events.size() - 1)), 0).templateId()
                == OrderCancelledDecoder.TEMPLATE_ID;
        });
    }

    private long resume() {
        final long resumedMs = System.currentTimeMillis();
        client.signal("CONT");
        return resumedMs;
    }

    /** When the client first told something after a time, both in milliseconds of the clock. */
    private long await(final String what, final long afterMs) {
        Deadline.await(30, () -> what + " after " + afterMs + ": " + client.tail(), () -> told(what, afterMs) > 0);
        return told(what, afterMs);
    }

    private long told(final String what, final long afterMs) {
        return client.out().lines().filter(line -> line.contains(" " + what))
            .mapToLong(line -> Long.parseLong(line.substring(0, line.indexOf(' '))))
            .filter(atMs -> atMs >= afterMs).findFirst().orElse(0);
    }
}
