package io.everbook.cli.cluster;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.EverbookException;
import io.everbook.api.MoveLeader;
import io.everbook.cli.admin.OperatorOptions;
import io.everbook.cli.admin.OperatorSession;
import io.everbook.cli.admin.SiteOptions;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.protocol.Reason;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.Switchover;
import io.everbook.site.aeron.driver.HostNameResolver;
import io.everbook.site.aeron.driver.PrivateDrivers;
import io.everbook.site.health.Reach;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * {@code everbook switchover} transfers the leadership to a named member. As a drill, it repeatedly transfers it to the
 * next member and records each result.
 */
@Command(
    name = "switchover",
    description = "Transfer the leadership to another member, without leaving any client command in doubt.")
public final class SwitchoverCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private Report report;

    @Mixin
    private OperatorOptions person;

    @Option(names = "--config", paramLabel = "FILE", required = true,
        description = "Configuration file of any site.")
    private Path config;

    @Option(names = "--to", paramLabel = "SITE",
        description = "Member that becomes the leader. Required unless --from or --drill is given.")
    private String target;

    @Option(names = "--from", paramLabel = "SITE",
        description = "Site that is about to stop. If it leads, another ready member takes over. Otherwise nothing"
            + " changes.")
    private String source;

    @Option(names = "--host", paramLabel = "ADDRESS",
        description = "Local IP address on which to receive responses (default: the address of the site in --config).")
    private String host;

    @Option(names = "--drill",
        description = "Transfer the leadership to the next member and record the result. See --times, --every and"
            + " --record.")
    private boolean drill;

    @Mixin
    private DrillOptions drills;

    public SwitchoverCommand() {
    }

    @Override
    public Integer call() throws IOException {
        if (Stream.of(drill, target != null, source != null).filter(given -> given).count() != 1) {
            throw new ParameterException(spec.commandLine(), "Specify exactly one of --to, --from and --drill.");
        }
        try {
            return drill ? drills.run(this::moveOnce) : moveOnce(drills.nextLine());
        } finally {
            report.field("moves", drills.results()).end();
        }
    }

    private int moveOnce(final Map<String, Object> results) {
        try {
            final Switchover.Moved moved = move();
            if (moved == null) {
                results.put("moved", false);
                report.line("%s is not the leader, so nothing was changed", source);
                return ExitCode.DONE;
            }
            results.put("from", moved.from());
            results.put("to", moved.to());
            results.put("moved", moved.moved());
            results.put("gapMs", moved.gapMs());
            results.put("epoch", moved.epoch());
            report.line("leader was %s and is now %s; connections were held for %.0f ms",
                moved.from(), moved.to(), moved.gapMs());
            return moved.moved() ? ExitCode.DONE : ExitCode.CHECK_FAILED;
        } catch (final EverbookException refused) {
            results.put("moved", false);
            results.put("refused", refused.getMessage());
            report.line("switchover failed: %s", refused.getMessage());
            return ExitCode.CHECK_FAILED;
        }
    }

    /** Opens new connections each time, because drills can be hours apart. Returns null if there is nothing to do. */
    private Switchover.Moved move() {
        final SiteConfig site = SiteConfig.load(config);
        try (OperatorSession session = person.isNamed() ? person.logOn(SiteOptions.client(site, host)) : null;
            MediaDriver driver = PrivateDrivers.launchEmbedded(driver());
            Switchover switchover = new Switchover(site, host, driver.aeronDirectoryName())) {
            final String next = source == null ? target : successor(site, switchover.states().values());
            if (source != null && next == null) {
                return null;
            }
            return session == null ? switchover.move(next) : switchover.move(next, member -> ask(session, member));
        }
    }

    /** Returns the ready member that is best placed to serve, or null if another site than --from leads. */
    private String successor(final SiteConfig site, final Collection<PeerStatus> statuses) {
        if (SiteList.newest(site, statuses).find(source).isEmpty()) {
            throw new EverbookException("there is no site " + source);
        }
        final PeerStatus leader = statuses.stream().filter(PeerStatus::leads)
            .max(Comparator.comparingLong(PeerStatus::epoch))
            .orElseThrow(() -> new EverbookException("no site reports that it is the leader"));
        return !leader.name().equals(source) ? null : statuses.stream()
            .filter(each -> each != leader && each.standby() == null && each.notReady().isEmpty())
            .min(Comparator.comparingInt((final PeerStatus each) -> Reach.lacking(each, leader).size())
                .thenComparing(each -> each.figures().getOrDefault(PeerStatus.ASIDE_MS, 0L) > 0)
                .thenComparingLong(each -> -each.sequence()))
            .map(PeerStatus::name)
            .orElseThrow(() -> new EverbookException("no member other than " + source + " is ready"));
    }

    private static void ask(final OperatorSession session, final int member) {
        final Reason outcome = session.send(new MoveLeader().target(member));
        if (outcome != Reason.NONE) {
            throw new EverbookException(OperatorSession.explain(outcome));
        }
    }

    /** The driver sleeps when idle, because it often shares a host with a site that needs the CPU for the election. */
    private static MediaDriver.Context driver() {
        return new MediaDriver.Context()
            .nameResolver(new HostNameResolver())
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(new SleepingMillisIdleStrategy(1))
            .termBufferSparseFile(true)
            .publicationTermBufferLength(1 << 16)
            .ipcTermBufferLength(1 << 16);
    }
}
