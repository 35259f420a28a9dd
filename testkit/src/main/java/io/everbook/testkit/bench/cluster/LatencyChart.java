package io.everbook.testkit.bench.cluster;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Draws latency percentiles on a logarithmic axis against the achieved throughput, as SVG. */
final class LatencyChart {
    private static final int LEFT = 84;
    private static final int RIGHT = 720;
    private static final int TOP = 72;
    private static final int BOTTOM = 380;
    private static final int LEGEND_Y = 50;
    private static final int LEGEND_STEP = 80;
    private static final List<Series> SERIES = List.of(
        new Series("p50", 50, "#0072b2"), new Series("p99", 99, "#009e73"), new Series("p99.9", 99.9, "#d55e00"));

    private final StringBuilder svg = new StringBuilder();
    private final List<RateResult> results;
    private final int lowestDecade;
    private final int highestDecade;
    private final long step;
    private final long maxThroughput;

    private record Series(String name, double percentile, String colour) {
    }

    private LatencyChart(final List<RateResult> results) {
        this.results = results;
        lowestDecade = (int) results.stream().mapToDouble(result -> log(result.us(50))).min().orElseThrow();
        highestDecade = 1 + (int) results.stream().mapToDouble(result -> log(result.us(99.9))).max().orElseThrow();
        final long most = results.stream().mapToLong(RateResult::throughput).max().orElseThrow();
        final long unit = Math.round(Math.pow(10, (int) log(most / 7.0)));
        step = LongStream.of(1, 2, 5).map(factor -> factor * unit).filter(size -> size * 7 >= most).findFirst()
            .orElse(10 * unit);
        maxThroughput = (most / step + 1) * step;
    }

    static String of(final List<RateResult> results) {
        return new LatencyChart(results).draw();
    }

    private String draw() {
        add("<svg xmlns='http://www.w3.org/2000/svg' width='760' height='440' viewBox='0 0 760 440'"
            + " font-family='sans-serif' font-size='13'>");
        add("<rect width='760' height='440' fill='white'/>");
        add("<text x='%d' y='26' font-size='16' font-weight='bold'>Round trip from the intended send time</text>",
            LEFT);
        axes();
        for (final Series series : SERIES) {
            legend(SERIES.indexOf(series), series.name, series.colour, true);
            add("<polyline fill='none' stroke='%s' stroke-width='2' points='%s'/>", series.colour, results.stream()
                .map(result -> x(result.throughput()) + "," + y(result.us(series.percentile)))
                .collect(Collectors.joining(" ")));
            results.forEach(result ->
                point(x(result.throughput()), y(result.us(series.percentile)), series.colour, result.isSustained()));
        }
        if (!results.stream().allMatch(RateResult::isSustained)) {
            legend(SERIES.size(), "offered rate not sustained", "#555", false);
        }
        add("</svg>");
        return svg.toString();
    }

    private void axes() {
        for (int decade = lowestDecade; decade <= highestDecade; decade++) {
            final long us = Math.round(Math.pow(10, decade));
            for (int factor = 2; decade < highestDecade && factor < 10; factor++) {
                add("<path d='M%d %dH%d' stroke='#f0f0f0'/>", LEFT, y(us * factor), RIGHT);
            }
            add("<path d='M%d %dH%d' stroke='#ccc'/>", LEFT, y(us), RIGHT);
            add("<text x='%d' y='%d' text-anchor='end'>%s</text>", LEFT - 10, y(us) + 4,
                us < 1_000 ? us + " µs" : us < 1_000_000 ? us / 1_000 + " ms" : us / 1_000_000 + " s");
        }
        for (long throughput = 0; throughput <= maxThroughput; throughput += step) {
            add("<path d='M%d %dV%d' stroke='#ccc'/>", x(throughput), TOP, BOTTOM);
            add("<text x='%d' y='%d' text-anchor='middle'>%,d</text>", x(throughput), BOTTOM + 20, throughput);
        }
        add("<text x='%d' y='%d' text-anchor='middle'>Achieved commands per second</text>", (LEFT + RIGHT) / 2,
            BOTTOM + 44);
    }

    private void legend(final int place, final String name, final String colour, final boolean isFilled) {
        final int x = LEFT + 5 + place * LEGEND_STEP;
        point(x, LEGEND_Y, colour, isFilled);
        add("<text x='%d' y='%d'>%s</text>", x + 10, LEGEND_Y + 4, name);
    }

    private void point(final long x, final long y, final String colour, final boolean isFilled) {
        add("<circle cx='%d' cy='%d' r='4' stroke='%s' stroke-width='2' fill='%s'/>", x, y, colour,
            isFilled ? colour : "white");
    }

    private long x(final long throughput) {
        return LEFT + (RIGHT - LEFT) * throughput / maxThroughput;
    }

    private long y(final double us) {
        return Math.round(BOTTOM - (BOTTOM - TOP) * (log(us) - lowestDecade) / (highestDecade - lowestDecade));
    }

    private static double log(final double value) {
        return Math.log10(Math.max(1, value));
    }

    private void add(final String format, final Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
