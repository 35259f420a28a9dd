package io.everbook.testkit.measure;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A nearly idle process that reports when it was not scheduled on time, which indicates a stall of the whole machine.
 * It exits when its standard input closes.
 */
final class StallProbe {
    static final String STOOD = "STOOD";
    static final String FROM = "fromNs";
    static final String TO = "toNs";
    private static final long SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long SHORTEST_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private StallProbe() {
    }

    /**
     * Runs the probe.
     *
     * @param args none.
     * @throws IOException if its standard input cannot be read.
     */
    public static void main(final String[] args) throws IOException {
        final Thread ticker = new Thread(StallProbe::tick, "ticker");
        ticker.setDaemon(true);
        ticker.start();
        System.in.transferTo(OutputStream.nullOutputStream());
    }

    private static void tick() {
        long lastNs = System.nanoTime();
        while (true) {
            LockSupport.parkNanos(SLEEP_NS);
            final long nowNs = System.nanoTime();
            if (nowNs - lastNs > SHORTEST_NS) {
                System.out.println(STOOD + " " + FROM + "=" + lastNs + " " + TO + "=" + nowNs);
            }
            lastNs = System.nanoTime();
        }
    }
}
