package io.everbook.testkit.bench.scale;

import io.everbook.testkit.bench.support.Timed;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The results of a {@link ScaleCase} at two sizes, and the limits that they are checked against.
 *
 * @param small the result at the base size.
 * @param large the result at ten times that size.
 */
record ScaleResult(AtSize small, AtSize large) {
    static final double MAX_RATIO = 1.5;
    static final int MAX_RECORD_CPU_MS = 50;
    static final int MAX_RECORD_BYTES = 4 << 20;

    /** All rounds at one size. */
    record AtSize(int size, List<ScaleCase.Run> runs) {
        /** The median of the rounds. */
        double cpuNsPerUnit() {
            final double[] sorted = runs.stream().mapToDouble(ScaleCase.Run::cpuNsPerUnit).sorted().toArray();
            return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
        }

        Map<String, Object> described() {
            final Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("size", size);
            fields.put("cpuNsPerUnit", Math.round(cpuNsPerUnit()));
            fields.put("rounds", runs.stream().map(ScaleResult::described).toList());
            return fields;
        }
    }

    static double ms(final long ns) {
        return Timed.rounded(ns / 1e6);
    }

    static Map<String, Object> described(final ScaleCase.Run run) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("units", run.units());
        fields.put("cpuNsPerUnit", Math.round(run.cpuNsPerUnit()));
        fields.put("firstTimedSequence", run.firstTimedSequence());
        fields.put("longestRecordSequence", run.records().longestSequence());
        fields.put("longestRecordCpuMs", ms(run.records().longestCpuNs()));
        fields.put("longestRecordWallMs", ms(run.records().longestWallNs()));
        return fields;
    }

    double ratio() {
        return Timed.rounded(large.cpuNsPerUnit() / small.cpuNsPerUnit());
    }

    double longestRecordCpuMs() {
        return ms(max(run -> run.records().longestCpuNs()));
    }

    long largestRecordBytes() {
        return max(ScaleCase.Run::largestRecordBytes);
    }

    /** The limits that were exceeded. */
    List<String> failures() {
        final List<String> failures = recordFailures(longestRecordCpuMs(), largestRecordBytes());
        if (ratio() > MAX_RATIO) {
            failures.add("ratio above " + MAX_RATIO);
        }
        return failures;
    }

    static List<String> recordFailures(final double cpuMs, final long bytes) {
        final List<String> failures = new ArrayList<>();
        if (cpuMs > MAX_RECORD_CPU_MS) {
            failures.add("record above " + MAX_RECORD_CPU_MS + " ms");
        }
        if (bytes > MAX_RECORD_BYTES) {
            failures.add("record above " + (MAX_RECORD_BYTES >> 20) + " MiB");
        }
        return failures;
    }

    private long max(final ToLongFunction<ScaleCase.Run> value) {
        return Stream.concat(small.runs().stream(), large.runs().stream()).mapToLong(value).max().orElseThrow();
    }
}
