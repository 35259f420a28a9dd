package io.everbook.testkit.verify.journal;

import io.everbook.api.Durability;
import io.everbook.cli.support.BuildCommit;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.testkit.fault.disk.LoopDisk;
import io.everbook.testkit.process.Workspace;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Implements {@code verify --journal}. It runs the checks for process kills, power cuts, a full disk, bit flips and
 * forged records in turn, and reports the verdict. Not thread-safe.
 */
public final class CrashVerification {
    private static final int UNFORCED_CUTS = 3;
    private static final int BIT_ROTS = 10;

    private final Report report;
    private final PrintWriter err;
    private final CrashTally tally = new CrashTally();
    private final Map<String, Integer> faults = new LinkedHashMap<>();

    /**
     * Creates the verification.
     *
     * @param err receives the reason if the checks cannot run.
     */
    public CrashVerification(final Report report, final PrintWriter err) {
        this.report = report;
        this.err = err;
    }

    /** {@return why this host cannot run the checks and how to fix that, or null if it can} */
    public static String unavailable() {
        return LoopDisk.unavailable();
    }

    /**
     * Runs all checks.
     *
     * @param kills the number of process kills.
     * @param cuts the number of power cuts for each durability mode.
     * @param seed the seed of all random choices, which does not determine timing.
     * @return the exit code.
     */
    public int run(final int kills, final int cuts, final long seed, final Workspace workspace) {
        if (unavailable() != null) {
            report.field("verdict", "UNKNOWN").field("reason", unavailable()).end();
            err.println("verify --journal cannot run on this host: " + unavailable());
            err.flush();
            return ExitCode.NOT_ABLE;
        }
        report.field("seed", seed).field("commit", BuildCommit.read()).field("jdk", Runtime.version().toString());
        report.line("seed %d, files in %s", seed, workspace.disk());
        final SplittableRandom seeds = new SplittableRandom(seed);
        kill(kills, seeds.nextLong(), workspace);
        cut(cuts, seeds.nextLong(), workspace);
        rot(cuts, seeds.nextLong(), workspace);
        harm(seeds.nextLong(), workspace);
        return verdict(kills, cuts, seed, workspace);
    }

    private void kill(final int kills, final long seed, final Workspace workspace) {
        final KillCheck trial = new KillCheck(seed, workspace.site("killed"), tally);
        final Map<String, Object> figures = trial.run(kills);
        faults.put("KILL", kills);
        faults.putAll(trial.nuisances());
        report.field("kills", figures).field("rtoMs", figures.get("openMs"));
        report.line("kills %d, by stop point %s: acknowledged %,d, lost %,d; ms to open the exchange %s, the journal"
            + " %s", kills,
            figures.get("byPoint"), figures.get("acknowledged"), figures.get("lost"), figures.get("openMs"),
            figures.get("journalMs"));
    }

    private void rot(final int cuts, final long seed, final Workspace workspace) {
        final int times = Math.min(cuts, BIT_ROTS);
        new BitRotCheck(seed, workspace.site("rotten"), tally).run(times);
        faults.put("BIT_ROT", times);
        report.line("bit flips in records that a snapshot covers, followed by a power cut: %d", times);
    }

