package io.everbook.api;

/**
 * A participant's connection and rate limits, as set by {@link SetQuota}. A value of 0 means no limit.
 *
 * @param connections the maximum number of concurrent connections.
 * @param messages the maximum number of commands per second.
 * @param questions the maximum number of queries per second.
 */
public record Quota(int connections, int messages, int questions) {
    /** The quota without any limits. */
    public static final Quota NONE = new Quota(0, 0, 0);
}
