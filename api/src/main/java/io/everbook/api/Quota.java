package io.everbook.api;

/**
 * What a participant may ask of the sites, as {@link SetQuota} has set it; 0: no limit.
 *
 * @param connections at once.
 * @param messages    commands a second.
 * @param questions   a second.
 */
public record Quota(int connections, int messages, int questions) {
    /** No limit at all. */
    public static final Quota NONE = new Quota(0, 0, 0);
}
