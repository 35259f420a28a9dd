package io.everbook.cli.journal;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Progress;
import io.everbook.cli.support.Report;
import io.everbook.embedded.EngineStart;
import io.everbook.embedded.JournalFault;
import io.everbook.embedded.JournalVerification;
import io.everbook.journal.JournalException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * {@code everbook journal verify} checks the checksum chain, replays every command, and compares the engine's state
 * with each snapshot. It can also compare the chain with another site's journal.
 */
@Command(
    name = "verify",
    description = "Verify a journal's checksum chain, and replay every command to check its recorded events. Reports"
        + " the first invalid record and exits with 1 if there is one.")
public final class JournalVerifyCommand implements Callable<Integer> {
    @Parameters(paramLabel = "DIR", description = "Journal directory, or an archive of it.")
    private Path directory;

    @Option(names = "--from", paramLabel = "SEQ",
        description = "Start from the newest snapshot before this sequence (default: start from the first record).")
    private long from;

    @Option(names = "--chain", paramLabel = "DIR",
        description = "Also compare the checksums with this journal of another site.")
    private Path chain;

    @Mixin
    private EngineSettings settings;

    @Mixin
    private Report report;

    private Schema schema;

    public JournalVerifyCommand() {
    }

    @Override
    public Integer call() {
        schema = Schema.load();
        final EngineStart start = settings.start(directory);
        final VerificationResult found = verify(start);
        start.passedOver().forEach(snapshot -> report.line("Skipped snapshot: %s", snapshot));
        report.field("valid", found == null);
        if (found == null) {
            report.line("The journal is valid.");
        } else {
            print(found);
        }
        report.end();
        return found == null ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private VerificationResult verify(final EngineStart start) {
        try (ReadableJournal journal = ReadableJournal.of(directory)) {
            final VerificationResult walked = walk(start, journal.directory());
            return chain == null ? walked : compare(walked, journal.directory());
        }
    }

    private VerificationResult walk(final EngineStart start, final Path journal) {
        try (JournalVerification verification = new JournalVerification(journal, start);
            Progress progress = report.progress("verify", Math.max(1, verification.lastSequence()))) {
            if (verification.firstSequence() == 0) {
                throw new EverbookException("there are no journal records in " + directory);
            }
            final long startNs = System.nanoTime();
            final JournalFault fault =
                verification.run(from, settings.skipped(), settings.snapshots(directory), progress::at);
            if (verification.isReplayFault()) {
                settings.requireKnown(fault.sequence());
            }
            print(verification, System.nanoTime() - startNs);
            return fault == null ? null : VerificationResult.of(fault, differences(verification));
        }
    }

    private Map<String, List<String>> differences(final JournalVerification verification) {
        if (verification.computed() == null) {
            return Map.of();
        }
        final DecodedRecord recorded = DecodedRecord.of(schema, verification.recorded());
        return recorded.computed(schema, verification.computed()).differences(recorded);
    }

    private VerificationResult compare(final VerificationResult walked, final Path journal) {
        final OtherSite other = new OtherSite(schema, journal, chain);
        final VerificationResult named = walked == null ? null : other.name(walked);
        try {
            return VerificationResult.first(named, other.difference());
        } catch (final JournalException e) {
            if (walked == null) {
                throw e;
            }
            return named;
        }
    }

    private void print(final JournalVerification verification, final long tookNs) {
        final long perSecond = verification.records() * TimeUnit.SECONDS.toNanos(1) / Math.max(1, tookNs);
        report.field("records", verification.records()).field("firstSequence", verification.firstSequence())
            .field("lastSequence", verification.lastSequence()).field("recordsPerSecond", perSecond)
            .field("statesCompared", verification.hashesCompared()).field("settings", settings.source());
        report.line("%d records verified and replayed (%d per second); engine settings: %s; %d snapshots compared.",
            verification.records(), perSecond, settings.source(),
            verification.hashesCompared());
        if (verification.engine() != null) {
            report.field("stateHash", Long.toHexString(verification.engine().fullHash()));
        }
    }

    private void print(final VerificationResult found) {
        final JournalFault fault = found.fault();
        report.field("fault", found.toJson());
        report.line("First invalid record: sequence %d, %s, offset %d", fault.sequence(), fault.file(), fault.offset());
        report.line("  %s", fault.what());
        if (fault.expected() != null) {
            report.line("  expected %s, found %s", fault.expected(), fault.found());
        }
        found.differences().forEach((field, values) ->
            report.line("  %s: expected %s, found %s", field, values.get(0), values.get(1)));
    }
}
