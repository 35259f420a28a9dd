package io.everbook.api.wallet;

import io.everbook.api.Bytes32;
import io.everbook.api.Withdrawal;
import io.everbook.api.Xxh64;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class FileWalletLogTest {
    private static final int BLOCK = 256;
    private static final Receipt DEPOSIT = Receipt.deposit("c".repeat(128), Bytes32.parse("tx"), 5, 2, 1_000);
    private static final List<WalletEntry> ENTRIES = List.of(DEPOSIT,
        new WalletEntry.Claim(new Withdrawal(new UUID(8, 9), 5, 2, 100, 1, 7, Bytes32.parse("address"), true)),
        new WalletEntry.Settlement(2, true, Bytes32.parse("payment")), DEPOSIT.reversal("2"));

    private Path file;
    private byte[] bytes;

    @BeforeEach
    void writeTheLog(@TempDir final Path directory) throws IOException {
        file = directory.resolve("wallet.log");
        try (FileWalletLog log = FileWalletLog.open(file, 7)) {
            ENTRIES.forEach(entry -> log.append(log.lastEntry() + 1, 0, entry));
            log.raiseGeneration(33);
            log.raiseGeneration(32);
        }
        bytes = Files.readAllBytes(file);
    }

    @Test
    void shouldKeepItsStoredFormat() {
        assertThat(Xxh64.hash(new UnsafeBuffer(bytes), 0, bytes.length, 0)).isEqualTo(-8942403627810852719L);
    }

    @Test
    void shouldRecoverEverythingAndRefuseAStaleWriter() {
        try (FileWalletLog log = FileWalletLog.open(file, 7)) {
            assertThat(List.of(log.append(4, 33, DEPOSIT), log.append(6, 33, DEPOSIT), log.append(5, 0, DEPOSIT)))
                .containsOnly(false);
            assertThat(entries(log)).isEqualTo(ENTRIES);
            assertThat(log.generation()).isEqualTo(33);
            assertThat(List.of(log.find(DEPOSIT.reference(), false), log.find(DEPOSIT.reference(), true),
                log.find(Bytes32.parse("payment"), false))).containsExactly(1L, 4L, 0L);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 200, 255})
    void shouldReplaceATornTail(final int missing) throws IOException {
        final byte[] torn = Arrays.copyOf(bytes, bytes.length - missing);
        for (final byte[] content : List.of(torn, Arrays.copyOf(torn, bytes.length))) {
            Files.write(file, content);
            try (FileWalletLog log = FileWalletLog.open(file, 7)) {
                assertThat(entries(log)).isEqualTo(ENTRIES.subList(0, 3));
                log.append(4, 33, ENTRIES.get(3));
                assertThat(log.find(DEPOSIT.reference(), true)).isEqualTo(4);
            }
            assertThat(file).hasBinaryContent(bytes);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldSurviveOneTornHeader(final int copy) throws IOException {
        bytes[copy * BLOCK + 9] ^= 1;
        Files.write(file, bytes);
        try (FileWalletLog log = FileWalletLog.open(file, 7)) {
            assertThat(log.generation()).isEqualTo(33);
        }
    }

    @Test
    void shouldRefuseAWrongOrDamagedFileAndLeaveItUnchanged() throws IOException {
        assertRefused(bytes, 8, "belongs to channel 7: expected channel 8");
        assertRefused(bytes, 0, "the channel is 0: expected 1 to 1023");
        assertRefused(new byte[] {'x'}, 7, "has no valid header");
        bytes[4 * BLOCK + 20] ^= 1;
        assertRefused(bytes, 7, "is damaged at entry 3, offset 1024");
    }

    @Test
    void shouldAdmitReadersButNoSecondWriter() {
        try (FileWalletLog writer = FileWalletLog.open(file, 7);
            FileWalletLog reader = FileWalletLog.openReadOnly(file)) {
            assertThatThrownBy(() -> FileWalletLog.open(file, 7)).hasMessageContaining("is in use");
            assertThatThrownBy(() -> reader.append(5, 33, DEPOSIT)).hasMessageContaining("only for reading");
            assertThat(writer.append(5, 33, ENTRIES.get(1))).isTrue();
            assertThat(entries(reader)).isEqualTo(ENTRIES);
            assertThat(reader.channel()).isEqualTo(7);
        }
    }

    @Test
    void shouldAcceptTheChannelsFrom1To1023() {
        for (final int channel : List.of(1, 1_023)) {
            final Path path = file.resolveSibling("log" + channel);
            FileWalletLog.open(path, channel).close();
            try (FileWalletLog log = FileWalletLog.openReadOnly(path)) {
                assertThat(List.of(log.channel(), log.generation(), log.lastEntry())).containsExactly(channel, 0, 0L);
            }
        }
        assertThatThrownBy(() -> FileWalletLog.open(file, 1_024)).hasMessageContaining("expected 1 to 1023");
    }

    @Test
    void shouldStartAgainIfTheFirstHeaderWasNeverWritten() throws IOException {
        Files.write(file, new byte[BLOCK]);
        try (FileWalletLog log = FileWalletLog.open(file, 8)) {
            assertThat(log.channel()).isEqualTo(8);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldUseTheNewerHeaderAfterACrashBetweenTheCopies(final int old) throws IOException {
        try (FileWalletLog log = FileWalletLog.open(file, 7)) {
            log.raiseGeneration(64);
        }
        final byte[] raised = Files.readAllBytes(file);
        System.arraycopy(bytes, old * BLOCK, raised, old * BLOCK, BLOCK);
        Files.write(file, raised);
        try (FileWalletLog log = FileWalletLog.openReadOnly(file)) {
            log.raiseGeneration(64);
            assertThat(log.generation()).isEqualTo(64);
        }
    }

    @Test
    void shouldNameWhatCannotBeRead() {
        try (FileWalletLog log = FileWalletLog.openReadOnly(file)) {
            assertThatThrownBy(() -> log.read(0)).hasMessageContaining("has no entry 0: expected 1 to 4");
            assertThatThrownBy(() -> log.read(5)).hasMessageContaining("has no entry 5");
        }
        assertThatThrownBy(() -> FileWalletLog.openReadOnly(file.resolveSibling("missing")))
            .hasMessageContaining("cannot open the wallet log");
        assertThatThrownBy(() -> WalletEntry.decode(new byte[] {4})).hasMessageContaining("has the kind 4");
        assertThatThrownBy(() -> WalletEntry.decode(new byte[] {3, 0})).hasMessageContaining("truncated after 2 bytes");
    }

    @Test
    void shouldRefuseReceiptsThatCannotBeStored() {
        for (final String cursor : List.of("", "c".repeat(129), "é")) {
            assertThatThrownBy(() -> DEPOSIT.reversal(cursor)).hasMessageContaining("1 to 128 printable ASCII");
        }
        assertThatThrownBy(() -> Receipt.deposit("1", Bytes32.ZERO, 5, 2, 1)).hasMessageContaining("empty reference");
        assertThatThrownBy(() -> Receipt.deposit("1", DEPOSIT.reference(), 5, 0, 1)).hasMessageContaining("asset 0");
        assertThatThrownBy(() -> Receipt.deposit("1", DEPOSIT.reference(), 5, 1, 0)).hasMessageContaining("amount 0");
        assertThat(Receipt.deposit(" ~", DEPOSIT.reference(), 5, 1, 1).cursor()).isEqualTo(" ~");
    }

    @Test
    void shouldStoreAFailedPaymentAsFailed() {
        final WalletEntry failed = new WalletEntry.Settlement(2, false, Bytes32.ZERO);
        assertThat(WalletEntry.decode(failed.encode())).isEqualTo(failed);
    }

    @Test
    void shouldRefuseAWriterInAnotherProcess() throws IOException, InterruptedException {
        try (FileWalletLog writer = FileWalletLog.open(file, 7)) {
            // A backup reads every file, which releases a POSIX lock.
            Files.readAllBytes(file.resolveSibling("wallet.log.lock"));
            final Path output = file.resolveSibling("output");
            final Process second = new ProcessBuilder(ProcessHandle.current().info().command().orElseThrow(),
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", "-cp", System.getProperty("java.class.path"),
                SecondWriter.class.getName(), file.toString(), "" + writer.channel())
                .redirectErrorStream(true).redirectOutput(output.toFile()).start();

            assertThat(second.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(output).content().contains("is in use");
        }
    }

    @Test
    void shouldNotOverwriteTheEntryOfASecondWriter() throws IOException {
        Files.write(file, Arrays.copyOf(bytes, bytes.length - BLOCK));
        try (FileWalletLog log = FileWalletLog.open(file, 7)) {
            Files.write(file, bytes);

            assertThatThrownBy(() -> log.append(4, 33, DEPOSIT)).hasMessageContaining("has a second writer");
            assertThatThrownBy(() -> log.read(1)).hasMessageContaining("is closed");
        }
        assertThat(file).hasBinaryContent(bytes);
    }

    @Test
    void shouldAppendOnAnInterruptedThread() {
        try (FileWalletLog log = FileWalletLog.open(file, 7)) {
            Thread.currentThread().interrupt();
            assertThat(log.append(5, 33, ENTRIES.get(1))).isTrue();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    /** Opens a log for writing. */
    static final class SecondWriter {
        private SecondWriter() {
        }

        public static void main(final String[] args) {
            FileWalletLog.open(Path.of(args[0]), Integer.parseInt(args[1])).close();
        }
    }

    private void assertRefused(final byte[] content, final int channel, final String message) throws IOException {
        Files.write(file, content);
        assertThatThrownBy(() -> FileWalletLog.open(file, channel)).hasMessageContaining(message);
        assertThat(file).hasBinaryContent(content);
    }

    private static List<WalletEntry> entries(final WalletLog log) {
        final List<WalletEntry> entries = new ArrayList<>();
        while (entries.size() < log.lastEntry()) {
            entries.add(log.read(entries.size() + 1));
        }
        return entries;
    }
}
