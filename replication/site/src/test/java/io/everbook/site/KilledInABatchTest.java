package io.everbook.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.everbook.api.NewOrder;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

@Tag(Suite.SYSTEM)
class KilledInABatchTest {
    private static final int BATCHES = 20;
    private static final int COMMANDS = 12;

    @Test
    void shouldHoldTheSameAsTheOthersAfterItWasGoneInTheMiddleOfAMessage() {
        try (TestCluster sites = new TestCluster("batches")) {
            sites.startAll();
            TestFlow.define(sites);
            sites.process(2).kill();
            final int leader = sites.awaitLeader();
            trade(sites);
            final long middle = middleOfABatch(sites.directory(leader));

            final SiteProcess late = sites.start(2, "halt", "AFTER_APPEND", Long.toString(middle));
            assertThat(late.awaitExit(30)).isEqualTo(TestSiteMain.HALTED);
            assertThat(Journals.lastSequence(sites.directory(2))).isEqualTo(middle);
            sites.start(2);
            sites.awaitReady(2);

            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), BATCHES * COMMANDS);
            sites.succeeded();
        }
    }

    private static void trade(final TestCluster sites) {
        try (BareClient trader = new BareClient(sites, "trader", "2:trader")) {
            trader.logon(TestFlow.TRADER);
            trader.awaitSignals(1);
            for (int i = 0; i < BATCHES; i++) {
                final long first = 1 + (long) i * COMMANDS;
                final List<NewOrder> orders =
                    LongStream.range(first, first + COMMANDS).mapToObj(KilledInABatchTest::order).toList();
                trader.sendTogether(orders, TestFlow.TRADER, first);
                trader.awaitNumbered((i + 1) * COMMANDS);
            }
        }
    }

    private static NewOrder order(final long number) {
        return new NewOrder().instrument(TestFlow.INSTRUMENT).clientOrderId(1, number).limit(100 + number).quantity(10);
    }

    /** The sequence of a record that is neither the first nor the last of its message. */
    private static long middleOfABatch(final Path site) {
        final RecordView record = new RecordView();
        try (JournalReader reader = JournalReader.open(site.resolve("journal"))) {
            long position = -1;
            for (int ofMessage = 0; reader.next(record);) {
                ofMessage = record.logPosition() == position ? ofMessage + 1 : 1;
                position = record.logPosition();
                if (record.sequence() > BATCHES * COMMANDS / 2 && ofMessage == COMMANDS / 2) {
                    return record.sequence();
                }
            }
        }
        throw new AssertionError("no record in the middle of a message in " + site);
    }
}
