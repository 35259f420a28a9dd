package io.everbook.journal;

import io.everbook.api.DefineInstrument;
import io.everbook.api.EventListener;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.Genesis;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * A snapshot has the journal forced to the disk, whatever the durability: what is missing of that after a power cut is
 * damage, not a torn end.
 */
@Tag(Suite.MEDIUM)
class SnapshotSyncTest {
    private static final int COMMANDS = 600;
    private static final int DAMAGED = 60;

    @TempDir
    Path directory;

    @Test
    void shouldRefuseAfterAPowerCutWhatASnapshotHadForced() throws IOException {
        final Path live = directory.resolve("live");
        final Path cut = directory.resolve("cut");
        final long forced;
        try (EmbeddedExchange exchange = open(live, 1)) {
            final TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, new EventListener() { });
            for (int i = 1; i <= COMMANDS; i++) {
                operator.submit(new DefineInstrument().instrument(i).tickSize(1).lotSize(1));
            }
            forced = exchange.sequence();
            exchange.snapshot().join();
            for (final String part : new String[] {"", "journal", "snapshots"}) {
                JournalCopy.of(live.resolve(part), cut.resolve(part));
            }
        }
        flipABit(QueueFiles.cycleFiles(cut.resolve("journal")).get(0));

        assertThatThrownBy(() -> open(cut, 2))
            .hasMessageContaining("can be read to sequence " + (DAMAGED - 1))
            .hasMessageContaining("synced to disk up to sequence " + forced);
    }

    private static void flipABit(final Path file) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            final long at = CycleScanTest.offset(file, DAMAGED) + RecordLayout.HEADER_LENGTH;
            bytes.seek(at);
            final int value = bytes.read();
            bytes.seek(at);
            bytes.write(value ^ 1);
        }
    }

    private static EmbeddedExchange open(final Path directory, final long boot) {
        return EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).bootId(boot).conclude());
    }
}
