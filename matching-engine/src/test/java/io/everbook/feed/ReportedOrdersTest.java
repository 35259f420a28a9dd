package io.everbook.feed;

import io.everbook.engine.rules.Rule;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.ExecType;
import io.everbook.protocol.ExecutionReportDecoder;
import io.everbook.protocol.ExecutionReportEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.NewOrderListDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.ReportedOrderDecoder;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * DRP-1: side, open and executed quantity on every report, held against what the engine's own events say of the order.
 */
class ReportedOrdersTest {
    private static final int PREVIOUS = MessageHeaderDecoder.ENCODED_LENGTH
        + ExecutionReportEncoder.previousExecutionIdEncodingOffset();
    private static final long UNKNOWN = ReportedOrderDecoder.leavesQuantityNullValue();

    @TempDir
    Path directory;

    private final long seed = Suite.seed();
    private final Map<Long, Standing> standings = new HashMap<>();
    private final Map<ExecType, Integer> met = new EnumMap<>(ExecType.class);
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    private final ReportedOrderDecoder order = new ReportedOrderDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private MarketHours market;

    private record Standing(Side side, long leaves, long executed) {
    }

    @BeforeEach
    void open() {
        System.out.println("reported orders: seed " + seed);
        market = new MarketHours(directory, null, seed);
        market.run(10);
    }

    @AfterEach
    void close() {
        market.close();
    }

    @Test
    @Rule("DRP-1")
    void shouldTellSideAndQuantitiesOnEveryReportAsTheEnginesEventsHaveThem() {
        for (final UnsafeBuffer message : market.reports(1, null, 0)) {
            report.wrapAndApplyHeader(message, 0, header);
            order.wrapAndApplyHeader(message, MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength(), header);
            final Standing told = new Standing(order.side(), order.leavesQuantity(), order.executedQuantity());
            assertThat(told).as("%s, seed %d", report, seed).isEqualTo(expected(standings.get(report.orderId())));
            if (report.orderId() != 0) {
                standings.put(report.orderId(), told);
            }
            met.merge(report.execType(), 1, Integer::sum);
        }
        assertThat(met).as("seed %d", seed).containsOnlyKeys(ExecType.NEW, ExecType.TRADE, ExecType.AMENDED,
            ExecType.CANCELLED, ExecType.EXPIRED, ExecType.REJECTED, ExecType.TRIGGERED, ExecType.PREVENTED,
            ExecType.SETTLED, ExecType.BUSTED, ExecType.CORRECTED);
    }

    /** By the fields that the engine's event has, and, for the rest, by what was told before. */
    private Standing expected(final Standing before) {
        return switch (report.execType()) {
            case NEW -> new Standing(report.side(), report.quantity(), 0);
            case TRADE -> {
                assertThat(before).isEqualTo(new Standing(report.side(),
                    report.leavesQuantity() + report.lastQuantity(),
                    report.executedQuantity() - report.lastQuantity()));
                yield new Standing(report.side(), report.leavesQuantity(), report.executedQuantity());
            }
            case AMENDED -> {
                assertThat(report.executedQuantity()).isEqualTo(before.executed);
                yield new Standing(report.side(), report.leavesQuantity(), report.executedQuantity());
            }
            case PREVENTED -> {
                assertThat(before.leaves - report.leavesQuantity()).isIn(0L, report.lastQuantity());
                yield new Standing(report.side(), report.leavesQuantity(), before.executed);
            }
            case CANCELLED, EXPIRED -> {
                assertThat(before)
                    .isEqualTo(new Standing(report.side(), report.lastQuantity(), report.executedQuantity()));
                yield new Standing(report.side(), 0, report.executedQuantity());
            }
            case REJECTED -> rejected();
            default -> before;
        };
    }

    /** Nothing is open of a new order; other commands name theirs by the client's id here, which doesn't tell it. */
    private Standing rejected() {
        return switch (report.commandTemplate()) {
            case NewOrderDecoder.TEMPLATE_ID, NewSpecialOrderDecoder.TEMPLATE_ID, CancelReplaceDecoder.TEMPLATE_ID -> {
                assertThat(order.side()).isNotEqualTo(Side.NULL_VAL);
                yield new Standing(order.side(), 0, 0);
            }
            case NewOrderListDecoder.TEMPLATE_ID -> new Standing(Side.NULL_VAL, 0, 0);
            default -> new Standing(Side.NULL_VAL, UNKNOWN, UNKNOWN);
        };
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldTellTheSameWhereItGoesBack() {
        final Map<Long, UnsafeBuffer> straight = new HashMap<>();
        market.reports(1, null, 0).forEach(message -> straight.put(id(message), unlinked(message)));
        final Random random = new Random(seed);
        final int[] told = new int[1];
        try (JournalReader reader = market.reader()) {
            final DropCopyPublisher publisher = new DropCopyPublisher(reader, (buffer, offset, length) -> {
                final UnsafeBuffer message = new UnsafeBuffer(new byte[length]);
                message.putBytes(0, buffer, offset, length);
                assertThat(unlinked(message)).as("seed %d", seed).isEqualTo(straight.get(id(message)));
                told[0]++;
            });
            final List<Long> ids = straight.keySet().stream().sorted().toList();
            int place = 0;
            while (place < ids.size()) {
                publisher.begin(ids.get(place), MarketHours.FIRM, 0, 0);
                publisher.poll(1 + random.nextInt(200));
                place += random.nextInt(60) - 15;
                place = Math.max(0, place);
            }
        }
        assertThat(told[0]).isGreaterThan(2 * straight.size());
    }

    private long id(final UnsafeBuffer message) {
        return report.wrapAndApplyHeader(message, 0, header).executionId();
    }

    /** The link is the subscription's own. */
    private static UnsafeBuffer unlinked(final UnsafeBuffer message) {
        message.putLong(PREVIOUS, 0);
        return message;
    }
}
