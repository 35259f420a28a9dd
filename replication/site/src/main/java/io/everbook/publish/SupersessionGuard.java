package io.everbook.publish;

import io.everbook.api.EverbookException;
import io.everbook.site.generation.Generation;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Stops a reader when its site is superseded, because the site's last records are then not part of the exchange's
 * history. Used by the reader's thread.
 */
final class SupersessionGuard implements ReaderPart {
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Path site;
    private final ReaderPart part;
    private long checkedNs = System.nanoTime();

    SupersessionGuard(final Path site, final Supplier<ReaderPart> opening) {
        this.site = site;
        check();
        part = opening.get();
    }

    @Override
    public int doWork(final long nowNs) {
        if (nowNs - checkedNs > CHECK_INTERVAL_NS) {
            checkedNs = nowNs;
            check();
        }
        return part.doWork(nowNs);
    }

    @Override
    public void close() {
        part.close();
    }

    private void check() {
        final String superseded = Generation.superseded(site);
        if (!superseded.isEmpty()) {
            throw new EverbookException("the site is " + superseded);
        }
    }
}
