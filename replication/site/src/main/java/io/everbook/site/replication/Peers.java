package io.everbook.site.replication;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What the other sites last told of themselves. The courier's thread writes, any other reads.
 */
public final class Peers {
    /** Four beacons. */
    private static final long SILENT_NS = TimeUnit.MILLISECONDS.toNanos(400);
    /** A round trip shrinks at once, and grows by this part of what a beacon shows: queues count little. */
    private static final int SMOOTHING = 32;
    private static final long FAR_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<Integer, Heard> heard = new ConcurrentSkipListMap<>();
    private final Map<Integer, Long> commands = new ConcurrentHashMap<>();

    /** A beacon, when it was sent by its site's clock, and when it came by this one's. */
    public record Heard(Beacon beacon, long sentNs, long atNs, long roundTripNs) {
    }

    /** An echo of 0 tells no round trip. */
    void put(final Beacon beacon, final long sentNs, final long echoNs, final long nowNs) {
        final Heard before = heard.get(beacon.site());
        final long knownNs = before == null ? FAR_NS : before.roundTripNs;
        final long shownNs = echoNs != 0 && nowNs - echoNs >= 0 ? Math.min(nowNs - echoNs, 2 * FAR_NS) : knownNs;
        heard.put(beacon.site(),
            new Heard(beacon, sentNs, nowNs, Math.min(shownNs, knownNs + (shownNs - knownNs) / SMOOTHING)));
    }

    /** {@return null if that site was never heard} */
    public Heard of(final int site) {
        return heard.get(site);
    }

    /** {@return the last beacon of each, however old} */
    public Stream<Beacon> ever() {
        return heard.values().stream().map(Heard::beacon);
    }

    /** {@return those that came since a time of {@link System#nanoTime()}} */
    public Stream<Beacon> since(final long timeNs) {
        return heard.values().stream().filter(each -> each.atNs - timeNs > 0).map(Heard::beacon);
    }

    /** {@return of those that aren't silent} */
    public Stream<Beacon> answering(final long nowNs) {
        return since(nowNs - SILENT_NS);
    }

    /** {@return the last command of sessions, as far as members of this generation have told it} */
    public Map<Integer, Long> commands() {
        return commands;
    }
}
