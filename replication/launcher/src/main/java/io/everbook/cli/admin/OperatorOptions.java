package io.everbook.cli.admin;

import io.everbook.api.EverbookException;
import io.everbook.api.Explain;
import io.everbook.cli.support.OwnCredentials;
import io.everbook.client.ClientConfig;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * A mixin that says who sends an operator's command, and why.
 */
public final class OperatorOptions {
    @Mixin
    private OwnCredentials credentials;

    @Option(names = "--as-session", paramLabel = "ID", defaultValue = "${env:EVERBOOK_SESSION}",
        description = "To log on, which takes it from any program that has it; default: EVERBOOK_SESSION.")
    private Integer session;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why; stands in the log, for 'everbook audit'.")
    private String reason;

    /** Creates an instance for the command-line parser. */
    public OperatorOptions() {
    }

    /** {@return the operator's credentials} */
    public OwnCredentials credentials() {
        return credentials;
    }

    /** {@return whether a session or a reason is given} */
    public boolean isNamed() {
        return reason != null || session != null;
    }

    /**
     * Logs on and records the reason.
     *
     * @param sites the addresses of the sites.
     * @return the open session.
     */
    public OperatorSession logOn(final ClientConfig sites) {
        if (reason == null || reason.isBlank()) {
            throw new EverbookException("why? Give a --reason, which stands in the log");
        }
        if (session == null) {
            throw new EverbookException("by which session? Name one that no program uses with --as-session");
        }
        final String[] shown = credentials.text().split(":", 2);
        return OperatorSession.open(sites.session(session).participant(Integer.parseInt(shown[0])).secret(shown[1]),
            new Explain().text(reason));
    }
}
