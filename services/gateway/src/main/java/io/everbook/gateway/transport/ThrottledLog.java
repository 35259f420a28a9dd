package io.everbook.gateway.transport;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Logs warnings that clients can cause: each text once a minute, and a limited number of texts in that minute. */
public final class ThrottledLog {
    static final int LINES_MAX = 100;
    static final long PERIOD_NS = TimeUnit.MINUTES.toNanos(1);

    private final Set<String> logged = new HashSet<>();
    private final String protocol;
    private final Consumer<String> output;
    private long periodStartNs;
    private long suppressed;

    public ThrottledLog(final String protocol, final Consumer<String> output, final long nowNs) {
        this.protocol = protocol;
        this.output = output;
        periodStartNs = nowNs;
    }

    public void warn(final String text) {
        if (logged.size() < LINES_MAX && logged.add(text)) {
            output.accept(text);
        } else {
            suppressed++;
        }
    }

    public void tick(final long nowNs) {
        if (nowNs - periodStartNs >= PERIOD_NS) {
            if (suppressed > 0) {
                output.accept(suppressed + " more " + protocol + " warnings were suppressed in the last minute");
            }
            periodStartNs = nowNs;
            suppressed = 0;
            logged.clear();
        }
    }
}
