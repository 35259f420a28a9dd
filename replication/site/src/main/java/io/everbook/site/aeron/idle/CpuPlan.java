package io.everbook.site.aeron.idle;

import io.everbook.api.EverbookException;
import io.everbook.journal.Platform;
import io.everbook.logging.Log;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The setting {@code site.cpus}, which gives each thread on the command path a CPU. Immutable. */
public final class CpuPlan {
    private static final Log LOGGER = Log.of(CpuPlan.class);
    private static final Pattern RANGE = Pattern.compile("(\\d{1,4})(?:-(\\d{1,4}))?");
    /** The size of the C library's CPU set. */
    private static final int CPUS_MAX = 1_024;
    /** Pinned threads wake no others, because that takes a system call. The background threads poll instead. */
    private static final long BACKGROUND_IDLE_NS = TimeUnit.MICROSECONDS.toNanos(300);

    private final List<Integer> cpus;
    private final BitSet unpinned;

    /** The pinned threads, in the order of the setting. */
    public enum Role {
        RECEIVER, SENDER, CONDUCTOR, CONSENSUS, ARCHIVE, SERVICE
    }

    /** Refuses CPUs that this process cannot use. All other threads keep the CPUs of the calling thread. */
    public CpuPlan(final String setting) {
        cpus = parse(setting);
        unpinned = isDedicated() ? Platform.cpus() : new BitSet();
        if (isDedicated() && unpinned.isEmpty()) {
            throw new EverbookException("site.cpus=" + setting + " needs Linux, and a native library that did not load;"
                + " remove the setting, or set java.io.tmpdir to a directory that is not mounted noexec");
        }
        cpus.forEach(cpu -> requireUsable(setting, cpu));
        if (cpus.stream().anyMatch(unpinned::get)) {
            LOGGER.warn("site.cpus=" + setting + " overlaps the CPUs " + unpinned + " of the site's other threads;"
                + " start the site on other CPUs with taskset or CPUAffinity");
        }
    }

    /** Checks only the syntax, because commands on other machines also read a site's configuration. */
    public static List<Integer> parse(final String setting) {
        if (setting.isEmpty()) {
            return List.of();
        }
        final List<Integer> cpus = new ArrayList<>();
        for (final String item : setting.split(",", -1)) {
            final Matcher range = RANGE.matcher(item.strip());
            require(range.matches(), setting);
            final int first = Integer.parseInt(range.group(1));
            final int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
            require(first <= last && last < CPUS_MAX, setting);
            IntStream.rangeClosed(first, last).forEach(cpus::add);
        }
        require(cpus.size() == Role.values().length, setting);
        return cpus;
    }

    /** Whether the setting is in use. */
    public boolean isDedicated() {
        return !cpus.isEmpty();
    }

    /** The value of {@code site.idleUs} that applies, in nanoseconds. */
    public long idleNs(final long configuredNs) {
        return isDedicated() ? Math.min(configuredNs, BACKGROUND_IDLE_NS) : configuredNs;
    }

    /** Returns the idle strategy of a thread: one that pins it, or the given one if the setting is not in use. */
    public IdleStrategy idle(final Role role, final IdleStrategy otherwise, final BooleanSupplier isOwnThread) {
        if (!isDedicated()) {
            return otherwise;
        }
        final int cpu = cpus.get(role.ordinal());
        // Threads that spin on one CPU would make each other wait for a whole time slice.
        final IdleStrategy idle = Collections.frequency(cpus, cpu) == 1
            ? BusySpinIdleStrategy.INSTANCE : new BackoffIdleStrategy(10, 5, 1_000, 50_000);
        return new PinningIdleStrategy(only(cpu), unpinned, idle, isOwnThread);
    }

    /** Asks the kernel, because an isolated CPU is usable although it is not in the mask that a process inherits. */
    private void requireUsable(final String setting, final int cpu) {
        if (!Platform.pin(only(cpu))) {
            throw new EverbookException("site.cpus=" + setting + ": cannot pin a thread to CPU " + cpu + "; expected"
                + " a CPU that exists, is online and is in this process's cpuset, on Linux");
        }
        Platform.pin(unpinned);
    }

    private static BitSet only(final int cpu) {
        final BitSet mask = new BitSet();
        mask.set(cpu);
        return mask;
    }

    private static void require(final boolean holds, final String setting) {
        if (!holds) {
            throw new EverbookException("site.cpus=" + setting + " must list six CPUs from 0 to " + (CPUS_MAX - 1)
                + ", such as 2-7 or 2,3,4,6,6,8: for the receiver, sender, conductor, consensus module, archive and"
                + " service");
        }
    }
}
