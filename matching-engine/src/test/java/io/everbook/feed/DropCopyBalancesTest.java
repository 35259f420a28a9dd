package io.everbook.feed;

import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.MoneyFlow;
import io.everbook.engine.EngineConfig;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.BalanceChangedDecoder;
import io.everbook.protocol.ExecutionReportDecoder;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class DropCopyBalancesTest implements DropCopyBalanceListener {
    private static final List<String> OF_FIRM = List.of("DEPOSIT 700 1000", "INSUFFICIENT_BALANCE", "HOLD 700 -52",
        "ID_REUSED", "RETURN 700 52", "HOLD 700 -302", "WITHDRAWAL 700 -300", "WITHDRAWAL_FEE 700 -2",
        "TRANSFER 700 -98", "TRANSFER 701 98", "REVERSAL 700 -100");

    @TempDir
    private static Path directory;

    private final List<String> lines = new ArrayList<>();
    private final List<Long> ids = new ArrayList<>();
    private DropCopyListener listener = this;
    private DropCopyReceiver receiver;
    private int untilLoss = -1;

    @BeforeAll
    static void play() {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory)
            .engine(EngineConfig.builder().maxOrders(1 << 10).conclude()).blockSize(1 << 20).conclude())) {
            MoneyFlow.playOnNew(exchange);
        }
    }

    @Test
    void shouldReportEachChangeOnceToItsOwnerWhicheverMessageIsLost() {
        for (int lost = 0; lost < OF_FIRM.size(); lost++) {
            untilLoss = lost;
            assertThat(follow(1, MoneyFlow.FIRM, 0, 0)).as("message %d lost", lost).isEqualTo(OF_FIRM);
            assertThat(receiver.requestCount()).isEqualTo(2);
        }
    }

    @Test
    void shouldResumeAfterAnyExecutionId() {
        follow(1, MoneyFlow.FIRM, 0, 0);
        for (int i = 1; i < OF_FIRM.size(); i++) {
            assertThat(follow(ids.get(i - 1) + 1, MoneyFlow.FIRM, 0, 0)).isEqualTo(OF_FIRM.subList(i, OF_FIRM.size()));
        }
    }

    @Test
    void shouldFilterByParticipantSessionAndAccount() {
        assertThat(follow(1, 0, 0, 0)).containsSubsequence(OF_FIRM).contains("WITHDRAWAL_FEE 0 2", "DEPOSIT -1 9");
        assertThat(follow(1, MoneyFlow.FIRM, 0, MoneyFlow.SAVINGS)).containsExactly("TRANSFER 701 98");
        assertThat(follow(1, MoneyFlow.FIRM + 1, MoneyFlow.TRADER, MoneyFlow.ACCOUNT)).isEmpty();
        for (final int session : new int[] {MoneyFlow.TRADER, MoneyFlow.TREASURER}) {
            assertThat(follow(1, MoneyFlow.FIRM, session, MoneyFlow.ACCOUNT))
                .isEqualTo(OF_FIRM.stream().filter(line -> line.contains(" 700 ")).toList());
        }
    }

    @Test
    void shouldSendNeitherAGapNorANewReasonToASubscriberThatDidNotAsk() {
        listener = this::onExecutionReport;
        assertThat(follow(1, MoneyFlow.FIRM, 0, 0)).containsExactly("INSUFFICIENT_BALANCE");
        assertThat(receiver.requestCount()).isEqualTo(1);
    }

    private List<String> follow(final long from, final int participant, final int session, final int account) {
        lines.clear();
        try (JournalReader reader = JournalReader.open(directory.resolve("journal"))) {
            final DropCopyPublisher publisher = new DropCopyPublisher(reader, this::loseOrDuplicate);
            receiver = new DropCopyReceiver(from, participant, session, account, 0, 1_000, listener,
                (buffer, offset, length) -> publisher.onRequest(buffer, offset, length, participant));
            for (int round = 0; round < 3; round++) {
                receiver.poll(0);
                publisher.poll(Integer.MAX_VALUE);
                publisher.heartbeat();
            }
        }
        assertThat(receiver.state()).isEqualTo(ReceiverState.FOLLOWING);
        return lines;
    }

    private void loseOrDuplicate(final DirectBuffer buffer, final int offset, final int length) {
        if (untilLoss-- != 0) {
            receiver.onMessage(buffer, offset, length, 0);
            receiver.onMessage(buffer, offset, length, 0);
        }
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report) {
        lines.add(report.reason().name());
        ids.add(report.executionId());
    }

    @Override
    public void onBalanceChanged(final BalanceChangedDecoder event) {
        lines.add(event.change() + " " + event.account() + " " + event.amount());
        ids.add(event.header().executionId());
    }
}
