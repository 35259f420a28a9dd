package io.everbook.site.protocol;

import io.everbook.site.generation.Generation;

import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The newest safe mark of this generation that the site has heard of. Only a forced promotion may begin a generation
 * below it (SAF-4, SAF-5). A site that lacks safe records and does not vote stores the mark, to know it after a
 * restart.
 */
final class KnownSafeMark {
    private static final String FILE = "safe-mark";
    private static final long WRITE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final SiteView view;
    private Generation generation;
    private RecordId mark = RecordId.NONE;
    private long stored;
    private long storedNs;

    KnownSafeMark(final SiteView view) {
        this.view = view;
    }

    void update() {
        if (generation != view.history().generation()) {
            generation = view.history().generation();
            mark = read();
            stored = mark.sequence();
        }
        final long own = view.shared.safeMark().sequence();
        if (view.end.generation() == generation.number() && own > mark.sequence() && own <= view.end.sequence()) {
            mark = view.record(own);
        }
        for (final Beacon peer : view.current) {
            mark = peer.position().safe().sequence() > mark.sequence() ? peer.position().safe() : mark;
        }
    }

    void store() {
        if (mark.sequence() > stored && !view.shared.state().votes() && !view.shared.state().isFinal()
            && (stored == 0 || storedNs == 0 || view.nowNs - storedNs >= WRITE_INTERVAL_NS) && !view.holds(mark)) {
            view.ports.disk().write(
                FILE, prefix() + mark.sequence() + " checksum=" + Long.toHexString(mark.checksum()));
            stored = mark.sequence();
            storedNs = view.nowNs;
        }
    }

    RecordId mark() {
        return mark;
    }

    /** Whether this site lacks safe records, and cannot copy them from a site that responds. */
    boolean isOutOfReach() {
        return mark.sequence() > Math.max(view.end.sequence(), view.highestSequence()) || view.differsFrom(mark);
    }

    /** An older build stores no checksum. */
    private RecordId read() {
        final Matcher parts = Pattern.compile(prefix() + "(\\d{1,18})(?: checksum=(\\p{XDigit}{1,16}))?")
            .matcher(view.ports.disk().read(FILE));
        return !parts.matches() ? RecordId.NONE : new RecordId(
            Long.parseLong(parts.group(1)), parts.group(2) == null ? 0 : Long.parseUnsignedLong(parts.group(2), 16));
    }

    private String prefix() {
        return "generation=" + generation.number() + " chain=" + Long.toHexString(generation.chain()) + " sequence=";
    }
}
