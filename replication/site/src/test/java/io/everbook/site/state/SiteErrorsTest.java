package io.everbook.site.state;

import io.aeron.archive.client.ArchiveEvent;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.client.ClusterException;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.TimeoutException;
import io.everbook.logging.Log;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class SiteErrorsTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final List<Integer> halts = new ArrayList<>();
    private final DeletedLog deleted = new DeletedLog();
    private final SiteErrors errors =
        new SiteErrors("consensus module", Log.to(new PrintStream(printed)), halts::add, deleted);

    @Test
    void shouldLetNobodyWriteLinesOfHisOwnIntoTheLog() {
        errors.onError(new IllegalStateException("no such channel\nFATAL the exchange is over\u001b[2J"));

        assertThat(printed.toString().lines()).noneMatch(line -> line.startsWith("FATAL"));
        assertThat(printed.toString()).contains("no such channel\\u000aFATAL").doesNotContain("\u001b");
    }

    @Test
    void shouldTellAllThatAnErrorCarriesAndEndWhereCausesGoInACircle() {
        final Exception cause = new IOException("the disk is away");
        final Exception error = new IllegalStateException("no record", cause);
        cause.initCause(error);
        error.addSuppressed(new IOException("and can't be closed"));

        errors.onError(error);

        assertThat(printed.toString()).contains(
            "Suppressed: java.io.IOException: and can't be closed", "Caused by: java.io.IOException: the disk is away");
    }

    @Test
    void shouldOnlyWarnWhenAnOutgoingConnectionFindsTheInterfaceDown() {
        for (final int port : List.of(0, 9010)) {
            errors.onError(new AeronException("channel error: aeron:udp?endpoint=10.0.0.2:" + port + "|term-length=64k",
                new BindException("Cannot assign requested address")));
        }

        assertThat(printed.toString().lines().limit(2).map(line -> line.split(" ")[0]))
            .containsExactly("WARN", "ERROR");
    }

    @Test
    void shouldOnlyWarnWhenItsOwnSessionTimesOutDuringAChangeOfLeader() {
        errors.onError(new TimeoutException("failed to add new leader ingress publication (leaderMemberId=1)"));

        assertThat(printed.toString().lines()).singleElement().asString().startsWith("WARN");
    }

    @Test
    void shouldOnlyWarnWhenAnotherSiteAbandonsACopyOfTheLog() {
        errors.onError(at("io.aeron.archive.ReplaySession", "no connection established for replayChannel=aeron:udp"));
        errors.onError(new ArchiveEvent("response publication is closed: x", AeronException.Category.ERROR));
        errors.onError(new ClusterException("log replication failed to stop"));
        assertThat(printed.toString().lines()).hasSize(3).allMatch(line -> line.startsWith("WARN"));

        errors.onError(at("io.aeron.cluster.LogAdapter", "response publication is closed"));
        assertThat(halts).containsExactly(1);
    }

    @Test
    void shouldHaltWhereAMessageOfTheLogWouldBeSkipped() {
        for (final String reader : List.of(
            "io.aeron.cluster.LogAdapter", "io.aeron.cluster.service.BoundedLogAdapter")) {
            errors.onError(at(reader, AeronException.Category.ERROR));
        }

        assertThat(halts).containsExactly(1, 1);
        assertThat(printed.toString()).contains("FATAL ", "the log cannot be read", "--seed-from");
    }

    @Test
    void shouldHaltWhereTheRecordingOfTheLogEndsTooEarly() {
        errors.onError(at("io.aeron.archive.ReplaySession", "unexpected end of recording at position=12935232"));
        errors.onError(at("io.aeron.archive.ReplaySession", "no connection established for replayChannel=aeron:ipc"));

        assertThat(halts).containsExactly(1);
        assertThat(printed.toString()).contains("FATAL ", "the log cannot be read", "--seed-from");
    }

    @Test
    void shouldHaltWhereAFragmentOfTheLogIsNotWhatWasRecorded() {
        errors.onError(at("io.aeron.archive.ReplaySession", "CRC checksum mismatch at position=4096: recorded "));

        assertThat(halts).containsExactly(1);
        assertThat(printed.toString()).contains("FATAL ", "its recording is damaged", "position=4096");
    }

    @Test
    void shouldGoOnWhereAnotherSiteAsksForWhatIsDeletedOfTheLog() {
        deleted.below(3, 131_072);

        errors.onError(missing("3-65536.rec"));
        assertThat(halts).isEmpty();
        assertThat(printed.toString()).startsWith("WARN ").contains("3-65536.rec").doesNotContain("FATAL ");

        errors.onError(missing("3-131072.rec"));
        errors.onError(missing("4-65536.rec"));
        assertThat(halts).containsExactly(1, 1);
    }

    @Test
    void shouldGoOnWhereAReplayOfWhatIsDeletedIsRefused() {
        errors.onError(at("io.aeron.archive.client.AeronArchive",
            ArchiveException.buildReplayBeforeStartErrorMsg(3, 65_536, 131_072)));
        errors.onError(at("io.aeron.archive.ReplaySession", "recording segment file not created, recordingId=3"));

        assertThat(halts).isEmpty();
    }

    @Test
    void shouldHaltWhereTheLogCannotGoOnForAFileThatIsThere() {
        errors.onError(at("io.aeron.archive.RecordingWriter", "segment file already exists: 0-16777216.rec"));

        assertThat(halts).containsExactly(1);
        assertThat(printed.toString()).contains("FATAL ", "its recording is damaged", "--seed-from");
    }

    @Test
    void shouldHaltWhereTheServiceMissedAPartOfTheLog() {
        errors.onError(new ClusterException(
            "Cluster log must be contiguous for joining image: expectedPosition=96 joinPosition=1056"));

        assertThat(halts).containsExactly(1);
        assertThat(printed.toString()).contains("FATAL ", "Restart the site", "expectedPosition=96");
    }

    @Test
    void shouldHaltWhereTheDiskTakesNoMoreOfTheLog() {
        final ArchiveException error =
            new ArchiveException("Read-only file system", new IOException("Read-only file system"), 0);
        error.setStackTrace(stack("io.aeron.archive.RecordingWriter"));
        errors.onError(error);

        assertThat(halts).containsExactly(1);
        assertThat(printed.toString())
            .containsPattern("FATAL .*the log cannot be recorded.*Fix the following disk error.*Read-only");
    }

    @Test
    void shouldAskForRoomWhereASnapshotHasNone() {
        final ArchiveException error =
            new ArchiveException("low storage threshold=134217728 <= usableSpace=262144", ArchiveException.GENERIC);
        error.setStackTrace(stack("io.aeron.cluster.service.BoundedLogAdapter"));
        errors.onError(error);

        assertThat(halts).containsExactly(1);
        assertThat(printed.toString()).contains("FATAL ", "Free disk", "usableSpace=262144").doesNotContain("damaged");
    }

    @Test
    void shouldNotAdviseSeedingWhenSharedMemoryIsFull() {
        for (final Throwable error : List.of(new AeronException("insufficient usable storage for new log of length=1"),
            new InternalError("a fault occurred in a recent unsafe memory access operation"))) {
            error.setStackTrace(stack("io.aeron.cluster.service.BoundedLogAdapter"));
            errors.onError(error);
        }

        assertThat(halts).containsExactly(1, 1);
        assertThat(printed.toString()).contains("site.aeronDir").doesNotContain("damaged", "--seed-from");
    }

    @Test
    void shouldHaltWhereNoMoreFilesCanBeOpened() {
        final FileSystemException refused = new FileSystemException("1.logbuffer", null, "Too many open files");
        errors.onError(new UncheckedIOException(refused));
        errors.onError(new AeronException("Failed to map log buffer", refused, AeronException.Category.ERROR));

        assertThat(halts).containsExactly(1, 1);
        assertThat(printed.toString()).contains("FATAL ", "ulimit -n", "1.logbuffer");
    }

    @Test
    void shouldCloseTheArchiveWithoutTakingThatForAFailure() {
        final ArchiveException error = new ArchiveException(
            "file closed by interrupt, recording aborted", new ClosedByInterruptException(), 0);
        error.setStackTrace(stack("io.aeron.archive.RecordingWriter"));
        errors.onError(error);

        assertThat(halts).isEmpty();
    }

    @Test
    void shouldGoOnAfterAnErrorElsewhereAndAWarning() {
        errors.onError(at("io.aeron.cluster.Election", AeronException.Category.ERROR));
        errors.onError(at("io.aeron.cluster.LogAdapter", AeronException.Category.WARN));

        assertThat(halts).isEmpty();
        assertThat(printed.toString()).contains("ERROR ", "WARN ").doesNotContain("FATAL ");
    }

    @Test
    void shouldNotFillTheDiskWithWhatRepeatsItself() {
        for (int i = 0; i < 10_000; i++) {
            errors.onError(new ClusterException("the same again", AeronException.Category.WARN));
        }
        errors.onError(new OutOfMemoryError("the last"));

        assertThat(printed.toString().lines().filter(line -> line.startsWith("WARN ")))
            .hasSizeBetween(100, 110);
        assertThat(printed.toString()).contains("the last");
        assertThat(halts).containsExactly(1);
    }

    private static ClusterException at(final String className, final AeronException.Category category) {
        final ClusterException error = new ClusterException("expected schemaId=111, actual=0", category);
        error.setStackTrace(stack(className));
        return error;
    }

    private static ArchiveException at(final String className, final String message) {
        final ArchiveException error = new ArchiveException(message);
        error.setStackTrace(stack(className));
        return error;
    }

    private static ArchiveException missing(final String segment) {
        return at("io.aeron.archive.ReplaySession",
            "recording segment not found, recordingId=3, replaySessionId=7, segmentFile=" + segment);
    }

    private static StackTraceElement[] stack(final String className) {
        return new StackTraceElement[] {new StackTraceElement(className, "onMessage", "Log.java", 203)};
    }
}
