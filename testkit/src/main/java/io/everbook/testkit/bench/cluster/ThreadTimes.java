package io.everbook.testkit.bench.cluster;

import io.everbook.journal.Platform;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads a site's CPU time per thread from Linux. Each thread corresponds to one stage of a command. */
final class ThreadTimes {
    private static final String OTHERS = "others";
    /** The prefixes of the thread names. A single-threaded driver is named after its directory. */
    private static final List<Map.Entry<String, String>> STAGES = List.of(
        Map.entry("/", "driver"), Map.entry("consensus", "consensus"), Map.entry("archive", "archive"),
        Map.entry("clustered", "service"), Map.entry("snapshot-f", "snapshots"), Map.entry("C1 ", "compilers"),
        Map.entry("C2 ", "compilers"), Map.entry("sender", "driver"), Map.entry("receiver", "driver"),
        Map.entry("driver-cond", "driver"));

    private final long pid;
    /** The last reading of each thread. Those that have ended stay, because the JVM ends its idle compiler threads. */
    private final Map<File, Map.Entry<String, Long>> threads = new HashMap<>();

    ThreadTimes(final long pid) {
        this.pid = pid;
    }

    /** Returns the CPU nanoseconds so far by stage, or zeros on a system other than Linux. */
    Map<String, Long> read() {
        final Map<String, Long> times = new LinkedHashMap<>();
        STAGES.forEach(stage -> times.put(stage.getValue(), 0L));
        times.put(OTHERS, 0L);
        final File[] tasks = Platform.proc(pid + "/task").toFile().listFiles();
        for (final File task : Objects.requireNonNullElse(tasks, new File[0])) {
            try {
                final long ns = Long.parseLong(read(task, "schedstat").split(" ")[0]);
                threads.put(task, Map.entry(stage(read(task, "comm")), ns));
            } catch (final IOException ended) {
                continue;
            }
        }
        threads.values().forEach(thread -> times.merge(thread.getKey(), thread.getValue(), Long::sum));
        return times;
    }

    private static String stage(final String thread) {
        return STAGES.stream().filter(stage -> thread.startsWith(stage.getKey())).map(Map.Entry::getValue).findFirst()
            .orElse(OTHERS);
    }

    private static String read(final File task, final String name) throws IOException {
        return Files.readString(task.toPath().resolve(name), StandardCharsets.ISO_8859_1);
    }
}
