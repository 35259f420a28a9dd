package io.everbook.testkit.verify;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.SystemCommand;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.testkit.fault.disk.LoopDisk;
import io.everbook.testkit.fault.network.RealisticMap;
import io.everbook.testkit.fault.network.VirtualNetwork;
import io.everbook.testkit.measure.HostStalls;
import io.everbook.testkit.process.Cleanup;
import io.everbook.testkit.process.ControlledSite;
import io.everbook.testkit.process.CpuShares;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RigException;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteLogs;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.ThreadStall;
import io.everbook.testkit.process.Workspace;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.check.RunChecks;
import io.everbook.testkit.verify.check.RunChecks.Evidence;
import io.everbook.testkit.verify.check.Tally;
import io.everbook.testkit.verify.client.ClientHost;
import io.everbook.testkit.verify.client.Clients;
import io.everbook.testkit.verify.client.Market;
import io.everbook.testkit.verify.fault.FaultTargets;
import io.everbook.testkit.verify.run.FaultLog;
import io.everbook.testkit.verify.run.FaultRecord;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;
import io.everbook.testkit.verify.scenario.Scenario;
import org.agrona.CloseHelper;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One verification run. It creates the network, starts the sites and clients, runs a script and checks the results. */
final class VerifyRun implements AutoCloseable {
    private static final String KEPT = ".kept";
    private static final int DISK_MEBIBYTES = 3_072;
    private static final long SETTLE_MS = 60_000;
    private final Tally tally = new Tally();
    private final RunChecks checks = new RunChecks(tally);
    private final VerifyConfig config;
    private final Workspace workspace;
    private final Map<String, LoopDisk> disks = new LinkedHashMap<>();
    private final CpuShares shares;
    private final HostStalls hostStalls;
    private final VirtualNetwork network;
    private final Rig rig;
    private final Clients clients;
    private final FaultTargets targets;
    private final FaultLog faults;
    private final RunContext context;
    private boolean isCaughtEarly;
    private Clients.Counts counts;
    private Map<String, Long> outages = Map.of();
    private long longestOutageMs;
    private long levelSequence;

    /**
     * Creates the network and prepares the sites.
     *
     * @param parts the site processes and clients to use.
     * @param cleanup registers the resources to release on interruption.
     * @param live receives progress messages.
     */
    VerifyRun(
        final VerifyConfig config, final Workspace workspace, final RunComponents parts, final Cleanup cleanup,
        final Consumer<String> live) {
        this.config = config;
        this.workspace = workspace;
        final Market market = config.isOrderly() ? Market.distant(config.seed()) : Market.lively(config.seed());
        network = VirtualNetwork.create(config.hosts(), config.seed());
        if (config.isOnMap()) {
            RealisticMap.impose(network.faults(), config.sites(), ClientHost.NAME);
        }
        // Under a load that takes the whole machine, an equal share is less than a leader needs.
        shares = new CpuShares(!config.isHeavy());
        final Hosts hosts = shares.on(network);
        shares.join(ClientHost.NAME);
        hostStalls = new HostStalls(shares, workspace.logs());
        cleanup.alsoClose(shares);
        cleanup.alsoClose(hostStalls);
        cleanup.alsoClose(network);
        for (final String site : config.sites()) {
            mount(site, workspace.home(site), cleanup);
            if (config.isMatrix()) {
                mount(site + "/journal", workspace.journal(site), cleanup);
                Workspace.remove(workspace.journal(site).resolve("lost+found"));
            }
        }
        parts.java().flag("-D" + ControlledSite.TRACE_PROPERTY + "=true");
        if (config.stallsThreads()) {
            parts.java().flag(ThreadStall.FLAG);
        }
        rig = new Rig(config.sites(), workspace, market.secrets(), parts.with(config.settings()), hosts);
        cleanup.alsoKill(rig);
        clients = new Clients(rig, market, config.seed(), config.rate());
        targets = new FaultTargets(rig, network.faults(), clients, workspace, disks, shares);
        faults = new FaultLog(this::logLengths, live);
        context = new RunContext(config.seed(), targets, clients, tally, faults, hostStalls);
        if (config.isOrderly()) {
            // No session repeats a command on purpose here.
            List.of(Invariant.I7, Invariant.I8).forEach(tally::spare);
        }
        if (CpuShares.unavailable() != null) {
            context.warn("NO EQUAL SHARES: a busy neighbour slows down all sites", CpuShares.unavailable());
        }
    }

