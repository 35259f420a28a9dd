package io.everbook.site;

import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.testing.Suite;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.MutableInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What is due by time happens though nobody sends anything, also when the leader that knew of it is gone.
 */
@Tag(Suite.SYSTEM)
class TimersOnSitesTest {
    private static final int SNAPSHOTS = 4;

    @Test
    void shouldExpireOrdersWithoutACommandAndAfterTheLeaderIsGone() {
        try (TestCluster sites = new TestCluster("timers")) {
            sites.startAll();
            List.of(0, 1, 2).forEach(sites::awaitReady);
            TestFlow.define(sites);
            try (BareClient trader = new BareClient(sites, "trader", "2:trader")) {
                trader.logon(TestFlow.TRADER);
                trader.awaitSignals(1);
                trader.send(expiringIn(2), TestFlow.TRADER, 1);
                trader.awaitNumbered(4);
                trader.send(expiringIn(10), TestFlow.TRADER, 2);
                trader.awaitNumbered(7);
            }
            final int leader = sites.awaitLeader();
            sites.process(leader).kill();

            final int other = (leader + 1) % 3;
            sites.await(() -> "the second order's expiry on site " + other,
                () -> expired(sites.directory(other)) == 2);
            sites.succeeded();
        }
    }

    /** The leader's timers for its snapshots come by the log to sites that never set one. */
    @Test
    @Tag(Suite.SLOW)
    void shouldExpireOrdersUnderALeaderThatTookNoSnapshotsWhereTheLastOneDid() {
        try (TestCluster sites = new TestCluster("timers-of-others").set("snapshot.interval", "1000")) {
            // The test takes each new record for a timer, so the sites must add no reports.
            sites.set("divergence.interval", "0").startAll();
            TestFlow.define(sites);
            final int leader = sites.awaitLeader();
            sites.set("snapshot.interval", "0");
            restart(sites, (leader + 1) % 3);
            restart(sites, (leader + 2) % 3);
            try (BareClient trader = new BareClient(sites, "trader", "2:trader")) {
                trader.logon(TestFlow.TRADER);
                trader.awaitSignals(1);
                for (int order = 1; order <= SNAPSHOTS; order++) {
                    trader.send(new NewOrder().instrument(TestFlow.INSTRUMENT).clientOrderId(2, order).limit(100)
                        .quantity(10), TestFlow.TRADER, order);
                    trader.awaitNumbered(order);
                    awaitTimer(sites, leader);
                }
                trader.send(expiringIn(5), TestFlow.TRADER, SNAPSHOTS + 1);
                trader.awaitNumbered(SNAPSHOTS + 3);
            }
            sites.process(leader).kill();

            final Path other = sites.directory((leader + 1) % 3);
            sites.await(() -> "the last order's expiry", () -> expired(other) == 1);
            sites.succeeded();
        }
    }

    private static void restart(final TestCluster sites, final int site) {
        sites.process(site).kill();
        sites.start(site);
        sites.awaitReady(site);
    }

    private static void awaitTimer(final TestCluster sites, final int site) {
        final long last = Journals.lastSequence(sites.directory(site));
        sites.await(() -> "a timer for a snapshot", () -> Journals.lastSequence(sites.directory(site)) > last);
    }

    private static NewSpecialOrder expiringIn(final long seconds) {
        return new NewSpecialOrder().instrument(TestFlow.INSTRUMENT).clientOrderId(1, seconds).limit(100).quantity(10)
            .goodTill(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) + TimeUnit.SECONDS.toNanos(seconds));
    }

    private static int expired(final Path site) {
        final MutableInteger expired = new MutableInteger();
        final RecordView record = new RecordView();
        try (JournalReader reader = JournalReader.open(site.resolve("journal"))) {
            while (reader.next(record)) {
                new EventDispatcher().dispatchAll(
                    record.buffer(), record.eventsOffset(), record.eventsLength(), new EventListener() {
                        @Override
                        public void onOrderExpired(final OrderExpiredDecoder event) {
                            expired.increment();
                        }
                    });
            }
        }
        return expired.get();
    }
}
