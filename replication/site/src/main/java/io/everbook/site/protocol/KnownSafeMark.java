package io.everbook.site.protocol;

import io.everbook.site.generation.Generation;

import java.util.concurrent.TimeUnit;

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
    private long sequence;
    private long stored;
    private long storedNs;

    KnownSafeMark(final SiteView view) {
        this.view = view;
    }

    void update() {
        if (generation != view.history().generation()) {
            generation = view.history().generation();
            final String text = view.ports.disk().read(FILE);
            stored = text.matches(prefix() + "\\d{1,18}") ? Long.parseLong(text.substring(prefix().length())) : 0;
            sequence = stored;
        }
        if (view.end.generation() == generation.number()) {
            sequence = Math.max(sequence, view.shared.safeMark().sequence());
        }
        for (final Beacon peer : view.current) {
            sequence = Math.max(sequence, peer.position().safe());
        }
    }

    void store() {
        if (sequence > Math.max(stored, view.end.sequence()) && !view.shared.state().votes()
            && !view.shared.state().isFinal()
            && (stored == 0 || storedNs == 0 || view.nowNs - storedNs >= WRITE_INTERVAL_NS)) {
            view.ports.disk().write(FILE, prefix() + sequence);
            stored = sequence;
            storedNs = view.nowNs;
        }
    }

    long sequence() {
        return sequence;
    }

    /** Whether neither this site nor any that responds holds all safe records. */
    boolean isOutOfReach() {
        return sequence > Math.max(view.end.sequence(), view.highestSequence());
    }

    private String prefix() {
        return "generation=" + generation.number() + " chain=" + Long.toHexString(generation.chain()) + " sequence=";
    }
}
