package io.everbook.testing;

import java.util.List;
import java.util.concurrent.Executor;

/**
 * The JUnit tags that assign a test to a suite. A test without a tag belongs to the fast suite, {@code mvn verify}.
 * The profiles in the root POM select tests by these tags.
 */
public final class Suite {
    /**
     * The test starts site or gateway processes, or needs root or a tool other than the JDK. It runs with
     * {@code -Psystem} and {@code -Pfull}.
     */
    public static final String SYSTEM = "system";
    /** The test takes a third of a second or more. It runs with {@code -Pmedium} and {@code -Pfull}. */
    public static final String MEDIUM = "medium";
    /** The test takes too long to run for every change. It runs only with {@code -Pfull}. */
    public static final String SLOW = "slow";
    /** The one system test that the fast suite runs: a failover of three real sites. */
    public static final String SMOKE = "smoke";
    /** Runs each task on its own thread, so that a task that blocks cannot hold up another. */
    public static final Executor NEW_THREAD = task -> new Thread(task).start();

    /**
     * The GC flags that the launcher gives a site, for tests that start the members of a cluster. With the JVM's
     * default young generation, a member's first GC pause can exceed the heartbeat timeout.
     */
    public static final List<String> SITE_GC_FLAGS = List.of("-XX:+UseSerialGC", "-XX:MetaspaceSize=128m", "-Xmn8m");

    private static final long SEED =
        Long.getLong("everbook.seed", Boolean.getBoolean("everbook.full") ? System.nanoTime() : 1);

    private Suite() {
    }

    /**
     * Chooses the seed of a random test. It is fixed in the fast and system suites, so that they fail only because of
     * a change, and new in every run with {@code -Pfull}. {@code -Deverbook.seed} overrides both. Every call in a JVM
     * returns the same seed.
     */
    public static long seed() {
        return SEED;
    }

    /**
     * Chooses the size of a seeded random test.
     *
     * @param quick the size in the fast and system suites.
     * @param full the size with {@code -Pfull}.
     */
    public static int size(final int quick, final int full) {
        return Boolean.getBoolean("everbook.full") ? full : quick;
    }
}
