package io.everbook.jmh.pipeline;

import io.everbook.testkit.demo.FailoverRun;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The figures of each contender, round by round.
 */
final class Results {
    private final Map<Contender, Map<Figure, List<Double>>> values = new LinkedHashMap<>();

    void add(final Contender contender, final Map<Figure, Double> round) {
        round.forEach((figure, value) -> values.computeIfAbsent(contender, first -> new EnumMap<>(Figure.class))
            .computeIfAbsent(figure, first -> new ArrayList<>()).add(value));
    }

    boolean has(final Contender contender, final Figure figure) {
        return values.getOrDefault(contender, Map.of()).containsKey(figure);
    }

    double median(final Contender contender, final Figure figure) {
        return FailoverRun.median(values.get(contender).get(figure).stream().mapToDouble(value -> value).toArray());
    }

    /** Returns the median of the ratios within each round, to three significant digits. */
    double ratio(final Contender contender, final Contender baseline, final Figure figure) {
        final List<Double> own = values.get(contender).get(figure);
        final List<Double> other = values.get(baseline).get(figure);
        final double[] ratios = IntStream.range(0, own.size()).mapToDouble(i -> own.get(i) / other.get(i)).toArray();
        return new BigDecimal(FailoverRun.median(ratios), new MathContext(3)).doubleValue();
    }

    /** Returns the candidates for which a figure was measured, with the best first. */
    List<Contender> ranking(final List<Contender> candidates, final Figure figure) {
        return candidates.stream().filter(candidate -> has(candidate, figure))
            .sorted(Comparator.comparingDouble(candidate -> -figure.merit(median(candidate, figure)))).toList();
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
