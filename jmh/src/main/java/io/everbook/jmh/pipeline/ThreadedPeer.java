package io.everbook.jmh.pipeline;

import exchange.core2.core.ExchangeCore;
import io.everbook.journal.Platform;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;

/** Runs exchange-core as it is shipped, with a thread for each of grouping, journaling, risk, matching and results. */
final class ThreadedPeer extends PeerPipeline {
    private static final int CHECK_INTERVAL = 256;

    private final BitSet allowedCpus = Platform.cpus();
    private final PeerSetting setting;
    private final Responses responses;
    private final ExchangeCore core;
    private long sent;

    ThreadedPeer(final Path directory, final PeerSetting setting, final Responses responses) {
        this.setting = setting;
        this.responses = responses;
        if (setting.cpus() == PeerSetting.Cpus.ONE && !allowedCpus.isEmpty()) {
            // New threads inherit the affinity.
            Platform.pin(lastCpu());
        }
        core = new ExchangeCore((result, sequence) -> report(result, responses), setting.configuration(directory));
        core.startup();
        openMarket(core.getApi());
    }

    /** Sleeps before the ring is full, because the ring's own waiting would cost more CPU time. */
    @Override
    void onSent() {
        if (++sent % CHECK_INTERVAL == 0) {
            responses.await(sent - (setting.ring() - setting.group() - CHECK_INTERVAL));
        }
    }

    /** Leaves the CPU to the stages, unless they have their own. */
    @Override
    public void idle() {
        if (setting.cpus() != PeerSetting.Cpus.PINNED) {
            Thread.yield();
        }
    }

    @Override
    public void close() {
        Platform.pin(allowedCpus);
        core.shutdown(1, TimeUnit.MINUTES);
    }

    private BitSet lastCpu() {
        final BitSet last = (BitSet) allowedCpus.clone();
        last.clear(0, Math.max(0, last.length() - 1));
        return last;
    }
}
