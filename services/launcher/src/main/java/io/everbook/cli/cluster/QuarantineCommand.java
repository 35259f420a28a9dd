package io.everbook.cli.cluster;

import io.aeron.CommonContext;
import io.everbook.api.EverbookException;
import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OwnCredentials;
import io.everbook.cli.support.Report;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteRepair;
import io.everbook.site.access.Claim;
import io.everbook.site.access.KeyFile;
import io.everbook.site.access.Keyring;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * {@code everbook quarantine} makes a site skip a command that violated an invariant and halted the cluster. It must be
 * run for every site while all are stopped. The sites compare their lists before they vote.
 */
@Command(
    name = "quarantine",
    description = "Make a site skip a command that halted the cluster. Run this for every site while all are stopped,"
        + " then start them.")
public final class QuarantineCommand implements Callable<Integer> {
    @Option(names = "--config", paramLabel = "FILE", required = true, description = "Configuration file of the site.")
    private Path config;

    @Option(names = "--sequence", paramLabel = "N", required = true,
        description = "Sequence of the command, as given in the failure message.")
    private long sequence;

    @Option(names = "--reason", paramLabel = "TEXT", required = true,
        description = "Reason for skipping the command. It is stored with the entry.")
    private String reason;

    @Mixin
    private OwnCredentials credentials;

    @Mixin
    private Report report;

    public QuarantineCommand() {
    }

    @Override
    public Integer call() {
        final SiteConfig site = SiteConfig.load(config);
        final SiteRepair.Quarantined done = SiteRepair.quarantine(site, sequence, signature(site) + reason);
        report.line("%s will skip sequence %d from its next start. Quarantined sequences: %s, digest %s.",
            site.name(), sequence, done.list().sequences(), done.list().digest());
        if (!done.wasFailure()) {
            report.line("Note: the site's directory records no failure at sequence %d.", sequence);
        }
        report.line("Repeat this for every site, then start the sites. They compare the digest before they vote. The"
            + " command's session receives CommandRejected with the reason QUARANTINED.");
        report.field("site", site.name()).field("sequence", sequence).field("sequences", done.list().sequences())
            .field("digest", done.list().digest()).field("failureRecorded", done.wasFailure()).end();
        return ExitCode.DONE;
    }

    /** The log is unavailable while all sites are stopped, so the operator's name is stored in the quarantine list. */
    private String signature(final SiteConfig site) {
        final Keyring keyring = new KeyFile(site.directory()).read();
        if (keyring == Keyring.NONE) {
            return "";
        }
        if (!credentials.areGiven()) {
            return "[no key] ";
        }
        final ParticipantKey key = keyring.find(
            Claim.of(credentials.read().forRequest(CommonContext.IPC_CHANNEL.getBytes(StandardCharsets.US_ASCII))));
        if (key == null || !key.has(KeyRight.SYSTEM)
            || key.isExpired(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()))) {
            throw new EverbookException("the credentials do not match an unexpired personal key with the SYSTEM right");
        }
        return "[" + key.name() + "] ";
    }
}
