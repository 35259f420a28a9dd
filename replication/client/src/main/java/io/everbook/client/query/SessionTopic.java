package io.everbook.client.query;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The topic of a StateRequest that reads within a session's rights, such as {@code session/7/depth}. */
public record SessionTopic(int session, String query) {
    /** It excludes session 0, which stands for an application that sees everything. */
    private static final Pattern FORM = Pattern.compile("session/([1-9][0-9]{0,9})/(.+)");

    /** Parses a topic, and returns null if it is not the topic of a session. */
    public static SessionTopic parse(final String topic) {
        final Matcher parts = FORM.matcher(topic);
        return parts.matches() && Long.parseLong(parts.group(1)) <= Integer.MAX_VALUE
            ? new SessionTopic(Integer.parseInt(parts.group(1)), parts.group(2)) : null;
    }

    /** {@return the topic as it is sent} */
    public String text() {
        return "session/" + session + "/" + query;
    }
}
