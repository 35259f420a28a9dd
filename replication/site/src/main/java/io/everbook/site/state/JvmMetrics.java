package io.everbook.site.state;

import io.everbook.site.metrics.StatusMetrics;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;

/** Adds JVM metrics to a site's status. Stateless. */
public final class JvmMetrics {
    private JvmMetrics() {
    }

    /** Registers the JVM's memory and garbage collection metrics. */
    public static void add(final StatusMetrics metrics) {
        final Runtime runtime = Runtime.getRuntime();
        final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
        final long startedMs = ManagementFactory.getRuntimeMXBean().getStartTime();
        final long build = BuildVersion.number();
        metrics.add(BuildVersion.METRIC, () -> build);
        metrics.add("startedMs", () -> startedMs);
        metrics.add("heapBytes", () -> runtime.totalMemory() - runtime.freeMemory());
        metrics.add("heapMaxBytes", runtime::maxMemory);
        metrics.add("collections",
            () -> collectors.stream().mapToLong(GarbageCollectorMXBean::getCollectionCount).sum());
        metrics.add("collectionsMs",
            () -> collectors.stream().mapToLong(GarbageCollectorMXBean::getCollectionTime).sum());
    }
}
