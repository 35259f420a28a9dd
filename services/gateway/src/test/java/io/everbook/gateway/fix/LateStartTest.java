package io.everbook.gateway.fix;

import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.Remark;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.EngineStart;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ExchangeViewListener;
import io.everbook.gateway.state.Memo;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A gateway whose journal has lost its beginning comes to the numbers and books of one that has read all of it.
 */
class LateStartTest {
    private static final int TRADER = 2;

    @TempDir
    private Path directory;

    @Test
    void shouldLearnNumbersFromMemosAndOrdersFromTheSnapshot() {
        final long cut;
        try (EmbeddedExchange exchange =
            EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).conclude())) {
            final TradingSession operator = exchange.logon(1, new EventListener() { });
            Stream.of(new DefineParticipant().participant(2), new DefineSession().newSession(TRADER).participant(2),
                new DefineInstrument().instrument(1).tickSize(1).lotSize(1)).forEach(operator::submit);
            final TradingSession trader = exchange.logon(TRADER, new EventListener() { });
            trader.submit(new Remark().memo(memo("A", 2, 0, 0).add(Outboxes.RESETS, 1).bytes()));
            trader.submit(new NewSpecialOrder().instrument(1).clientOrderId("iceberg").side(Side.SELL).limit(100)
                .quantity(50).iceberg(10));
            cut = exchange.sequence();
            trader.submit(new NewOrder().instrument(1).clientOrderId("buy").side(Side.BUY).limit(100).quantity(4));
            exchange.snapshot().join();
            trader.submit(said("0", 5, 4, 3));
            trader.submit(said("0", 6, 8, 7));
            trader.submit(new NewOrder().instrument(1).clientOrderId("more").side(Side.BUY).limit(100).quantity(7));
        }

        assertThat(read(cut + 1, cut + 2)).as("a memo written before the last events").startsWith("not numbered");
        assertThat(read(cut + 1, Long.MAX_VALUE)).isEqualTo(read(1, Long.MAX_VALUE))
            .isEqualTo("next 13, owed 6, [Level[price=100, quantity=9, orders=1]], [iceberg 39]");
    }

    private static Remark said(final String type, final int owed, final int lastEvent, final int next) {
        return new Remark().memo(memo(type, owed, lastEvent, next).bytes());
    }

    private static Memo memo(final String type, final int owed, final int lastEvent, final int next) {
        return new Memo().add(Memo.MSG_TYPE, type).add(Outboxes.NEXT_INCOMING, owed).add(Outboxes.LAST_EVENT, lastEvent)
            .add(Outboxes.NEXT_NUMBER, next);
    }

    private String read(final long first, final long last) {
        final ExchangeView venue = new ExchangeView(Map.of(), 1);
        try (JournalReader journal = JournalReader.open(directory.resolve("journal"));
            ResendStore store = new ResendStore(directory, 1)) {
            final Outboxes outboxes = new Outboxes(venue, store);
            venue.add(new ExchangeViewListener() {
                @Override
                public void onDecision(final Decision decision) {
                    outboxes.onDecision(decision);
                }
            });
            final EngineStart start = new EngineStart(EngineConfig.defaults(), directory.resolve("snapshots"));
            venue.begin(first == 1 ? start.earliest(journal) : start.latest(journal, Long.MAX_VALUE));
            journal.seek(first);
            LongStream.rangeClosed(first, Math.min(last, journal.lastSequence()))
                .forEach(sequence -> venue.onRecord(journal.next()));
            final Outbox outbox = outboxes.of(TRADER);
            return (outbox.isNumbered() ? "next " + outbox.numberOf(outbox.count()) : "not numbered") + ", owed "
                + outbox.nextIncoming() + ", " + venue.market(venue.symbols().of(1)).side(Side.SELL) + ", "
                + venue.orderCache(TRADER).liveOrders().stream().map(each -> each.terms().name() + ' ' + each.leaves())
                    .toList();
        }
    }
}
