package io.everbook.cli.cluster;

import io.everbook.api.CancelOrder;
import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.SetDeadMansSwitch;
import io.everbook.api.SetOrderLimits;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.MatchingPausedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.Side;
import io.everbook.site.BareClient;
import io.everbook.site.TestCluster;
import io.everbook.site.TestFlow;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import static io.everbook.cli.Commands.run;
import static org.assertj.core.api.Assertions.assertThat;

/** Follows the runbook "Engine time is ahead" on an exchange whose only member has run with a wrong clock. */
@Tag(Suite.SYSTEM)
class EngineTimeAheadOnSiteTest {
    private static final Duration ERROR = Duration.ofDays(3_650);
    private static final int INSTRUMENT = 8;
    /** More trades than fit into one record. */
    private static final int TRADES = 6_000;
    private static final int ICEBERGS = 6;

    private final TestCluster sites = new TestCluster("time-ahead-" + System.nanoTime());
    private Path config;
    private long commands;
    private int starts;

    @AfterEach
    void close() {
        sites.close();
    }

    @Test
    void shouldServeAndReportWhileItWaitsAndRunTheTimersAfterwards() {
        start(ERROR);
        define();
        start(Duration.ZERO);
        assertThat(run("status --config " + config))
            .containsPattern("engine time is 3153[56]\\d{4} s ahead of the clock of alpha").endsWith("exit 0");
        assertThat(run("status --json --config " + config)).containsPattern("\"engineAheadMs\":3153\\d{8}");
        assertThat(run("doctor --config " + config)).containsPattern("(?<!ok) +engine-time +engine time is 3153");

        try (BareClient trader = logOn()) {
            for (int i = 0; i < ICEBERGS; i++) {
                send(trader, new NewSpecialOrder().instrument(INSTRUMENT).clientOrderId(3, i).limit(100)
                    .quantity(TRADES / ICEBERGS).iceberg(1));
            }
            send(trader, order(1).limit(1).quantity(1));
            send(trader, order(2).limit(1).quantity(1));
            send(trader, new SetDeadMansSwitch().timeoutNs(1));
            send(trader, order(3).side(Side.SELL).market().quantity(TRADES));
            sites.await(() -> "a cancel, which is pending until the paused matching is done", () -> {
                send(trader, new CancelOrder().instrument(INSTRUMENT).clientOrderId(2, 1));
                return events().contains("REQUESTED");
            });
        }
        assertThat(events()).contains("MatchingPaused", "REQUESTED").doesNotContain("DEAD_MANS_SWITCH");

        // The ten years have passed.
        start(ERROR);
        sites.await(() -> "the dead man's switch", () -> events().contains("DEAD_MANS_SWITCH"));
        assertThat(run("status --config " + config)).doesNotContain("engine time").endsWith("exit 0");
        sites.succeeded();
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldReturnToTheRightTimeWithARestore(@TempDir final Path target) throws IOException {
        start(Duration.ZERO);
        define();
        TestFlow.trade(sites, "kept", 1, 1);
        start(ERROR);
        TestFlow.trade(sites, "lost", 2, 1);
        assertThat(run("backup --to " + target + " --dir " + sites.directory(0))).endsWith("exit 0");
        sites.process(0).kill();
        Files.move(sites.directory(0), sites.directory(0).resolveSibling("ahead"));

        assertThat(run("restore --config " + config + " --from " + target + " --to-time " + Instant.now()
            + " --force --reason clock")).endsWith("exit 0");
        start(Duration.ZERO);

        assertThat(run("status --config " + config)).doesNotContain("engine time").endsWith("exit 0");
        assertThat(run("journal dump " + sites.directory(0).resolve("journal"))).containsOnlyOnce("OrderAccepted");
        final String restored = run("backup --to " + target + " --dir " + sites.directory(0))
            .replaceFirst("(?s).* (\\S+) +undecided: generation [1-9].*", "$1");
        assertThat(run("backup branches --from " + target + " --choose " + restored)).endsWith("exit 0");
        assertThat(run("backup --to " + target + " --dir " + sites.directory(0))).endsWith("exit 0");
        sites.succeeded();
    }

    private void start(final Duration error) {
        if (starts++ > 0) {
            sites.process(0).kill();
        }
        // The timer of a snapshot would also resume paused matching.
        config = sites.set("cluster.members", "alpha=0@" + sites.ingressEndpoint(0)).set("snapshot.interval", "0")
            .writeConfig(0);
        sites.start(0, "clock", Long.toString(error.toMillis()));
        sites.awaitReady(0);
    }

    private void define() {
        TestFlow.define(sites);
        try (BareClient operator = new BareClient(sites, "lister", "1:" + TestCluster.OPERATOR_SECRET)) {
            operator.logon(1);
            operator.awaitSignals(1);
            operator.send(new DefineInstrument().instrument(INSTRUMENT).tickSize(1).lotSize(1).priceRange(1, 1_000)
                .quantityRange(1, TRADES), 1, 4);
            operator.send(new SetOrderLimits().instrument(INSTRUMENT).maxIcebergParts(TRADES / ICEBERGS), 1, 5);
            operator.awaitNumbered(2);
        }
    }

    private BareClient logOn() {
        final BareClient trader = new BareClient(sites, "trader", "2:trader");
        trader.logon(TestFlow.TRADER);
        trader.awaitSignals(1);
        return trader;
    }

    private void send(final BareClient trader, final Command<?> command) {
        trader.send(command, TestFlow.TRADER, ++commands);
    }

    private static NewOrder order(final long id) {
        return new NewOrder().instrument(INSTRUMENT).clientOrderId(2, id);
    }

    /** Lists the journal's pauses, and the reasons of its cancellations. */
    private List<String> events() {
        final List<String> events = new ArrayList<>();
        final EventDispatcher dispatcher = new EventDispatcher();
        try (JournalReader reader = JournalReader.open(sites.directory(0).resolve("journal"))) {
            for (final RecordView record = new RecordView(); reader.next(record);) {
                dispatcher.dispatchAll(record.buffer(), record.eventsOffset(), record.eventsLength(),
                    new EventListener() {
                        @Override
                        public void onOrderCancelled(final OrderCancelledDecoder event) {
                            events.add(event.reason().name());
                        }

                        @Override
                        public void onMatchingPaused(final MatchingPausedDecoder event) {
                            events.add("MatchingPaused");
                        }
                    });
            }
        }
        return events;
    }
}