    /** The random schedule. */
    RunScript campaign() {
        return new Campaign(config.faultyNs(), config.kinds(), any -> goesOn());
    }

    /** Runs a script, stops the sites and checks the results. */
    void play(final RunScript play) {
        try {
            rig.start();
            clients.define();
            clients.flow(true);
            play.play(context);
            if (!isCaughtEarly) {
                end();
            }
        } catch (final RuntimeException e) {
            // A violation that was found before the rig failed still counts.
            final boolean hasFailed = !tally.violations().isEmpty() || !targets.deadUnasked().isEmpty();
            tally.violated(Invariant.RUN, hasFailed ? "the run was aborted: " + e : RigException.violation(e));
        }
        stop();
        check();
    }

    VerifyConfig config() {
        return config;
    }

    Tally tally() {
        return tally;
    }

    RunChecks checks() {
        return checks;
    }

    FaultLog faults() {
        return faults;
    }

    Clients.Counts counts() {
        return counts;
    }

    /** {@return the longest outage with a healthy majority, in milliseconds by fault label} */
    Map<String, Long> outages() {
        return outages;
    }

    Map<String, Object> figures() {
        final Map<String, Object> figures = new LinkedHashMap<>(context.figures());
        targets.electionSteps().interrupted().forEach((step, count) -> figures.put("killed in " + step, count));
        return figures;
    }

    int snapshots() {
        return targets.snapshotsTaken();
    }

    Verdict verdict() {
        if (counts == null) {
            return Verdict.UNKNOWN;
        }
        if (tally.violations().isEmpty() && counts.unknown() * 1_000 > counts.sent()) {
            return Verdict.UNKNOWN;
        }
        return tally.failures().isEmpty() ? Verdict.VALID : Verdict.INVALID;
    }

    /** The two parts of {@link #verdict()}, and the longest outage, under their keys in a report. */
    Map<String, Object> separateVerdicts() {
        final boolean isUnknown = counts == null || counts.unknown() * 1_000 > counts.sent();
        final Map<String, Object> verdicts = new LinkedHashMap<>();
        verdicts.put("correctness",
            (!tally.isCorrect() ? Verdict.INVALID : isUnknown ? Verdict.UNKNOWN : Verdict.VALID).name());
        verdicts.put("timing", (tally.isTimely() ? Verdict.VALID : Verdict.INVALID).name());
        verdicts.put("longestOutageMs", longestOutageMs);
        return verdicts;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(targets, clients, rig, hostStalls, network, shares);
        if (verdict() != Verdict.VALID || config.keep()) {
            config.sites().forEach(this::copyFiles);
        }
        final List<LoopDisk> innerFirst = new ArrayList<>(disks.values());
        Collections.reverse(innerFirst);
        CloseHelper.quietCloseAll(innerFirst);
        config.sites().forEach(this::keepFiles);
    }

    private void mount(final String name, final Path directory, final Cleanup cleanup) {
        final LoopDisk disk = LoopDisk.create(workspace.shm().resolve("disks"), directory, DISK_MEBIBYTES);
        disks.put(name, disk);
        cleanup.alsoClose(disk);
    }

    /** Copies the sites' files, which would otherwise be deleted with their disk images. */
    private void copyFiles(final String site) {
        SystemCommand.succeeds("cp", "-a", "--sparse=always",
            workspace.site(site).toString(), workspace.home(site) + KEPT);
    }

    private void keepFiles(final String site) {
        if (Files.isDirectory(Path.of(workspace.home(site) + KEPT))) {
            SystemCommand.succeeds("mv", workspace.home(site) + KEPT, workspace.site(site).toString());
        }
    }

