package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.journal.Platform;
import io.everbook.logging.Log;

import java.nio.file.Path;
import java.util.BitSet;

/**
 * The CPUs of the threads that an exchange starts. Each thread pins itself when it starts, because it would otherwise
 * inherit the CPUs of its creator. Immutable.
 */
final class ThreadCpus {
    /** The size of the C library's CPU set. */
    private static final int CPUS_MAX = 1_024;

    private final BitSet exchange;
    private final BitSet background;

    /** An empty array leaves its threads unpinned. */
    ThreadCpus(final int[] exchange, final int[] background) {
        this.exchange = mask("exchangeCpus", exchange);
        this.background = mask("backgroundCpus", background);
        if (!this.exchange.isEmpty() && this.background.isEmpty()) {
            throw new EverbookException("exchangeCpus " + this.exchange + " needs backgroundCpus, or the background"
                + " threads would inherit these CPUs: set backgroundCpus to other CPUs");
        }
    }

    private static BitSet mask(final String setting, final int[] cpus) {
        final BitSet mask = new BitSet();
        for (final int cpu : cpus) {
            if (cpu < 0 || cpu >= CPUS_MAX) {
                throw new EverbookException(setting + " has CPU " + cpu + "; expected 0 to " + (CPUS_MAX - 1));
            }
            mask.set(cpu);
        }
        return mask;
    }

    /** Asks the kernel, because an isolated CPU is usable although it is not in the mask that a process inherits. */
    void requireUsable(final Path directory) {
        if (background.isEmpty()) {
            return;
        }
        Platform.loadLibraries(directory);
        final BitSet before = Platform.cpus();
        if (before.isEmpty()) {
            throw new EverbookException("exchangeCpus and backgroundCpus need Linux, and a native library that did not"
                + " load; remove the settings, or set java.io.tmpdir to a directory that is not mounted noexec");
        }
        try {
            exchange.stream().forEach(cpu -> requireUsable("exchangeCpus", cpu));
            background.stream().forEach(cpu -> requireUsable("backgroundCpus", cpu));
        } finally {
            Platform.pin(before);
        }
    }

    private static void requireUsable(final String setting, final int cpu) {
        if (!Platform.pin(mask(setting, new int[] {cpu}))) {
            throw new EverbookException(setting + ": cannot pin a thread to CPU " + cpu + "; expected a CPU that"
                + " exists, is online and is in this process's cpuset, on Linux");
        }
    }

    /** Creates the exchange's own thread, as a daemon. */
    Thread newExchangeThread(final Runnable work, final String name) {
        return newThread(exchange, work, name);
    }

    /** Creates a background thread, as a daemon. */
    Thread newBackgroundThread(final Runnable work, final String name) {
        return newThread(background, work, name);
    }

    /** Pins the calling thread as a background thread. */
    void pinToBackground() {
        pin(background);
    }

    private static Thread newThread(final BitSet cpus, final Runnable work, final String name) {
        final Thread thread = new Thread(() -> {
            pin(cpus);
            work.run();
        }, name);
        thread.setDaemon(true);
        return thread;
    }

    private static void pin(final BitSet cpus) {
        if (!cpus.isEmpty() && !Platform.pin(cpus)) {
            Log.of(EmbeddedExchange.class).warn("the CPUs " + cpus + " are no longer all available; the thread "
                + Thread.currentThread().getName() + " runs on " + Platform.cpus());
        }
    }
}
