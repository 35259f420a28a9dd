package io.everbook.testkit.fault.network;

import java.util.List;

/**
 * The packet counters of one link.
 *
 * @param forwarded packets that reached the receiver's interface, including duplicates.
 * @param dropped packets lost for any reason.
 * @param reordered packets that a later packet overtook.
 */
public record LinkCounts(long forwarded, long dropped, long duplicated, long reordered) {
    static final int FIELDS = 4;

    static LinkCounts decode(final List<String> words) {
        final long[] n = words.stream().mapToLong(Long::parseLong).toArray();
        return new LinkCounts(n[0], n[1], n[2], n[3]);
    }
}
