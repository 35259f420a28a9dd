package io.everbook.cli.backup;

import io.everbook.api.Epoch;
import io.everbook.api.EverbookException;
import io.everbook.cli.journal.TimeArgument;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.files.AtomicFiles;
import io.everbook.site.KnownSites;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.Origin;
import io.everbook.site.generation.SyncedFile;
import io.everbook.site.protocol.History;
import io.everbook.site.protocol.JournalEnd;
import io.everbook.site.protocol.LogPosition;
import io.everbook.site.protocol.Restoration;
import io.everbook.site.state.Roster;
import io.everbook.site.state.SiteDirectory;
import org.agrona.IoUtil;
import org.agrona.concurrent.SystemEpochNanoClock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** {@code everbook restore} fills an empty directory from a backup, and founds the generation that continues it. */
@Command(
    name = "restore",
    description = "Restore one site from a backup, as the only member of a new generation. Everything after the"
        + " backup's last record is lost. Exits with 1 and changes nothing if the restore is refused.")
public final class RestoreCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--config", paramLabel = "FILE",
        description = "Configuration file of a site on this machine, whose directory must be empty.")
    private Path config;

    @Option(names = "--dir", paramLabel = "DIR",
        description = "New directory for an embedded exchange, instead of --config. No generation is started.")
    private Path directory;

    @Option(names = "--from", paramLabel = "TARGET", required = true,
        description = "The backup: a directory, or s3://BUCKET/PREFIX.")
    private String from;

    @Option(names = "--branch", paramLabel = "ID",
        description = "The history to restore, from 'everbook backup branches' (default: the obvious one, if any).")
    private String branch;

    @Option(names = "--to-sequence", paramLabel = "N", description = "Last record to keep (default: the newest).")
    private Long toSequence;

    @Option(names = "--to-time", paramLabel = "TIME", converter = TimeArgument.Converter.class,
        description = "Keep the records up to this time, such as 2026-03-01T09:30:00Z.")
    private TimeArgument toTime;

    @Option(names = "--from-newest-snapshot",
        description = "Skip the records before the newest snapshot, to save time or because they are damaged.")
    private boolean fromNewestSnapshot;

    @Option(names = "--journal-only",
        description = "Fill the directory of a further site with the records, and start no generation. The site then"
            + " joins the running exchange. Use it after --from-newest-snapshot to get the older records back.")
    private boolean isJournalOnly;

    @Option(names = "--after-generation", paramLabel = "N",
        description = "The highest generation that was ever in service. Nothing is then written to the target"
            + " (default: leave a gap after the backup's generation, and record the new one in the target).")
    private Integer afterGeneration;

    @Option(names = "--force", description = "Restore to a point below the safe mark, or although a site is running.")
    private boolean force;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "from a backup",
        description = "Reason for the restore. It is recorded in the log and shown by 'everbook audit'.")
    private String reason;

    @Mixin
    private TargetOptions target;

    @Mixin
    private Report report;

    public RestoreCommand() {
    }

    @Override
    public Integer call() {
        require(config != null || directory != null, "Specify --config FILE or --dir DIR.");
        require(toSequence == null || toTime == null, "Specify --to-sequence or --to-time, but not both.");
        require(afterGeneration == null || afterGeneration >= 0 && afterGeneration <= Epoch.GENERATION_MAX,
            "--after-generation is " + afterGeneration + "; expected 0 to " + Epoch.GENERATION_MAX);
        require(!isJournalOnly || directory == null, "--journal-only needs --config instead of --dir.");
        try {
            if (isJournalOnly) {
                restoreJournal(SiteConfig.load(config), open(target.open(from)));
            } else if (directory == null) {
                restoreSite(SiteConfig.load(config), target.open(from));
            } else {
                restoreEmbedded(open(target.open(from)));
            }
            report.field("done", true).end();
            return ExitCode.DONE;
        } catch (final DamagedBackupException ex) {
            report.field("missingFrom", ex.first()).field("missingTo", ex.last());
            return refuse(ex);
        } catch (final BranchException ex) {
            report.field("branches", ex.branches());
            return refuse(ex);
        } catch (final RestoreChecks.Refusal ex) {
            return refuse(ex);
        } catch (final IOException ex) {
            throw new EverbookException("cannot write the restored files: " + ex, ex);
        }
    }

    private Backup open(final ObjectStore store) {
        final Backup backup = Backup.open(store, branch, lastSequence(), lastTimeNs());
        backup.describe(report);
        return backup;
    }

    private long lastSequence() {
        return toSequence == null ? Long.MAX_VALUE : toSequence;
    }

    private long lastTimeNs() {
        return toTime == null ? Long.MAX_VALUE : toTime.timeNs();
    }

    private List<History> parse(final List<String> histories) {
        return histories.stream().map(text -> History.parse("a history in " + from, text)).toList();
    }

    private void restoreSite(final SiteConfig site, final ObjectStore store) throws IOException {
        final Attribution attribution = new Attribution("", (force ? "forced restore: " : "restore: ") + reason);
        final Backup backup = open(store);
        site.engine().requirePolicies();
        RestoreChecks.requireSameEngine(site.engine(), backup.engine());
        final List<History> own = new ArrayList<>(parse(backup.histories()));
        final List<History> others = new ArrayList<>(RestoreLog.read(store));
        others.addAll(parse(backup.historiesOfAllBranches()));
        try (RestoreDirectory files = new RestoreDirectory(site.directory())) {
            final Path draft = files.begin();
            if (!force) {
                RestoreChecks.requireNoSurvivor(site);
            }
            final Backup.Unpacked end = unpack(backup, draft);
            own.add(History.read(name -> SyncedFile.read(draft.resolve(name)), from));
            final Restoration restoration = new Restoration(
                site.member(), new JournalEnd(end.generation(), end.sequence(), end.checksum(), LogPosition.START),
                own, others);
            final History next = restoration.next(
                afterGeneration == null ? restoration.highestPossible() : afterGeneration, end.engine().outage(),
                attribution, SystemEpochNanoClock.INSTANCE.nanoTime()).with(Origin.of(backup.engine(), site.engine()));
            final String file = Restoration.write(
                next, end.engine().outage(), (name, text) -> SyncedFile.write(draft.resolve(name), text));
            replaceList(site, draft.resolve(KnownSites.FILE), next);
            if (afterGeneration == null) {
                RestoreLog.append(store, next);
            }
            files.commit();
            print(backup, end);
            print(site, next.generation(), site.directory().resolve(file));
        }
    }

    /** The site learns its generation and the list of sites from the others, as an empty site does. */
    private void restoreJournal(final SiteConfig site, final Backup backup) throws IOException {
        site.engine().requirePolicies();
        RestoreChecks.requireSameEngine(site.engine(), backup.engine());
        try (RestoreDirectory files = new RestoreDirectory(site.directory())) {
            final Path draft = files.begin();
            final Backup.Unpacked end = backup.unpack(draft, lastSequence(), lastTimeNs(), fromNewestSnapshot);
            for (final String name : List.of("history", "generation", KnownSites.FILE)) {
                Files.deleteIfExists(draft.resolve(name));
            }
            files.commit();
            report.field("site", site.name()).field("firstSequence", end.firstSequence())
                .field("lastSequence", end.sequence())
                .line("%s holds sequences %d to %d. Start it, and it fetches the later ones from the other sites.",
                    site.name(), end.firstSequence(), end.sequence());
        }
    }

    private static void replaceList(final SiteConfig site, final Path file, final History next) {
        SyncedFile.read(file).lines().findFirst().map(SiteList::parse).ifPresent(old -> SyncedFile.write(file,
            new SiteList(Restoration.listNumber(old.number(), next), site.configuredSites()).render() + '\n'));
    }

    /** The directory appears only when it is complete, because an embedded exchange opens whatever it finds. */
    private void restoreEmbedded(final Backup backup) throws IOException {
        require(backup.histories().isEmpty(), from + " is the backup of a site; restore it with --config.");
        require(Files.notExists(directory), "--dir is " + directory + ", which exists; expected a new directory.");
        final Path parent = Files.createDirectories(directory.toAbsolutePath().getParent());
        final Path draft = Files.createTempDirectory(parent, SiteDirectory.RESTORING);
        try {
            final Backup.Unpacked end = unpack(backup, draft);
            AtomicFiles.commit(draft, directory);
            print(backup, end);
        } finally {
            IoUtil.delete(draft.toFile(), true);
        }
    }

    private Backup.Unpacked unpack(final Backup backup, final Path draft) {
        report.line("Unpacking and replaying %s, which ends at sequence %d.", from, backup.lastSequence());
        final Backup.Unpacked end = backup.unpack(draft, lastSequence(), lastTimeNs(), fromNewestSnapshot);
        if (!force) {
            RestoreChecks.requireSafeRecords(backup, end.sequence());
        }
        return end;
    }

    private void print(final Backup backup, final Backup.Unpacked end) {
        final Instant time = Instant.EPOCH.plusNanos(end.timeNs());
        report.field("lastSequence", end.sequence()).field("lastTime", time.toString())
            .field("omitted", backup.lastSequence() - end.sequence())
            .field("stateHash", Long.toHexString(end.stateHash()))
            .line("Restored up to sequence %d, of %s. All later records are lost.", end.sequence(), time);
        report.field("firstSequence", end.firstSequence());
        if (end.firstSequence() > 1) {
            report.line("The journal begins with sequence %d; a snapshot replaces the earlier records.",
                end.firstSequence());
        }
    }

    private void print(final SiteConfig site, final Generation generation, final Path file) {
        report.field("site", site.name()).field("generation", generation.number())
            .field("outage", generation.isOutage()).field("file", file.toString());
        report.line("%s is the only member of generation %d. Each session's kept numbers are in %s.", site.name(),
            generation.number(), file);
        report.line("1. Start this site, and then the other sites on empty directories.");
        report.line("2. When they have caught up: everbook promote --config %s --planned --site %s --members %s"
            + " --reason TEXT", config, site.members().get(0).name(), Roster.names(site.members()));
        report.line("3. Start the wallet services, which book the lost deposits and payments again, and reconcile.");
        report.line(generation.isOutage() ? "4. Instruments are halted; reopen them with 'everbook reopen --plan'."
            : "At this logic version, instruments trade as soon as the site leads, and step 2 first needs"
                + " 'everbook upgrade commit'.");
    }

    private int refuse(final EverbookException cause) {
        report.line("Refused: %s.", cause.getMessage());
        report.field("done", false).field("refused", cause.getMessage()).end();
        return ExitCode.CHECK_FAILED;
    }

    private void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), otherwise);
        }
    }
}
