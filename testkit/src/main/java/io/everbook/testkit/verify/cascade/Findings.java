package io.everbook.testkit.verify.cascade;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The figures and failures of a run. A missed time bound is kept apart, because a busy machine can cause it. */
final class Findings {
    private final Map<String, Object> figures = new LinkedHashMap<>();
    private final List<String> failures = new ArrayList<>();
    private final List<String> missedBounds = new ArrayList<>();

    void put(final String name, final Object value) {
        figures.put(name, value);
    }

    void expect(final String name, final Object value, final Object expected) {
        put(name, value);
        if (!value.equals(expected)) {
            fail(name + " is " + value + "; expected " + expected);
        }
    }

    void expectSome(final String name, final long count) {
        put(name, count);
        if (count <= 0) {
            fail(name + " is " + count + "; expected at least 1");
        }
    }

    void bound(final String name, final double value, final double limit) {
        put(name, Math.round(value * 100) / 100.0);
        if (value > limit) {
            missedBounds.add(name + " is " + figures.get(name) + "; the limit is " + limit);
        }
    }

    void fail(final String failure) {
        failures.add(failure);
    }

    List<String> failures() {
        return failures;
    }

    /** Ends the report, and returns the exit code. */
    int conclude(final Report report) {
        final List<String> all = Stream.concat(failures.stream(), missedBounds.stream()).toList();
        figures.forEach((name, value) -> report.field(name, value).line("  %-32s %s", name, value));
        all.forEach(failure -> report.line("FAILED %s", failure));
        report.line("%s", verdict(all));
        report.field("failures", all).field("correctness", verdict(failures)).field("timing", verdict(missedBounds))
            .field("verdict", verdict(all)).end();
        return all.isEmpty() ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }

    private static String verdict(final List<String> problems) {
        return problems.isEmpty() ? "VALID" : "INVALID";
    }
}
