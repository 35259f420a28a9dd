package io.everbook.testkit.verify;

import io.everbook.client.BrokenClients;
import io.everbook.client.ExchangeClient;
import io.everbook.testkit.process.ControlledSite;
import io.everbook.testkit.process.RunComponents;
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
        final VerifyCommand verify = new VerifyCommand(parts(bug), bug);
        System.exit(new CommandLine(verify).execute(Arrays.stream(args).skip(1).toArray(String[]::new)));
    }

    private static RunComponents parts(final InjectedBug bug) {
        final String real = ControlledSite.class.getName();
        return switch (bug) {
            case RESEND_LOST -> new RunComponents(RunComponents.siteJava(), real, BrokenClients::withoutResend);
            case EGRESS_HOLE_UNNOTICED -> new RunComponents(RunComponents.siteJava(), real, BrokenClients::withoutFill);
            case LOSS_KEPT_SILENT -> new RunComponents(
                RunComponents.siteJava(), real, config -> new ExchangeClient(config.lossListener(loss -> { })));
            default -> RunComponents.mistaken(bug.name());
        };
    }
}
