package io.everbook.embedded;

import com.sun.management.ThreadMXBean;
import io.everbook.api.EverbookException;
import io.everbook.api.ExchangeListener;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.Reason;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class SnapshotFileTest {
    private final List<String> messages = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    @Test
    @Tag(Suite.SLOW)
    void shouldOpenFromASnapshotAboveTwoGibibytes() throws IOException {
        final int words = 230_000_000;
        assertThat(Files.size(snapshot(words))).isGreaterThan(1L << 31);

        try (EmbeddedExchange exchange = open(words)) {
            assertThat(((Counting) exchange.riskPolicy()).wordsRead).isEqualTo(words);
        }
        assertThat(messages).isEmpty();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRestoreWithoutACopyOfTheFileInMemory() throws IOException {
        final int words = 4_000_000;
        final Path file = snapshot(words);
        final EngineConfig engine = EngineFile.begun(engine(words), file.getParent());
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();

        final MatchingEngine restored = SnapshotFile.load(file).restore(engine);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(Files.size(file) / 2);
        assertThat(((Counting) restored.riskPolicy()).wordsRead).isEqualTo(words);
    }

    @Test
    void shouldNameTheFileWhereverItIsCutOrChanged() throws IOException {
        final Path file = snapshot(1);
        final byte[] whole = Files.readAllBytes(file);
        final int padding = whole.length - Long.BYTES - Integer.BYTES;
        for (int i = 0; i < whole.length; i++) {
            assertRefused(file, Arrays.copyOf(whole, i));
            if (i < padding || i >= padding + Integer.BYTES) {
                final byte[] changed = whole.clone();
                changed[i] ^= (byte) 0x80;
                assertRefused(file, changed);
            }
        }
        assertRefused(file, Arrays.copyOf(whole, whole.length + 1));
    }

    @Test
    void shouldFallBackToAnOlderSnapshotAndThenToTheJournalAndSaySo() throws IOException {
        final Path older = snapshot(5);
        final Path newer = snapshot(5);
        try (RandomAccessFile file = new RandomAccessFile(newer.toFile(), "rw")) {
            file.setLength(3L << 30);
        }
        try (EmbeddedExchange exchange = open(5)) {
            assertThat(((Counting) exchange.riskPolicy()).wordsRead).isEqualTo(5);
            assertThat(messages).singleElement().asString().contains(newer + " is damaged");
        }

        Files.delete(older);
        Files.createDirectory(older);
        try (EmbeddedExchange exchange = open(5)) {
            assertThat(exchange.sequence()).isGreaterThanOrEqualTo(SnapshotFile.sequenceOf(newer));
            assertThat(messages).last().asString().contains("cannot read the snapshot " + older);
        }
    }

    private static void assertRefused(final Path file, final byte[] content) throws IOException {
        Files.delete(file);
        Files.write(file, content);
        assertThatThrownBy(() -> SnapshotFile.load(file)).isInstanceOf(EverbookException.class)
            .hasMessageContaining(file + " is damaged");
    }

    private Path snapshot(final int words) {
        try (EmbeddedExchange exchange = open(words)) {
            exchange.logon(Genesis.OPERATOR_SESSION, new ExchangeListener() { }).close();
            return exchange.snapshot().join();
        }
    }

    private EmbeddedExchange open(final int words) {
        return EmbeddedExchange.open(
            EmbeddedConfig.builder().directory(directory).engine(engine(words)).messages(messages::add).conclude());
    }

    private static EngineConfig engine(final int words) {
        return EngineConfig.builder().maxOrders(1 << 10).risk("COUNTING", balances -> new Counting(words)).conclude();
    }

    /** Makes a snapshot of any size without holding it in memory. */
    private static final class Counting implements RiskPolicy {
        private final int words;
        private int wordsRead;

        Counting(final int words) {
            this.words = words;
        }

        @Override
        public Reason judge(final RiskOrder order) {
            return Reason.NONE;
        }

        @Override
        public int reservedAsset(final RiskOrder order) {
            return 1;
        }

        @Override
        public long reserve(final RiskOrder order) {
            return 0;
        }

        @Override
        public void settle(final RiskOrder order, final long price, final long quantity) {
        }

        @Override
        public void write(final LongConsumer out) {
            LongStream.range(0, words).forEach(out);
        }

        @Override
        public void read(final LongSupplier in) {
            while (wordsRead < words && in.getAsLong() == wordsRead) {
                wordsRead++;
            }
        }
    }
}
