package io.everbook.perpetuals.state;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.perpetuals.math.Exact;

/** The kinds of timers. Those that are due at the same time run in this order. */
public enum Timer {
    /** An instrument's next funding time or change of status. */
    MARKET,
    /** A holding that a bust may have left unused, or that has margin to return. */
    RELEASE,
    /** The next step of an instrument's final settlement. */
    SETTLEMENT,
    /** The next step of sweeps and liquidations. */
    SWEEP,
    /** The next attempt of an index that is held back. */
    INDEX;

    /** The ratio of engine time to the time in formulas. */
    public static final long NANOS_PER_MS = 1_000_000;

    private static final Timer[] ALL = values();

    /** Returns the kind of a timer's key. A cast to int gives its subject. */
    public static Timer of(final long key) {
        return ALL[TableId.upper(key)];
    }

    /** Returns the engine time in whole milliseconds (NUM-1). */
    public static long nowMs(final ExtensionHost host) {
        return host.timeNs() / NANOS_PER_MS;
    }

    /** Sets the timer of a subject, or cancels it if the time is {@link ExtensionHost#NEVER}. */
    public void setMs(final ExtensionHost host, final int subject, final long timeMs) {
        setNs(host, subject, Exact.product(timeMs, NANOS_PER_MS));
    }

    /** Does the same with an engine time. */
    public void setNs(final ExtensionHost host, final int subject, final long timeNs) {
        host.schedule(TableId.key(ordinal(), subject), timeNs);
    }

    /** Makes the timer of a subject due. */
    public void setNow(final ExtensionHost host, final int subject) {
        setNs(host, subject, host.timeNs());
    }
}
