package io.everbook.testkit.bench.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Draws a grouped bar chart as SVG, with one bar per series in each group and the value above each bar. */
final class BarChart {
    private static final String[] COLOURS = {"#1b6ca8", "#4fb0e5", "#b3541e", "#e39a6d", "#8a8a8a"};
    /** Legend texts for the series whose names, which are also JSON keys, do not explain themselves. */
    private static final Map<String, String> LABELS =
        Map.of("front-door", "full command path", "exchange-core-door", "exchange-core, full path");
    private static final int BAR = 34;
    private static final int GAP = 26;
    private static final int TOP = 64;
    private static final int HEIGHT = 220;
    private static final int BOTTOM = TOP + HEIGHT;
    private static final int LEFT = 20;
    private static final int LEGEND = 150;

    private final StringBuilder svg = new StringBuilder();
    private final Map<String, ? extends Map<String, Double>> groups;
    private final List<String> series;
    private final String format;
    private final double largest;

    private BarChart(
        final Map<String, ? extends Map<String, Double>> groups, final List<String> series, final String format) {
        this.groups = groups;
        this.series = series;
        this.format = format;
        largest = groups.values().stream().flatMap(group -> group.values().stream())
            .mapToDouble(Double::doubleValue).max().orElse(1);
    }

    /**
     * Draws a chart.
     *
     * @param groups values by series, by the name under them.
     * @param series in the order of their bars, at most five.
     * @return the SVG document.
     */
    static String draw(
        final String title, final Map<String, ? extends Map<String, Double>> groups, final List<String> series,
        final String format) {
        return new BarChart(groups, series, format).draw(title);
    }

    private String draw(final String title) {
        final int groupWidth = series.size() * BAR + GAP;
        final int width = LEFT * 2 + Math.max(groups.size() * groupWidth, series.size() * LEGEND);
        svg.append(String.format(Locale.ROOT, "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" "
            + "font-family=\"sans-serif\" font-size=\"11\">%n<rect width=\"100%%\" height=\"100%%\" fill=\"white\"/>%n",
            width, BOTTOM + 30));
        text(LEFT, 20, "start", title);
        for (int i = 0; i < series.size(); i++) {
            rectangle(LEFT + i * LEGEND, 32, 10, 10, i);
            text(LEFT + i * LEGEND + 14, 41, "start", LABELS.getOrDefault(series.get(i), series.get(i)));
        }
        int left = LEFT;
        for (final String group : new ArrayList<>(groups.keySet())) {
            bars(left, groups.get(group));
            text(left + series.size() * BAR / 2, BOTTOM + 18, "middle", group);
            left += groupWidth;
        }
        return svg.append("</svg>\n").toString();
    }

    private void bars(final int left, final Map<String, Double> values) {
        for (int i = 0; i < series.size(); i++) {
            final double value = values.getOrDefault(series.get(i), 0.0);
            final int height = (int) Math.round(value / largest * HEIGHT);
            rectangle(left + i * BAR, BOTTOM - height, BAR - 4, height, i);
            text(left + i * BAR + BAR / 2 - 2, BOTTOM - height - 4, "middle",
                String.format(Locale.ROOT, format, value));
        }
    }

    private void rectangle(final int x, final int y, final int width, final int height, final int colour) {
        svg.append(String.format(Locale.ROOT, "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"%s\"/>%n",
            x, y, width, height, COLOURS[colour]));
    }

    private void text(final int x, final int y, final String anchor, final String words) {
        svg.append(String.format(Locale.ROOT, "<text x=\"%d\" y=\"%d\" text-anchor=\"%s\">%s</text>%n",
            x, y, anchor, words));
    }
}
