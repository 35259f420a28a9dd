package io.everbook.journal;

import io.everbook.api.JvmFlags;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * The operating system gives a process's lock back when the process closes any handle of the file: so others must find
 * it held after everything this process may do with it.
 */
@Timeout(120)
class OsLockTest {
    private static final String PORTABLE = "-D" + Platform.PORTABLE + "=true";

    @TempDir
    Path directory;

    @Test
    @Tag(Suite.MEDIUM)
    void shouldStayHeldForOthersWhenThisProcessTriesAgain() throws Exception {
        final Path file = directory.resolve("one.lock");
        try (OsLock lock = OsLock.tryAcquire(file)) {
            assertThat(lock).isNotNull();
            assertThat(OsLock.tryAcquire(file)).isNull();
            assertThat(OsLock.tryAcquire(directory.resolve("../" + directory.getFileName() + "/one.lock"))).isNull();
            assertThat(otherGets(file)).isFalse();
        }
        assertThat(otherGets(file)).isTrue();
        OsLock.tryAcquire(file).close();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldKeepARegisteredReaderLockedWhenItsPositionIsRead() throws Exception {
        final Path file = directory.resolve(RegisteredReaders.DIRECTORY).resolve("one.position");
        new SampleRecords().write(directory, 10);
        try (var reader = RegisteredReaders.open(directory, "one", 1)) {
            assertThat(reader.name()).isEqualTo("one");
            assertThat(RegisteredReaders.positions(directory)).hasSize(1);
            assertThat(otherGets(file.resolveSibling(file.getFileName() + PositionFile.LOCK_SUFFIX))).isFalse();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Tag(Suite.MEDIUM)
    void shouldStayHeldAgainstPosixLocksWhenThisProcessReadsTheFile() throws Exception {
        final Path file = directory.resolve("one.lock");
        try (OsLock lock = OsLock.tryAcquire(file)) {
            lock.recordOwner();
            assertThat(Files.readString(file)).isEqualTo(Long.toString(ProcessHandle.current().pid()));

            assertThat(other(file, PORTABLE)).contains("false");
        }
        try (FileChannel released = FileChannel.open(file, StandardOpenOption.WRITE)) {
            released.lock();
            assertThat(otherGets(file)).isFalse();
        }
    }

    @Test
    void shouldRespectAPortableLockWhoseFileWasReadUntilItsProcessEnds() throws Exception {
        final Path file = directory.resolve("one.lock");
        final Process holder = start(file, PORTABLE, "-Dhold=true");
        try (BufferedReader output = holder.inputReader()) {
            assertThat(output.lines().anyMatch("true"::equals)).isTrue();

            assertThat(OsLock.tryAcquire(file)).isNull();
            assertThat(OsLock.owner(file)).isEqualTo(Long.toString(holder.pid()));
            OsLock.tryAcquire(Files.copy(file, directory.resolve("backup.lock"))).close();
        } finally {
            holder.destroyForcibly().waitFor();
        }
        OsLock.tryAcquire(file).close();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Tag(Suite.MEDIUM)
    void shouldRefuseASecondWriterThoughTheLockFilesWereDeleted() throws Exception {
        try (JournalWriter writer = JournalWriter.open(SampleRecords.config(directory))) {
            deleteLockFiles();
            assertThat(other(directory)).contains("has a writer already");
            new SampleRecords().append(writer, 1, 3);
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldStopAWriterThatHasLostItsLockBeforeItOverwritesARecord() throws Exception {
        final SampleRecords records = new SampleRecords();
        try (JournalWriter writer = JournalWriter.open(SampleRecords.config(directory))) {
            records.append(writer, 1, 3);
            deleteLockFiles();
            other(directory, PORTABLE);

            assertThatThrownBy(() -> records.append(writer, 4, 4)).hasMessageContaining("a second writer has opened");
        }
        try (JournalReader reader = JournalReader.open(directory)) {
            assertThat(records.read(reader, 1)).isEqualTo(10);
        }
    }

    private void deleteLockFiles() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            files.filter(file -> file.toString().endsWith(".lock")).forEach(file -> file.toFile().delete());
        }
    }

    private static boolean otherGets(final Path file) throws IOException, InterruptedException {
        return other(file).contains("true");
    }

    private static String other(final Path file, final String... flags) throws IOException, InterruptedException {
        final Process other = start(file, flags);
        final String said = new String(other.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        assertThat(other.waitFor()).as(said).isZero();
        return said;
    }

    private static Process start(final Path file, final String... flags) throws IOException {
        final List<String> command = new ArrayList<>(JvmFlags.required());
        command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(flags));
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
            OsLockTest.class.getName(), file.toString()));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    /** Tries to get a lock and then reads its file, or tries to write ten records, in another process. */
    public static void main(final String[] args) throws IOException {
        final Path file = Path.of(args[0]);
        if (Files.isDirectory(file)) {
            System.out.println(catchThrowable(() -> new SampleRecords().write(file, 10)) + ".");
            return;
        }
        final OsLock lock = OsLock.tryAcquire(file);
        Files.readAllBytes(file);
        System.out.println(lock != null);
        if (Boolean.getBoolean("hold")) {
            System.in.read();
        }
    }
}
