package io.everbook.testkit.process;

import java.util.HashMap;
import java.util.Map;

/**
 * The state that a site last reported. Immutable.
 *
 * @param role LEADER, FOLLOWER, or DOWN while the process is not running.
 * @param sequence the last applied sequence.
 * @param ready whether the site has joined the cluster.
 * @param caughtUp whether the site has caught up with the leader since it started.
 */
public record SiteState(String role, long epoch, long sequence, boolean ready, boolean caughtUp) {
    /** The state of a site that is not running. */
    public static final SiteState DOWN = new SiteState("DOWN", 0, 0, false, false);
    static final SiteState STARTING = new SiteState("STARTING", 0, 0, false, false);

    /** {@return whether the site reported being the leader} */
    public boolean isLeader() {
        return ready && "LEADER".equals(role);
    }

    /**
     * The state after a line that the site printed: {@code SITE name key=value …} or {@code READY …}; others leave it
     * as it was.
     *
     * @param line the line of the site's output.
     */
    SiteState after(final String line) {
        if (line.startsWith("READY")) {
            return new SiteState(role, epoch, sequence, true, caughtUp);
        }
        if (line.startsWith("CAUGHT_UP")) {
            return new SiteState(role, epoch, sequence, ready, true);
        }
        return line.startsWith("SITE ") ? with(fields(line)) : this;
    }

    /** The sequence comes from status responses, because role changes are reported separately and may arrive late. */
    private SiteState with(final Map<String, String> fields) {
        return new SiteState(
            fields.getOrDefault("role", role), number(fields, "epoch", epoch),
            fields.containsKey("role") ? sequence : number(fields, "sequence", sequence), ready, caughtUp);
    }

    /**
     * Parses the key=value pairs of a line.
     *
     * @param line a status line.
     */
    public static Map<String, String> fields(final String line) {
        final Map<String, String> fields = new HashMap<>();
        for (final String word : line.split(" ")) {
            final int at = word.indexOf('=');
            if (at > 0) {
                fields.put(word.substring(0, at), word.substring(at + 1));
            }
        }
        return fields;
    }

    static long number(final Map<String, String> fields, final String key, final long otherwise) {
        final String value = fields.get(key);
        return value == null ? otherwise : Long.parseLong(value);
    }
}
