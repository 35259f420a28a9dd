package io.everbook.feed;

import io.everbook.api.BustTrade;
import io.everbook.embedded.ExtendedExchange;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.DropCopyRequestEncoder;
import io.everbook.protocol.ExecType;
import io.everbook.protocol.ExecutionReportDecoder;
import io.everbook.protocol.ExtensionEventDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.everbook.embedded.ExtendedExchange.BUYER;
import static io.everbook.embedded.ExtendedExchange.INSTRUMENT;
import static io.everbook.embedded.ExtendedExchange.SELLER;
import static org.assertj.core.api.Assertions.assertThat;

class ExtensionDropCopyTest implements DropCopyExtensionListener {
    private static final List<String> OF_SELLER =
        List.of("NEW 20", "event 42", "CANCELLED 20 LIQUIDATION", "NEW 1", "TRADE 1 TAKER", "NEW 1",
            "TRADE 1 OFF_BOOK", "BUSTED 1");

    private final List<String> lines = new ArrayList<>();
    private final List<Long> ids = new ArrayList<>();
    @TempDir
    private Path directory;
    private ExtendedExchange market;
    private DropCopyReceiver receiver;
    private int untilLoss = -1;
    private boolean isOlder;

    @BeforeEach
    void open() {
        market = new ExtendedExchange(directory);
        market.liquidate();
        market.operate(new BustTrade().instrument(INSTRUMENT).bust(2));
    }

    @AfterEach
    void close() {
        market.close();
    }

    @Test
    void shouldReportEverythingOnceAfterAnyGapAndFromAnyStart() {
        for (int i = 0; i < OF_SELLER.size(); i++) {
            untilLoss = i;
            assertThat(follow(1, SELLER, 0, 0)).as("message %d lost", i).isEqualTo(OF_SELLER);
            assertThat(follow(ids.get(i), SELLER, 0, 0)).isEqualTo(OF_SELLER.subList(i, OF_SELLER.size()));
        }
    }

    @Test
    void shouldReportToNobodyElse() {
        assertThat(follow(1, BUYER, 0, 0)).containsExactly("NEW 10", "TRADE 10 MAKER");
        assertThat(follow(1, BUYER, 0, SELLER)).isEmpty();
        assertThat(follow(1, BUYER, 1, 0)).isEmpty();
        assertThat(follow(1, SELLER, SELLER + 1, 0)).containsExactly("event 42");
        assertThat(follow(1, 0, 0, SELLER)).isEqualTo(OF_SELLER);
    }

    @Test
    void shouldSendAnOlderSubscriberOnlyWhatItDecodes() {
        isOlder = true;

        assertThat(follow(1, SELLER, 0, 0))
            .containsExactly("NEW 20", "CANCELLED 20", "NEW 1", "TRADE 1 TAKER", "NEW 1", "TRADE 1", "BUSTED 1");
        assertThat(receiver.requestCount()).isOne();
    }

    @Test
    void shouldTakeTheHolderOfARestingOrderFromASnapshot() {
        market.run(host -> host.forceOrder(SELLER, INSTRUMENT, Side.SELL, 300, 1, TimeInForce.GTC, 1));
        final long entered = market.exchange().sequence();
        for (int day = 0; day < 3; day++) {
            market.passNs(TimeUnit.DAYS.toNanos(1));
            market.run(host -> { });
        }
        market.exchange().snapshot().join();
        market.send(BUYER, market.limit(Side.BUY, 300, 1));

        try (JournalReader reader = JournalReader.open(directory.resolve("journal"))) {
            assertThat(reader.firstSequence()).isGreaterThan(entered);
            assertThat(follow(reader.next().firstExecutionId(), SELLER, 0, 0)).containsExactly("TRADE 1 MAKER");
        }
    }

    private List<String> follow(final long from, final int participant, final int session, final int account) {
        lines.clear();
        try (JournalReader reader = JournalReader.open(directory.resolve("journal"))) {
            final DropCopyPublisher publisher = new DropCopyPublisher(reader, (buffer, offset, length) -> {
                for (int copies = untilLoss-- == 0 ? 0 : 2; copies > 0; copies--) {
                    receiver.onMessage(buffer, offset, length, 0);
                }
            });
            receiver = new DropCopyReceiver(from, participant, session, account, 0, 1, this, (buffer, at, length) -> {
                if (isOlder) {
                    new DropCopyRequestEncoder()
                        .wrapAndApplyHeader(new UnsafeBuffer(buffer), at, new MessageHeaderEncoder()).pad1(0);
                }
                publisher.onRequest(buffer, at, length, participant);
            });
            for (int round = 0; round < 3; round++) {
                receiver.poll(0);
                publisher.poll(Integer.MAX_VALUE);
                publisher.heartbeat();
            }
        }
        assertThat(receiver.state()).isEqualTo(ReceiverState.FOLLOWING);
        return lines;
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report) {
        assertThat(report.participant()).isEqualTo(report.account());
        if (report.execType() != ExecType.SETTLED) {
            lines.add((report.execType() + " " + report.session() + " " + report.liquidity() + " " + report.endReason())
                .replace(" NULL_VAL", ""));
            ids.add(report.executionId());
        }
    }

    @Override
    public void onExtensionEvent(final ExtensionEventDecoder event) {
        lines.add("event " + event.values(0));
        ids.add(event.header().executionId());
    }
}
