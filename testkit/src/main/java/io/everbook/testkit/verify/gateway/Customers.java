package io.everbook.testkit.verify.gateway;

import java.util.List;
import java.util.Map;

/** The clients of one gateway protocol. They trade with each other at a steady rate, whatever fails. */
interface Customers extends AutoCloseable {
    int COUNT = 20;
    int RATE = 1_000;

    /** A trader with this many open requests skips its turn, so that a slow machine can catch up. */
    int MAX_OPEN_REQUESTS = 100;

    /** Suspends or resumes new requests. */
    void pause(boolean isPaused);

    /** Stops new requests permanently. */
    void stop();

    /** Names the clients that have had no response since a time, or their earlier requests that are still open. */
    List<String> unservedSince(long timeNs);

    /** Returns the connection faults that can be injected into this protocol, by name. */
    default Map<String, Runnable> lineFaults() {
        return Map.of();
    }

    /** Returns the clients that cannot run on this machine, each with the reason. */
    default Map<String, String> skipped() {
        return Map.of();
    }

    /** Compares what the clients received with the journal, and adds counts and differences. Ends their trading. */
    void check(JournalOrders journal, Map<String, Object> figures, List<String> failures);

    /** Compares what can only be compared while nobody trades. It is called after each fault. */
    default void checkWhilePaused(final List<String> failures) {
    }

    /** Adds a failure unless the clients were explicitly notified of lost orders and fills. */
    void checkLoss(List<String> failures);

    @Override
    void close();

    /** Sides alternate at prices that cross, so that books stay small and a duplicated order would trade. */
    static int side(final int trader, final long count) {
        return 1 + (int) ((trader + count) % 2);
    }

    static String price(final long count) {
        return "50000.0" + count % 3;
    }

    /** The name is longer than the engine's ids, so the gateway needs the memo to report it. */
    static String name(final int trader, final long count) {
        return "order-of-trader-" + trader + "-no-" + count;
    }
}
