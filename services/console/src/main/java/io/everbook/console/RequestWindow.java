package io.everbook.console;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Turns the counters in one gateway's metrics into the figures of the last minute. Not thread-safe. */
final class RequestWindow {
    private static final long LENGTH_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int REASONS = 3;
    private static final Pattern BUCKET = Pattern.compile(
        "(?m)^everbook_gateway_request_seconds_bucket\\{.*kind=\"(?:order|cancel)\".*le=\"([^\"]+)\".*} (\\S+)$");
    private static final Pattern REJECTIONS =
        Pattern.compile("(?m)^everbook_gateway_rejections_total\\{.*reason=\"(\\w+)\".*} (\\S+)$");

    private final Deque<Counters> samples = new ArrayDeque<>();

    /**
     * The figures of one minute.
     *
     * @param orders the number of orders and cancels.
     * @param p99Us the upper bound of the bucket with their 99th percentile; null without any, and -1 beyond the last.
     * @param rejections the number of rejected requests of any kind.
     * @param reasons the most frequent reasons, in that order.
     */
    record Requests(long orders, Long p99Us, long rejections, List<Reason> reasons) {
    }

    record Reason(String name, long count) {
    }

    /** The buckets are cumulative, by their upper bound in seconds. */
    private record Counters(long atNs, NavigableMap<Double, Long> buckets, Map<String, Long> rejections) {
        long orders() {
            return buckets.lastEntry().getValue();
        }
    }

    /** Returns null if the text has no request metrics. */
    Requests add(final String metrics, final long nowNs) {
        final Counters now = new Counters(nowNs,
            BUCKET.matcher(metrics).results().collect(Collectors.toMap(
                line -> Double.valueOf(line.group(1).replace("Inf", "Infinity")), RequestWindow::count, Long::sum,
                TreeMap::new)),
            REJECTIONS.matcher(metrics).results()
                .collect(Collectors.toMap(line -> line.group(1), RequestWindow::count, Long::sum)));
        if (now.buckets.isEmpty()) {
            return null;
        }
        // A restart resets the counters.
        samples.removeIf(each -> nowNs - each.atNs > LENGTH_NS || each.orders() > now.orders()
            || each.rejections.entrySet().stream()
                .anyMatch(reason -> reason.getValue() > now.rejections.getOrDefault(reason.getKey(), 0L)));
        samples.add(now);
        return between(samples.getFirst(), now);
    }

    private static Requests between(final Counters first, final Counters last) {
        final long orders = last.orders() - first.orders();
        final Long p99Us = last.buckets.keySet().stream().filter(bound -> orders > 0
                && 100 * (last.buckets.get(bound) - first.buckets.getOrDefault(bound, 0L)) >= 99 * orders)
            .map(bound -> bound.isInfinite() ? -1 : Math.round(bound * 1e6)).findFirst().orElse(null);
        final List<Reason> reasons = last.rejections.entrySet().stream()
            .map(each -> new Reason(each.getKey(), each.getValue() - first.rejections.getOrDefault(each.getKey(), 0L)))
            .filter(each -> each.count > 0)
            .sorted(Comparator.comparingLong(Reason::count).reversed().thenComparing(Reason::name)).toList();
        return new Requests(
            orders, p99Us, reasons.stream().mapToLong(Reason::count).sum(), reasons.stream().limit(REASONS).toList());
    }

    private static long count(final MatchResult line) {
        return Math.round(Double.parseDouble(line.group(2)));
    }
}
