package io.everbook.cli.cluster;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToIntFunction;

/** A mixin for commands that can run as repeated drills and record each result. */
final class DrillOptions {
    @Option(names = "--every", defaultValue = "PT1H", paramLabel = "DURATION",
        description = "Interval between drills, as an ISO 8601 duration such as PT30S or PT24H (default:"
            + " ${DEFAULT-VALUE}).")
    private Duration every;

    @Option(names = "--times", paramLabel = "N", defaultValue = "1",
        description = "Number of drills (default: ${DEFAULT-VALUE}).")
    private int times;

    @Option(names = "--record", defaultValue = "drills.jsonl", paramLabel = "FILE",
        description = "File to which each drill appends one JSON line (default: ${DEFAULT-VALUE}).")
    private Path record;

    private final List<Map<String, Object>> results = new ArrayList<>();

    /** Runs the drills and returns the highest exit code. Each drill fills in its own result. */
    int run(final ToIntFunction<Map<String, Object>> drill) throws IOException {
        int exitCode = ExitCode.DONE;
        for (int i = 0; i < times; i++) {
            if (i > 0) {
                LockSupport.parkNanos(every.toNanos());
            }
            exitCode = Math.max(exitCode, drill.applyAsInt(nextLine()));
            Files.writeString(record, Report.toJson(results.get(i)) + System.lineSeparator(),
                StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        return exitCode;
    }

    Map<String, Object> nextLine() {
        results.add(new LinkedHashMap<>(Map.of("time", Instant.now().toString())));
        return results.get(results.size() - 1);
    }

    List<Map<String, Object>> results() {
        return results;
    }
}
