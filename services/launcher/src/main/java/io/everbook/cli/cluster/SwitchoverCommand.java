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
import io.everbook.site.SiteConfig;
import io.everbook.site.Switchover;
import io.everbook.site.driver.PrivateDrivers;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;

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
        description = "Member that becomes the leader. Required unless --drill is given.")
    private String target;

    @Option(names = "--host", paramLabel = "ADDRESS",
        description = "Local IP address on which to receive responses (default: the address of the site in --config).")
    private String host;

    @Option(names = "--drill",
        description = "Transfer the leadership to the next member and record the result. See --times, --every and"
            + " --record.")
    private boolean drill;

    @Mixin
    private DrillOptions drills;

    /**
     * Creates the command.
     */
    public SwitchoverCommand() {
    }

    @Override
    public Integer call() throws IOException {
        if (drill == (target != null)) {
            throw new ParameterException(spec.commandLine(), "Specify exactly one of --to and --drill.");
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

    /** Opens new connections for each switchover, because drills can be hours apart. */
    private Switchover.Moved move() {
        final SiteConfig site = SiteConfig.load(config);
        try (OperatorSession session = person.isNamed() ? person.logOn(SiteOptions.client(site, host)) : null;
            MediaDriver driver = PrivateDrivers.launchEmbedded(driver());
            Switchover switchover = new Switchover(site, host, driver.aeronDirectoryName())) {
            return session == null ? switchover.move(target) : switchover.move(target, member -> ask(session, member));
        }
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
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(new SleepingMillisIdleStrategy(1))
            .termBufferSparseFile(true)
            .publicationTermBufferLength(1 << 16)
            .ipcTermBufferLength(1 << 16);
    }
}