    /** Resolves all commands, and waits until the healthy sites have reached the same sequence. */
    private void end() {
        clients.flow(false);
        settle();
        clients.sendLast(SETTLE_MS);
        settle();
        tally.check(Invariant.RUN, context.watch(() -> isLevel(context.well()), SETTLE_MS),
            () -> "the healthy sites did not reach the same sequence");
    }

    private void settle() {
        tally.check(Invariant.RUN, context.watch(() -> clients.open() == 0, SETTLE_MS),
            () -> clients.open() + " commands are unresolved at the end of the run");
    }

    /** Sites keep writing reports to the log, so their sequences are equal only briefly. */
    private boolean isLevel(final List<SiteProcess> well) {
        levelSequence = well.stream().mapToLong(site -> site.state().sequence()).min().orElse(0);
        return well.stream().mapToLong(site -> site.state().sequence()).distinct().count() == 1;
    }

    private void stop() {
        if (clients.failure() == null) {
            counts = clients.counts();
            faults.measure(clients.answerTimes());
            outages = context.checkOutages(tally);
            longestOutageMs = context.longestOutageMs();
            context.measured("standstills", hostStalls.summary());
        } else {
            counts = new Clients.Counts(0, 0, 0, 0, 0);
        }
        disks.values().forEach(LoopDisk::thaw);
        rig.killSites();
        clients.close();
    }

    private boolean goesOn() {
        if (config.bug() != null) {
            clients.flow(false);
            settle();
            clients.flush();
            final Tally early = new Tally();
            new RunChecks(early).check(evidence(false));
            context.checkOutages(early);
            isCaughtEarly = !config.bug().detectedBy(early).isEmpty() || !config.bug().detectedBy(tally).isEmpty();
            clients.flow(true);
        }
        return !isCaughtEarly;
    }

    private void check() {
        checks.check(evidence(!isCaughtEarly && tally.incorrect(Invariant.RUN) == 0));
        if (config.scenario() != Scenario.ROLLING_UPGRADE && counts.acknowledged() > 0
            && checks.initialLogicVersion() != MatchingEngine.LOGIC_VERSION) {
            throw new RigException("the exchange started at logic version " + checks.initialLogicVersion()
                + ", but a user's new exchange starts at " + MatchingEngine.LOGIC_VERSION);
        }
        for (final String site : config.sites()) {
            endPositions(site);
            SiteLogs.unexplained(site, workspace.logs(), (number, line) -> faults.explain(site, number, line))
                .forEach(line -> tally.violated(Invariant.SITE_LOGS, site + ": " + line));
            tally.checked(Invariant.SITE_LOGS, 1);
        }
        faults.records().stream().filter(FaultRecord::isOver).forEach(record -> tally.check(Invariant.I10,
            record.gapNs() <= boundNs(record), () -> record.kind().label() + ": no response for "
                + record.gapNs() / 1_000_000 + " ms"));
    }

    private long boundNs(final FaultRecord record) {
        return faults.records().stream().filter(other -> other == record || other.silences(record))
            .mapToLong(other -> other.boundNs(RunContext.BOUND_MS)).max().orElseThrow();
    }

    private void endPositions(final String site) {
        if (!context.excused().contains(site)) {
            try (JournalReader reader = JournalReader.open(workspace.journal(site))) {
                context.endPositions(site, reader.lastSequence());
            } catch (final EverbookException e) {
                tally.violated(Invariant.I5, site + ": " + e.getMessage());
            }
        }
    }

    private Evidence evidence(final boolean complete) {
        final List<String> level = new ArrayList<>(complete ? config.sites() : List.of());
        level.removeAll(context.excused());
        return Evidence.of(workspace, config.sites(), level, levelSequence, complete);
    }

    private Map<String, Integer> logLengths() {
        final Map<String, Integer> lengths = new LinkedHashMap<>();
        config.sites().forEach(site -> lengths.put(site, SiteLogs.length(site, workspace.logs())));
        return lengths;
    }
}