    private void cut(final int cuts, final long seed, final Workspace workspace) {
        final Map<String, Object> disk = powerCuts(seed, Durability.DISK, cuts, "disk", workspace);
        tally.check(CrashTally.KEPT, disk.get("lost").equals(0L) && disk.get("refused") == null,
            "power cuts caused a loss or a failed recovery despite fsync: " + disk);
        final Map<String, Object> process = powerCuts(seed, Durability.PROCESS, cuts, "process", workspace);
        tally.check(CrashTally.STATE, process.get("refused") == null,
            "the exchange did not open after a power cut: " + process.get("refused"));
        tally.check(CrashTally.SEES, (Long) disk.get("tornPages") + (Long) process.get("tornPages") > 0,
            "no power cut caused a torn write, so torn writes were not tested");
        final Map<String, Object> unforced = unforcedCuts(seed, Math.min(cuts, UNFORCED_CUTS), workspace);
        tally.check(CrashTally.SEES, ((Number) unforced.get("acknowledged")).longValue() > 0,
            "the exchange with fsync disabled acknowledged nothing: " + unforced.get("refused"));
        tally.check(CrashTally.SEES, !unforced.get("lost").equals(0L) || unforced.get("refused") != null,
            "no power cut lost data with fsync disabled, so the simulated power cuts are ineffective");
        final Map<String, Object> powerCuts = new LinkedHashMap<>();
        powerCuts.put("DISK", disk);
        powerCuts.put("PROCESS", process);
        powerCuts.put("UNFORCED", unforced);
        report.field("powerCuts", powerCuts);
        final Map<String, Object> full =
            new FullDiskCheck(seed, workspace.shm(), workspace.home("disks"), tally).run();
        faults.put("FULL_DISK", FullDiskCheck.TIMES);
        report.field("fullDisk", full);
        report.line("full disk: new orders refused %s, cancels accepted %s, acknowledged %,d, lost %,d",
            full.get("newOrdersRefused"), full.get("cancelsTaken"), full.get("acknowledged"), full.get("lost"));
        report.line("  %s", full.get("stopped"));
    }

    private Map<String, Object> powerCuts(
        final long seed, final Durability durability, final int cuts, final String name, final Workspace workspace) {
        final Map<String, Object> figures =
            new PowerCutCheck(seed, ChildCommand::of, workspace.shm(), workspace.home("disks"), tally)
                .run(cuts, durability, name);
        faults.merge("POWER_CUT", cuts, Integer::sum);
        report(durability.name(), figures);
        return figures;
    }

    private void report(final String name, final Map<String, Object> figures) {
        report.line("power cuts %d, %s: acknowledged %,d, lost %,d, torn pages %,d%s", figures.get("cuts"), name,
            figures.get("acknowledged"), figures.get("lost"), figures.get("tornPages"),
            figures.get("refused") == null ? "" : "; the exchange then failed to open: " + figures.get("refused"));
    }

    /** Repeats the power cuts with fsync disabled. Losses are expected, so they do not count as violations. */
    private Map<String, Object> unforcedCuts(final long seed, final int cuts, final Workspace workspace) {
        final Map<String, Object> figures = new PowerCutCheck(
            seed, ChildCommand::unforced, workspace.shm(), workspace.home("disks"), new CrashTally())
            .asControl().run(cuts, Durability.DISK, "unforced");
        faults.merge("POWER_CUT", cuts, Integer::sum);
        report("with fsync disabled", figures);
        return figures;
    }

    private void harm(final long seed, final Workspace workspace) {
        final Path directory = workspace.home("harmed");
        final Path journal = SampleJournal.make(seed, directory, tally);
        final Map<String, Integer> flips = new BitFlipCheck(seed, journal, tally).run();
        final ForgeryCheck forgery = new ForgeryCheck(journal, directory, tally);
        final boolean event = forgery.editEvent();
        final boolean command = forgery.editCommand();
        faults.put("BIT_FLIP", flips.values().stream().mapToInt(Integer::intValue).sum());
        faults.put("FORGERY", 2);
        report.field("bitFlipsNamed", flips).field("editedEventFound", event).field("editedCommandFound", command);
        report.line("bit flips detected: %s; edited event detected: %s; edited command detected: %s", flips, event,
            command);
    }

    private int verdict(final int kills, final int cuts, final long seed, final Workspace workspace) {
        final List<String> failures = tally.failures();
        final String verdict = failures.isEmpty() ? "VALID" : "INVALID";
        final String repeat = "./everbook verify --journal --kills " + kills + " --cuts " + cuts + " --seed " + seed;
        report.field("faults", faults).field("invariants", tally.json()).field("failures", failures)
            .field("files", workspace.disk().toString()).field("repeat", repeat).field("verdict", verdict);
        tally.json().forEach((id, count) ->
            report.line("  %-6s checked %,10d   violated %,d", id, count.get("checked"), count.get("violated")));
        failures.forEach(failure -> report.line("FAILED %s", failure));
        report.line("%s", verdict);
        if (!failures.isEmpty()) {
            report.line("files are in %s; to repeat, run: %s", workspace.disk(), repeat);
        }
        report.end();
        return failures.isEmpty() ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }
}
