package io.everbook.site.service;

import io.everbook.site.PeerStatus;

import java.util.Map;

/** Why a leader refuses a switchover. Its status reports the ordinal, so add new reasons at the end. */
public enum MoveRefusal {
    /** A reason that only a newer build knows. */
    UNKNOWN("see the leader's log for the reason"),
    /** The target leads. */
    IS_LEADER("the target is already the leader"),
    /** The target is down or cut off from the leader. */
    NO_RESPONSE("the target does not respond to the leader"),
    /** The target reports that it is not ready. */
    NOT_READY("the target is not ready"),
    /** The target lacks a client host. */
    CLIENTS("the target does not reach all client hosts that the leader reaches; the leader's log names them"),
    /** The target lacks a standby. */
    STANDBYS("the target does not reach all standbys that the leader reaches; the leader's log names them"),
    /** The request came with the cluster secret alone. */
    DUAL_CONTROL("it requires dual control (approval by a second person)"),
    /** The leader could not act on the request. */
    BUSY("the leader could not process the request in time");

    /** The prefix of the metrics of the last refusal. */
    public static final String METRICS = "switchoverRefusal";

    private static final String COUNT = "Count";
    private static final String TARGET = "Target";
    private static final String REASON = "Reason";

    private final String text;

    MoveRefusal(final String text) {
        this.text = text;
    }

    /** {@return why a leader has refused a switchover to a member between two of its statuses, or null} */
    public static MoveRefusal between(final PeerStatus before, final PeerStatus after, final int target) {
        final Map<String, Long> now = after.figures();
        if (now.getOrDefault(METRICS + COUNT, 0L) <= before.figures().getOrDefault(METRICS + COUNT, 0L)
            || now.getOrDefault(METRICS + TARGET, -1L) != target) {
            return null;
        }
        final long reason = now.getOrDefault(METRICS + REASON, 0L);
        return reason > 0 && reason < values().length ? values()[(int) reason] : UNKNOWN;
    }

    /** {@return the reason in words} */
    public String text() {
        return text;
    }

    /** Returns the metrics that follow the given ones after this refusal. */
    Map<String, Long> after(final Map<String, Long> metrics, final int target) {
        return Map.of(COUNT, metrics.getOrDefault(COUNT, 0L) + 1, TARGET, (long) target, REASON, (long) ordinal());
    }
}
