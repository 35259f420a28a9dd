package io.everbook.testkit.verify.simulation;

import io.everbook.site.protocol.Ports;

/** The clocks of a site's process. The log's clock starts from the machine's, and a run is too short for slewing. */
final class SimulatedClock implements Ports.Clock {
    private final SimulatedMachine machine;
    private long logOffsetNs;

    SimulatedClock(final SimulatedMachine machine) {
        this.machine = machine;
        logOffsetNs = wallOffsetNs();
    }

    long logNs() {
        return machine.world.nowNs() + logOffsetNs;
    }

    @Override
    public long wallOffsetNs() {
        return machine.wallNs() - machine.world.nowNs();
    }

    @Override
    public long logOffsetNs() {
        return logOffsetNs;
    }

    @Override
    public void correct(final long byNs, final boolean jumps) {
        logOffsetNs = jumps ? wallOffsetNs() + byNs : logOffsetNs;
    }
}
