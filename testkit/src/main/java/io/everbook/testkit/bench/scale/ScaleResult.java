package io.everbook.testkit.bench.scale;

import io.everbook.testkit.bench.support.Timed;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The results of a {@link ScaleCase} at two sizes.
 *
 * @param small the result at the base size.
 * @param large the result at ten times that size.
 */
record ScaleResult(AtSize small, AtSize large) {
    /** The work limits in the manual promise this size. */
    private static final int MAX_RECORD_BYTES = 4 << 20;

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

    static List<String> recordFailures(final long bytes) {
        return bytes > MAX_RECORD_BYTES ? List.of("record above " + (MAX_RECORD_BYTES >> 20) + " MiB") : List.of();
    }

    private long max(final ToLongFunction<ScaleCase.Run> value) {
        return Stream.concat(small.runs().stream(), large.runs().stream()).mapToLong(value).max().orElseThrow();
    }
}
