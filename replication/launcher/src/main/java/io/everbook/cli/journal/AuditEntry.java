package io.everbook.cli.journal;

import io.everbook.site.validation.PlainText;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One thing that an operator did, or tried.
 *
 * @param sequence of its record.
 * @param time     when.
 * @param by       the name of the key, or what stood in for one.
 * @param proposer who sent the same before, where it takes two; else empty.
 * @param session  that sent it; 0: none.
 * @param command  its name.
 * @param fields   of the command, as text.
 * @param outcome  DONE, or why not.
 * @param reason   as given; empty: none was.
 */
record AuditEntry(
    long sequence, String time, String by, String proposer, long session, String command, Map<String, String> fields,
    String outcome, String reason) {
    static final String DONE = "DONE";

    private static final Pattern QUARANTINED = Pattern.compile("(?s)(\\S+) ?(?:\\[([^]]+)] )?(.*)");

    /** Of a line of a site's list, since a quarantine can't pass through the log. */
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
        fields.forEach((name, value) -> line.append(' ').append(name).append('=').append(value));
        return PlainText.of(line.append(": ").append(outcome).append(reason.isEmpty() ? "" : "; reason: " + reason));
    }
}
