package io.everbook.feed;

import io.everbook.api.EverbookException;
import io.everbook.embedded.Retention;
import io.everbook.engine.rules.Rule;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.DropCopyRefusedDecoder;
import io.everbook.protocol.ExecutionReportDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.ReportedOrderDecoder;
import io.everbook.testing.Suite;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * DRP-1 where the journal's beginning was deleted: what is left is told as if nothing had been, beside an exchange that
 * did the same and deleted nothing.
 */
class DropCopyAfterRetentionTest {
    private static final Retention THREE_HOURS = new Retention(TimeUnit.HOURS.toNanos(3), 1);

    @TempDir
    Path directory;

    private final long seed = Suite.seed();
    private MarketHours whole;
    private MarketHours kept;
    private long first;
    private long snapshot;

    @BeforeEach
    void open() {
        System.out.println("drop copy after retention: seed " + seed);
        whole = new MarketHours(directory.resolve("whole"), null, seed);
        kept = new MarketHours(directory.resolve("kept"), THREE_HOURS, seed);
        for (final MarketHours each : List.of(whole, kept)) {
            each.run(8);
            each.snapshot();
            snapshot = each.sequence();
            each.run(2);
        }
        try (JournalReader reader = kept.reader()) {
            first = reader.firstSequence();
        }
        assertThat(first).isGreaterThan(1_000).isLessThan(snapshot);
        assertThat(kept.sequence()).isEqualTo(whole.sequence());
    }

    @AfterEach
    void close() {
        kept.close();
        whole.close();
    }

    @Test
    @Rule("DRP-1")
    @Tag(Suite.MEDIUM)
    void shouldReportAfterTheSnapshotAsIfNothingHadBeenDeleted() {
        final long from = whole.executionAt(snapshot + 1);
        for (final int account : new int[] {0, MarketHours.ACCOUNT}) {
            final List<UnsafeBuffer> expected = whole.reports(from, null, account);
            assertThat(expected).hasSizeGreaterThan(account == 0 ? 200 : 20);
            assertThat(kept.reports(from, kept.snapshots(), account)).isEqualTo(expected);
        }
    }

    /** Of an order that was there before the journal's first record and gone before the snapshot, little is known. */
    @Test
    @Tag(Suite.MEDIUM)
    void shouldReportFromTheJournalsFirstRecordOnWithNothingWrong() {
        final long from = whole.executionAt(first);
        final List<UnsafeBuffer> expected = whole.reports(from, null, 0);
        final List<UnsafeBuffer> reports = kept.reports(from, kept.snapshots(), 0);
        int unknown = 0;
        assertThat(reports).hasSameSizeAs(expected);
        for (int i = 0; i < reports.size(); i++) {
            if (!reports.get(i).equals(expected.get(i))) {
                unknown++;
                requireUnknownAtMost(new Report(reports.get(i)), new Report(expected.get(i)));
            }
        }
        assertThat(unknown).isLessThan(reports.size() / 5);
    }

    private static void requireUnknownAtMost(final Report report, final Report expected) {
        final boolean known = report.header.account() != ExecutionReportDecoder.accountNullValue();
        assertThat(known ? report.header.account() : expected.header.account()).isEqualTo(expected.header.account());
        assertThat(report.order.leavesQuantity())
            .isIn(expected.order.leavesQuantity(), ReportedOrderDecoder.leavesQuantityNullValue());
        assertThat(report.order.executedQuantity())
            .isIn(expected.order.executedQuantity(), ReportedOrderDecoder.executedQuantityNullValue());
        assertThat(report.header.executionId()).isEqualTo(expected.header.executionId());
        assertThat(report.header.orderId()).isEqualTo(expected.header.orderId());
        assertThat(report.header.participant()).isEqualTo(expected.header.participant());
        assertThat(report.header.execType()).isEqualTo(expected.header.execType());
    }

    @Test
    void shouldRefuseWhatWasDeletedAndSayFromWhereThereIsMore() {
        final List<String> refusals = new ArrayList<>();
        final List<Long> told = new ArrayList<>();
        final DropCopyReceiver[] receiver = new DropCopyReceiver[1];
        final long oldest = kept.executionAt(first);
        try (JournalReader reader = kept.reader()) {
            final DropCopyPublisher publisher = new DropCopyPublisher(reader, kept.snapshots(),
                (buffer, offset, length) -> receiver[0].onMessage(buffer, offset, length, 0));
            for (final long from : new long[] {oldest - 1, oldest}) {
                receiver[0] = new DropCopyReceiver(from, MarketHours.FIRM, 0, 0, 1, 1, new DropCopyListener() {
                    @Override
                    public void onExecutionReport(final ExecutionReportDecoder report) {
                        told.add(report.executionId());
                    }

                    @Override
                    public void onRefused(final DropCopyRefusedDecoder refusal, final long firstExecutionId) {
                        refusals.add(refusal.result() + " before " + firstExecutionId);
                    }
                }, (buffer, offset, length) ->
                    publisher.onRequest(buffer, offset, length, MarketHours.FIRM));
                receiver[0].poll(0);
                publisher.poll(Integer.MAX_VALUE);
                assertThat(refusals).containsExactly("FORGOTTEN before " + oldest);
                assertThat(told.isEmpty()).isEqualTo(from < oldest);
            }
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldPassOverADamagedSnapshotAndSayWhatIsMissing() throws IOException {
        final Path damaged = Files.createDirectories(directory.resolve("damaged"));
        for (final Path file : files(kept.snapshots())) {
            final byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length / 2] ^= 1;
            Files.write(damaged.resolve(file.getFileName()), bytes);
        }
        final long from = whole.executionAt(snapshot + 1);
        assertThatThrownBy(() -> kept.reports(from, damaged, 0)).isInstanceOf(EverbookException.class)
            .hasMessageContaining("no snapshot in " + damaged);
        assertThatThrownBy(() -> kept.reports(from, null, 0)).isInstanceOf(EverbookException.class)
            .hasMessageContaining("no directory of snapshots was given");

        final Path file = files(kept.snapshots()).get(0);
        Files.copy(file, damaged.resolve("snapshot-99999999999999999999.everbook"));
        assertThat(kept.reports(from, damaged, 0)).isEqualTo(whole.reports(from, null, 0));
    }

    private static List<Path> files(final Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".everbook")).toList();
        }
    }

    private static final class Report {
        private final ExecutionReportDecoder header = new ExecutionReportDecoder();
        private final ReportedOrderDecoder order = new ReportedOrderDecoder();

        private Report(final UnsafeBuffer message) {
            final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
            header.wrapAndApplyHeader(message, 0, messageHeader);
            order.wrapAndApplyHeader(
                message, MessageHeaderDecoder.ENCODED_LENGTH + messageHeader.blockLength(), messageHeader);
        }
    }
}
