package io.everbook.cli.journal;

import io.everbook.site.aeron.validation.PlainText;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One successful or failed operator action.
 *
 * @param by the name of the key, or a description of the other credentials used.
 * @param proposer the first sender under dual control, otherwise empty.
 * @param session the sending session, or 0.
 * @param outcome DONE, or the reject reason.
 * @param reason the operator's reason, or empty.
 * @param labels the names and decimal values of those fields that have one.
 */
record AuditEntry(
    long sequence, String time, String by, String proposer, long session, String command, Map<String, String> fields,
    String outcome, String reason, Map<String, String> labels) {
    static final String DONE = "DONE";

    private static final Pattern QUARANTINED = Pattern.compile("(?s)(\\S+) ?(?:\\[([^]]+)] )?(.*)");

    AuditEntry(
        final long sequence, final String time, final String by, final String proposer, final long session,
        final String command, final Map<String, String> fields, final String outcome, final String reason) {
        this(sequence, time, by, proposer, session, command, fields, outcome, reason, Map.of());
    }

    AuditEntry with(final Map<String, String> newLabels) {
        return new AuditEntry(sequence, time, by, proposer, session, command, fields, outcome, reason, newLabels);
    }

    /** Parses an entry of a site's quarantine list. Quarantines are not recorded in the log. */
    static AuditEntry ofQuarantine(final long sequence, final String entry) {
        final Matcher parts = QUARANTINED.matcher(entry);
        final boolean isWhole = parts.matches();
        return new AuditEntry(sequence, isWhole ? parts.group(1) : "",
            isWhole && parts.group(2) != null ? parts.group(2) : "no key", "", 0, "quarantine", Map.of(), DONE,
            isWhole ? parts.group(3) : entry);
    }

    String line() {
        final StringBuilder line = new StringBuilder().append(sequence).append(' ').append(time).append(' ').append(by)
            .append(proposer.isEmpty() ? "" : " approving " + proposer)
            .append(session == 0 ? "" : " (session " + session + ")").append(": ").append(command);
        fields.forEach((name, value) -> line.append(' ').append(name).append('=').append(value)
            .append(labels.containsKey(name) ? " (" + labels.get(name) + ")" : ""));
        return PlainText.of(line.append(": ").append(outcome).append(reason.isEmpty() ? "" : "; reason: " + reason));
    }
}
