package io.everbook.testkit.verify.scenario;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;
import org.HdrHistogram.Histogram;

import java.util.concurrent.TimeUnit;

/**
 * The sites of several providers talk through tunnels, as the manual says, and the tunnels have troubles of their own.
 *
 * <p><b>What happened.</b> A tunnel between providers is one more thing that an operator changes while the exchange
 * runs. A peer is removed by a wrong file, and two sites that are well, with cables that are well, don't hear each
 * other. Keys are changed on purpose, and for a moment the ends don't know each other.
 *
 * <p><b>What is injected.</b> Sites and clients are put into tunnels of WireGuard under load. Then the tunnel between
 * the leader and a follower is gone for 5 s, and three times the leader's end gets a new key.
 *
 * <p><b>What must hold.</b> Every invariant of every run, the limit for silences (I28) among them.
 *
 * <p><b>What is measured.</b> Round trips at the ordinary rate, and answers a second where every session sends all that
 * is taken, both without the tunnels and in them; and the epochs begun by the faults. With wireguard-go, on two cores
 * that had other work too, the middle round trip took 5.2 to 6.5 ms in place of 3.1; the rate differed by less than it
 * does from run to run; the longest silence was 0.3 s, and nobody else came to lead.
 */
final class InTunnels implements RunScript {
    private static final long CUT_MS = 5_000;
    private static final long CALM_MS = 6_000;
    private static final long FLOOD_MS = 3_000;
    private static final int KEYS = 3;

    @Override
    public void play(final RunContext stage) {
        stage.rig().snapshot();
        flood(stage);
        measure(stage, "without tunnels");
        stage.rig().raiseTunnels();
        measure(stage, "in tunnels");
        final long epoch = stage.rig().epoch();
        stage.strike(FaultKind.TUNNEL_CUT).last(CUT_MS).recover();
        for (int i = 0; i < KEYS; i++) {
            stage.strike(FaultKind.NEW_TUNNEL_KEY).last().recover();
        }
        stage.measured("epochs begun", stage.rig().epoch() - epoch);
    }

    private static void measure(final RunContext stage, final String where) {
        stage.steady(CALM_MS / 2);
        stage.clients().takeRoundTrips();
        stage.steady(CALM_MS);
        final Histogram calm = stage.clients().takeRoundTrips();
        stage.measured("round trip us " + where, "p50 " + us(calm, 50) + ", p99 " + us(calm, 99));
        stage.measured("most answers a second " + where, flood(stage));
    }

    private static long flood(final RunContext stage) {
        final long before = stage.clients().answered();
        final long startNs = System.nanoTime();
        stage.clients().floodByAll(TimeUnit.MILLISECONDS.toNanos(FLOOD_MS));
        stage.steady(FLOOD_MS);
        return (stage.clients().answered() - before) * TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - startNs);
    }

    private static long us(final Histogram times, final double percentile) {
        return TimeUnit.NANOSECONDS.toMicros(times.getValueAtPercentile(percentile));
    }
}
