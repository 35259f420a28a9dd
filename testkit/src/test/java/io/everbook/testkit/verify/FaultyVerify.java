package io.everbook.testkit.verify;

import io.everbook.client.BrokenClients;
import io.everbook.client.ExchangeClient;
import io.everbook.testkit.flow.SessionOpener;
import io.everbook.testkit.process.ControlledSite;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SitePatches;
import picocli.CommandLine;

import java.util.Arrays;

/**
 * The run with a mistake planted, for {@code verify --planted}.
 */
public final class FaultyVerify {
    private FaultyVerify() {
    }

    /**
     * Runs it and ends the process with its exit code.
     *
     * @param args the mistake, then the options.
     */
    public static void main(final String[] args) {
        final InjectedBug bug = InjectedBug.valueOf(args[0]);
        // A missing method must end the run here, because a site that fails could pass for a detection.
        SitePatches.of(bug.name());
        final VerifyCommand verify = new VerifyCommand(parts(bug), bug);
        System.exit(new CommandLine(verify).execute(Arrays.stream(args).skip(1).toArray(String[]::new)));
    }

    private static RunComponents parts(final InjectedBug bug) {
        return switch (bug) {
            case RESEND_LOST -> withBrokenClients(BrokenClients::withoutResend);
            case EGRESS_HOLE_UNNOTICED -> withBrokenClients(BrokenClients::withoutFill);
            case LOSS_KEPT_SILENT -> withBrokenClients(config -> new ExchangeClient(config.lossListener(loss -> { })));
            default -> RunComponents.mistaken(bug.name());
        };
    }

    private static RunComponents withBrokenClients(final SessionOpener opener) {
        BrokenClients.patches().install();
        return new RunComponents(RunComponents.siteJava(), ControlledSite.class.getName(), opener);
    }
}
