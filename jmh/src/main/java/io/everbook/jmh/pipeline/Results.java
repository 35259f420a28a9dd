package io.everbook.jmh.pipeline;

import io.everbook.testkit.demo.FailoverRun;
import org.HdrHistogram.Histogram;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The figures of each contender, round by round. */
final class Results {
    private final Map<Contender, Map<Figure, List<Double>>> values = new LinkedHashMap<>();
    private final Map<Contender, Histogram> latenciesNs = new LinkedHashMap<>();

    void add(final Contender contender, final Histogram roundNs) {
        add(contender, Figure.of(roundNs));
        latenciesNs.computeIfAbsent(contender, first -> new Histogram(Round.DIGITS)).add(roundNs);
    }

    void add(final Contender contender, final Map<Figure, Double> round) {
        round.forEach((figure, value) -> values.computeIfAbsent(contender, first -> new EnumMap<>(Figure.class))
            .computeIfAbsent(figure, first -> new ArrayList<>()).add(value));
    }

    boolean has(final Contender contender, final Figure figure) {
        return values.getOrDefault(contender, Map.of()).containsKey(figure);
    }

    /** Returns a percentile of the latencies of all rounds together, or the median of the rounds for other figures. */
    double value(final Contender contender, final Figure figure) {
        return figure.percentile > 0 ? Figure.of(latenciesNs.get(contender)).get(figure)
            : FailoverRun.median(values.get(contender).get(figure).stream().mapToDouble(value -> value).toArray());
    }

    /** Returns the ratio of two percentiles, or the median of the ratios within each round, to three digits. */
    double ratio(final Contender contender, final Contender baseline, final Figure figure) {
        final List<Double> own = values.get(contender).get(figure);
        final List<Double> other = values.get(baseline).get(figure);
        final double ratio = figure.percentile > 0 ? value(contender, figure) / value(baseline, figure)
            : FailoverRun.median(IntStream.range(0, own.size()).mapToDouble(i -> own.get(i) / other.get(i)).toArray());
        return new BigDecimal(ratio, new MathContext(3)).doubleValue();
    }

    /** Returns the candidates for which a figure was measured, with the best first. */
    List<Contender> ranking(final List<Contender> candidates, final Figure figure) {
        return candidates.stream().filter(candidate -> has(candidate, figure))
            .sorted(Comparator.comparingDouble(candidate -> -figure.merit(value(candidate, figure)))).toList();
    }

    /** Returns every value, for the JSON report. */
    Map<String, Map<String, Object>> described() {
        final Map<String, Map<String, Object>> described = new LinkedHashMap<>();
        values.forEach((contender, figures) -> figures.forEach((figure, rounds) -> described
            .computeIfAbsent(contender.name(), first -> new LinkedHashMap<>())
            .put(figure.key, rounds.stream().map(Math::round).toList())));
        return described;
    }
}
