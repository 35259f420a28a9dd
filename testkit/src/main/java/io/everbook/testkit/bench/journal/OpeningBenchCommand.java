package io.everbook.testkit.bench.journal;

import com.sun.management.ThreadMXBean;
import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.cli.support.SystemCommand;
import io.everbook.journal.JournalForce;
import io.everbook.journal.JournalReader;
import io.everbook.journal.JournalWriter;
import io.everbook.testkit.bench.cluster.FirstOrders;
import io.everbook.testkit.bench.support.Machine;
import io.everbook.testkit.bench.support.Timed;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Workspace;
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Implements {@code everbook bench opening}. It measures the {@link FirstOrders} on three sites. It also measures how
 * long a journal takes to recover from a power cut, to open, and to return its last sequence during writes, at three
 * sizes and with 1,000 files.
 */
@Command(
    name = "opening",
    description = "Measure the first orders on three sites, with and without warm-up. Then measure how long a journal"
        + " takes to recover from a power cut, to open, and to return its last sequence: with a hundredth, a tenth and"
        + " all of --records, and with 1,000 files.")
public final class OpeningBenchCommand implements Callable<Integer> {
    private static final int[] PARTS = {100, 10, 1};
    private static final int FILES = 8;
    private static final int MANY_FILES = 1_000;
    private static final int QUESTIONS = 200;
    private static final int PRECISION = 3;
    private static final int KB_SHIFT = 10;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private enum Part { SITES, JOURNAL }

    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Option(names = "--records", paramLabel = "N", defaultValue = "50000000",
        description = "Records in the largest journal (default: ${DEFAULT-VALUE}).")
    private long records;

    @Option(names = "--torn", paramLabel = "N", defaultValue = "300000",
        description = "Records that are not yet synced at the power cut (default: ${DEFAULT-VALUE}).")
    private long torn;

    @Option(names = "--only", paramLabel = "PART",
        description = "Run only one part: ${COMPLETION-CANDIDATES} (default: both).")
    private Part only;

    @Option(names = "--warm-up", paramLabel = "MS", defaultValue = "3000",
        description = "Value of site.warmUp in milliseconds (default: ${DEFAULT-VALUE}).")
    private int warmUpMs;

    @Option(names = "--dir", paramLabel = "DIR",
        description = "Directory on the disk to measure (default: a temporary directory).")
    private Path directory;

    public OpeningBenchCommand() {
    }

    @Override
    public Integer call() throws IOException {
        OptionRange.positive(spec, "--records", "--torn", "--warm-up");
        Machine.describe(report);
        if (only != Part.JOURNAL) {
            FirstOrders.measure(report, warmUpMs);
        }
        if (only != Part.SITES) {
            measureJournal();
        }
        report.end();
        return ExitCode.DONE;
    }

    private void measureJournal() {
        final Workspace workspace = new Workspace("bench-opening", directory);
        try {
            for (final int part : PARTS) {
                measure("records" + records / part, workspace, records / part, FILES);
            }
            measure("manyFiles", workspace, records / PARTS[0], MANY_FILES);
        } finally {
            workspace.removeFiles();
            workspace.removeTemporary();
            workspace.removeMemory();
        }
    }

    private void measure(final String name, final Workspace workspace, final long count, final int files) {
        final Path journal = workspace.disk().resolve("journal");
        final long recordsAFile = Math.max(1, count / files);
        write(journal, count, recordsAFile);
        JournalForce.all(journal);
        final Map<String, Object> figures = new LinkedHashMap<>();
        open("mend", figures, journal, count);
        open("open", figures, journal, count);
        final Histogram opened = new Histogram(PRECISION);
        final Histogram asked = new Histogram(PRECISION);
        final Histogram running = new Histogram(PRECISION);
        try (ChildProcess writer = BusyWriter.start(journal, count, recordsAFile, workspace.logs())) {
            ask(journal, opened, asked, running);
            if (!writer.isAlive()) {
                throw new EverbookException("the writer exited while the readers were being measured");
            }
        }
        figures.put("openReader", Timed.described(opened));
        figures.put("lastSequence", Timed.described(asked));
        figures.put("lastSequenceRunning", Timed.described(running));
        IoUtil.delete(journal.toFile(), false);
        report.field(name, figures);
        report.line("%,11d records in %,d files: %s", count, files, figures);
    }

    private void write(final Path journal, final long count, final long recordsAFile) {
        final long behind = Math.min(torn, recordsAFile);
        SystemCommand.run(new JavaCommand().of(GrownJournal.class.getName(), journal.toString(), "1",
            Long.toString(recordsAFile), Long.toString(count - behind), Long.toString(behind))
            .toArray(String[]::new));
    }

    /** Opens the journal under a new boot id, and records the time taken and the memory allocated. */
    private static void open(
        final String name, final Map<String, Object> figures, final Path journal, final long count) {
        final long allocated = THREADS.getCurrentThreadAllocatedBytes();
        final long startNs = System.nanoTime();
        try (JournalWriter writer = JournalWriter.open(GrownJournal.config(journal, 2))) {
            figures.put(name + "Ms",
                Timed.rounded((System.nanoTime() - startNs) / (double) TimeUnit.MILLISECONDS.toNanos(1)));
            figures.put(name + "AllocatedKb", (THREADS.getCurrentThreadAllocatedBytes() - allocated) >> KB_SHIFT);
            if (writer.lastSequence() != count) {
                throw new EverbookException("of " + count + " records, the journal contains " + writer.lastSequence());
            }
        }
    }

    /**
     * Measures opening a reader and reading the last sequence while another process appends, the latter also without
     * CPU wait time. The first half of the samples is a warm-up.
     */
    private static void ask(
        final Path journal, final Histogram opened, final Histogram asked, final Histogram running) {
        for (int i = 0; i < 2 * QUESTIONS; i++) {
            if (i == QUESTIONS) {
                opened.reset();
                asked.reset();
                running.reset();
            }
            LockSupport.parkNanos(PAUSE_NS);
            final long startNs = System.nanoTime();
            try (JournalReader reader = JournalReader.open(journal)) {
                opened.recordValue(System.nanoTime() - startNs);
                final long waitedNs = CpuWait.ofThisThread();
                final long askNs = System.nanoTime();
                reader.lastSequence();
                final long tookNs = System.nanoTime() - askNs;
                asked.recordValue(tookNs);
                running.recordValue(Math.max(0, tookNs - (CpuWait.ofThisThread() - waitedNs)));
            }
        }
    }
}
