package io.everbook.gateway.fix;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Logs warnings that clients can cause: each text once a minute, and a limited number of texts in that minute. */
final class ThrottledLog {
    static final int LINES_MAX = 100;
    static final long PERIOD_NS = TimeUnit.MINUTES.toNanos(1);

    private final Set<String> logged = new HashSet<>();
    private final Consumer<String> output;
    private long periodStartNs;
    private long suppressed;

    ThrottledLog(final Consumer<String> output, final long nowNs) {
        this.output = output;
        periodStartNs = nowNs;
    }

    void warn(final String text) {
        if (logged.size() < LINES_MAX && logged.add(text)) {
            output.accept(text);
        } else {
            suppressed++;
        }
    }

    void tick(final long nowNs) {
        if (nowNs - periodStartNs >= PERIOD_NS) {
            if (suppressed > 0) {
                output.accept(suppressed + " more FIX warnings were suppressed in the last minute");
            }
            periodStartNs = nowNs;
            suppressed = 0;
            logged.clear();
        }
    }
}
