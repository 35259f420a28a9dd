package io.everbook.site.lifecycle;

import io.everbook.site.SiteClock;
import io.everbook.site.protocol.Ports;

/** The state machine's view of the site's clocks. */
record ProtocolClock(SiteClock clock) implements Ports.Clock {
    @Override
    public long wallOffsetNs() {
        return clock.wallNs() - System.nanoTime();
    }

    @Override
    public long logOffsetNs() {
        return clock.readNs() - System.nanoTime();
    }

    @Override
    public void correct(final long byNs, final boolean jumps) {
        clock.correct(byNs, jumps);
    }
}
