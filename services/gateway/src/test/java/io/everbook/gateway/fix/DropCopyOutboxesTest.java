package io.everbook.gateway.fix;

import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.JournalRecord;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.EngineStart;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ExchangeViewListener;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.GatewayRemarkEncoder;
import io.everbook.protocol.MemoEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.Side;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

/** Gateways agree on a drop copy's numbers wherever their journal begins, despite repeated and outdated remarks. */
class DropCopyOutboxesTest {
    private static final int TRADER = 2;

    @TempDir
    private Path directory;
    private EmbeddedExchange exchange;
    private TradingSession trader;

    @Test
    void shouldCountEachRemarkOnceAndLearnTheNumbersAfterALateStart() {
        final long lastButOne;
        try (EmbeddedExchange opened =
            EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).conclude())) {
            exchange = opened;
            final TradingSession operator = exchange.logon(1, new EventListener() { });
            operator.submit(new DefineParticipant().participant(TRADER));
            operator.submit(new DefineSession().newSession(TRADER).participant(TRADER));
            trader = exchange.logon(TRADER, new EventListener() { });
            lastButOne = writeRemarks();
            exchange.snapshot().join();
        }
        for (long first = 1; first <= lastButOne; first++) {
            assertThat(nextNumber(first)).as("from record %d", first).isEqualTo(13);
        }
        assertThat(nextNumber(lastButOne + 1)).isZero();
    }

    private long writeRemarks() {
        final long greeting = remark(1, "9001=1");
        final long logon = remark(1, "35=A|9004=1|9082=" + greeting);
        final long heartbeat = remark(1, "35=0|9003=2|9082=" + logon);
        // A repeat, then a take-over, a remark of the replaced connection, and one that the engine refuses.
        remark(1, "35=0|9003=2|9082=" + logon);
        final long takeOver = remark(1, "9001=1|9003=4|9082=" + heartbeat);
        remark(1, "35=0|9003=4|9082=" + heartbeat);
        remark(2, "35=A|9004=1|9082=" + takeOver);
        final long nextLogon = remark(1, "35=A|9003=6|9082=" + takeOver);
        remark(1, "35=0|9003=10|9082=" + nextLogon);
        return nextLogon;
    }

    /** Writes a remark and returns its sequence. A rejected order follows it, which is copied. */
    private long remark(final int partition, final String fields) {
        final byte[] memo = (fields + "|9081=" + TRADER + '|').replace('|', Body.END).getBytes(ISO_8859_1);
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final GatewayRemarkEncoder remark =
            new GatewayRemarkEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        remark.header().partition(partition).sendTimeNs(exchange.sequence());
        final int length = new MemoEncoder().wrapAndApplyHeader(buffer, remark.limit(), new MessageHeaderEncoder())
            .putText(memo, 0, memo.length).limit();
        exchange.remark(new UnsafeBuffer(buffer, 0, length));
        trader.submit(new NewOrder().instrument(9).clientOrderId("unknown").side(Side.BUY).limit(1).quantity(1));
        return exchange.sequence() - 1;
    }

    private long nextNumber(final long firstSequence) {
        final ExchangeView venue = new ExchangeView(Map.of(), 1);
        try (ResendStore store = new ResendStore(directory, 1);
            JournalReader journal = JournalReader.open(directory.resolve("journal"))) {
            final Outboxes outboxes = new Outboxes(venue, store);
            venue.add(new ExchangeViewListener() {
                @Override
                public void onRecord(final JournalRecord record) {
                    outboxes.copies().onRecord(record);
                }

                @Override
                public void onDecision(final Decision decision) {
                    outboxes.onDecision(decision);
                }
            });
            venue.begin(new EngineStart(EngineConfig.defaults(), directory.resolve("snapshots"))
                .latest(journal, Long.MAX_VALUE));
            for (journal.seek(firstSequence); journal.nextSequence() <= journal.lastSequence();) {
                venue.onRecord(journal.next());
            }
            final Outbox outbox = outboxes.copies().of(TRADER);
            return outbox.isNumbered() ? outbox.numberOf(outbox.count()) : 0;
        }
    }
}
