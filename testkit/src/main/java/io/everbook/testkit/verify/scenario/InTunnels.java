package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;
import org.HdrHistogram.Histogram;

import java.util.concurrent.TimeUnit;

/**
 * The sites communicate through WireGuard tunnels that fail and are rekeyed.
 *
 *
 * <p><b>Background.</b> Operators change tunnels while the exchange runs. A wrong file can remove a peer and disconnect
 * two healthy sites, and a key rotation briefly interrupts traffic.
 *
 *
 * <p><b>Steps.</b> Sites and clients are moved into tunnels under load. The tunnel between the leader and a follower is
 * removed for 5 s. Then the leader's key is rotated three times.
 *
 *
 * <p><b>Checks.</b> All invariants hold, including the outage limit (I28).
 *
 *
 * <p><b>Report.</b> The round-trip time at the normal rate and the maximum throughput, each with and without tunnels,
 * and the number of new epochs.
 */
final class InTunnels implements RunScript {
    private static final long CUT_MS = 5_000;
    private static final long CALM_MS = 6_000;
    private static final long FLOOD_MS = 3_000;
    private static final int KEYS = 3;

    @Override
    public void play(final RunContext context) {
        context.targets().snapshot();
        flood(context);
        measure(context, "without tunnels");
        context.targets().raiseTunnels();
        measure(context, "in tunnels");
        final long epoch = context.targets().epoch();
        context.strike(FaultKind.TUNNEL_CUT).last(CUT_MS).recover();
        for (int i = 0; i < KEYS; i++) {
            context.strike(FaultKind.NEW_TUNNEL_KEY).last().recover();
        }
        context.measured("epochs begun", context.targets().epoch() - epoch);
    }

    private static void measure(final RunContext context, final String where) {
        context.steady(CALM_MS / 2);
        context.clients().takeRoundTrips();
        context.steady(CALM_MS);
        final Histogram calm = context.clients().takeRoundTrips();
        context.measured("round trip us " + where, "p50 " + us(calm, 50) + ", p99 " + us(calm, 99));
        context.measured("most answers a second " + where, flood(context));
    }

    private static long flood(final RunContext context) {
        final long before = context.clients().answered();
        final long startNs = System.nanoTime();
        context.clients().floodByAll(TimeUnit.MILLISECONDS.toNanos(FLOOD_MS));
        context.steady(FLOOD_MS);
        return (context.clients().answered() - before) * TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - startNs);
    }

    private static long us(final Histogram times, final double percentile) {
        return TimeUnit.NANOSECONDS.toMicros(times.getValueAtPercentile(percentile));
    }
}
