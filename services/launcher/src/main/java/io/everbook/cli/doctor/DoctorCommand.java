package io.everbook.cli.doctor;

import io.everbook.api.MissingPolicyException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.cli.support.Table;
import io.everbook.site.ReaderKind;
import io.everbook.site.SiteConfig;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** {@code everbook doctor} checks a site's host, disks and network, and suggests fixes. */
@Command(name = "doctor",
    description = "Check this host and its connectivity to the other sites, and suggest fixes. The site may be running"
        + " or stopped. Exits with 1 if a check fails.")
public final class DoctorCommand implements Callable<Integer> {
    private static final int WAIT_MAX_S = 3_600;

    @Spec
    private CommandSpec spec;

    @Option(names = "--config", paramLabel = "FILE", required = true, description = "Configuration file of the site.")
    private Path config;

    @Option(names = "--wait", paramLabel = "SECONDS", defaultValue = "3",
        description = "How long to exchange probes with 'everbook doctor' on the hosts of sites that are not running"
            + " (default: ${DEFAULT-VALUE}).")
    private int waitSeconds;

    @Mixin
    private Report report;

    public DoctorCommand() {
    }

    @Override
    public Integer call() {
        OptionRange.within(spec, 1, WAIT_MAX_S, "--wait");
        final Findings findings = examine(config, new Machine(), TimeUnit.SECONDS.toNanos(waitSeconds));
        print(findings);
        report.field("well", findings.wrong().isEmpty()).field("findings", findings.all()).end();
        return findings.wrong().isEmpty() ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    static Findings examine(final Path file, final Machine machine, final long waitNs) {
        final SiteConfig site = SiteConfig.load(file);
        final Findings findings = new Findings();
        final NetworkChecks network = new NetworkChecks(site, machine, findings);
        final boolean isRunning = network.run(waitNs);
        final HostChecks host = new HostChecks(machine, findings);
        host.run(file, isRunning);
        host.compiler(site.readers().inProcess().contains(ReaderKind.OUTCOMES));
        new DiskChecks(site, machine, findings).run(isRunning);
        try {
            site.engine().requirePolicies();
            findings.add("policies", true, "all configured policies are installed", null);
            new PerpetualChecks(site, findings).run(network.statuses());
        } catch (final MissingPolicyException ex) {
            findings.wrong("policies", ex.getMessage(), "install the plug-in, or correct the name");
        }
        return findings;
    }

    private void print(final Findings findings) {
        final Table table = new Table("", "check", "found");
        for (final Findings.Finding finding : findings.all()) {
            final boolean passed = finding.cure() == null;
            table.row(passed ? Table.Tone.GOOD : Table.Tone.BAD, passed ? "ok" : "WRONG", finding.check(),
                finding.found());
            if (!passed) {
                table.row(Table.Tone.PLAIN, "", "",
                    "fix: " + finding.cure().replace("--config FILE", "--config " + config));
            }
        }
        table.print(report);
        report.line("%d of %d checks failed", findings.wrong().size(), findings.all().size());
    }
}
