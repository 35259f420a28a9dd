package io.everbook.cli.admin;

import io.everbook.api.EverbookException;
import io.everbook.api.Explain;
import io.everbook.cli.support.OwnCredentials;
import io.everbook.client.ClientConfig;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A mixin with the credentials, session and reason of an admin command. */
public final class OperatorOptions {
    @Mixin
    private OwnCredentials credentials;

    @Option(names = "--as-session", paramLabel = "ID", defaultValue = "${env:EVERBOOK_SESSION}",
        description = "Session to log on with. A program that is using it loses the session (default: the environment"
            + " variable EVERBOOK_SESSION).")
    private Integer session;

    @Option(names = "--reason", paramLabel = "TEXT",
        description = "Reason for the change. It is recorded in the log and shown by 'everbook audit'.")
    private String reason;

    /** Creates an instance for the command-line parser. */
    public OperatorOptions() {
    }

    public OwnCredentials credentials() {
        return credentials;
    }

    /** {@return whether a session or a reason is given} */
    public boolean isNamed() {
        return reason != null || session != null;
    }

    void defaultReason(final String text) {
        reason = reason == null ? text : reason;
    }

    int session() {
        if (session == null) {
            throw new EverbookException("no session: pass --as-session or set EVERBOOK_SESSION, with a session that no"
                + " program is using");
        }
        return session;
    }

    /**
     * Logs on and records the reason.
     *
     * @param sites the addresses of the sites.
     * @return the open session.
     */
    public OperatorSession logOn(final ClientConfig sites) {
        if (reason == null || reason.isBlank()) {
            throw new EverbookException("--reason is required; it is recorded in the log" + (session == null ? ""
                : " for every command of session " + session + " (set by --as-session, EVERBOOK_SESSION or the"
                    + " profile)"));
        }
        sites.session(session());
        final String[] shown = credentials.text().split(":", 2);
        return OperatorSession.open(sites.participant(Integer.parseInt(shown[0])).secret(shown[1]),
            new Explain().text(reason));
    }
}
