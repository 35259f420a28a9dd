package io.everbook.testkit.verify.check;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Counts the checks and violations of each invariant, and keeps the first violations as examples. Not thread-safe. */
public final class Tally {
    private static final int KEPT = 20;
    private final Map<Invariant, Count> counts = new EnumMap<>(Invariant.class);

    private static final class Count {
        private final List<String> examples = new ArrayList<>();
        private long checked;
        private long violated;
        private long late;
        private boolean isSpared;
    }

    /** Creates an empty tally. */
    public Tally() {
        Stream.of(Invariant.values()).forEach(invariant -> counts.put(invariant, new Count()));
    }

    /**
     * Counts one check.
     *
     * @param holds whether it held.
     * @param otherwise the description of the violation.
     * @return whether it held.
     */
    public boolean check(final Invariant invariant, final boolean holds, final Supplier<String> otherwise) {
        counts.get(invariant).checked++;
        if (!holds) {
            violated(invariant, otherwise.get());
        }
        return holds;
    }

    /**
     * Counts one check of a tight bound on time or rate, which a correct exchange can miss on a busy machine. A miss
     * counts as a violation, but leaves {@link #isCorrect()} true.
     *
     * @param invariant the invariant that the bound belongs to.
     * @param holds whether the bound was met.
     */
    public void checkTiming(final Invariant invariant, final boolean holds, final Supplier<String> otherwise) {
        if (!check(invariant, holds, otherwise)) {
            counts.get(invariant).late++;
        }
    }

    /** How often an invariant did not hold for a reason other than timing. */
    public long incorrect(final Invariant invariant) {
        return counts.get(invariant).violated - counts.get(invariant).late;
    }

    /** {@return whether every invariant was checked and held, apart from missed timing bounds} */
    public boolean isCorrect() {
        return failures().keySet().stream().allMatch(each -> violated(each) > 0 && incorrect(each) == 0);
    }

    /** {@return whether every timing bound was met} */
    public boolean isTimely() {
        return counts.values().stream().allMatch(count -> count.late == 0);
    }

    /** Counts checks that held. */
    public void checked(final Invariant invariant, final long count) {
        counts.get(invariant).checked += count;
    }

    /**
     * Allows a run to pass without having checked an invariant that does not apply to it.
     *
     * @param invariant the invariant, whose violations still count.
     */
    public void spare(final Invariant invariant) {
        counts.get(invariant).isSpared = true;
    }

    /** Records a violation without counting a check. */
    public void violated(final Invariant invariant, final String what) {
        final Count count = counts.get(invariant);
        count.violated++;
        if (count.examples.size() < KEPT) {
            count.examples.add(what);
        }
    }

    /** How often an invariant was checked. */
    public long checked(final Invariant invariant) {
        return counts.get(invariant).checked;
    }

    /** {@return the number of violations of an invariant} */
    public long violated(final Invariant invariant) {
        return counts.get(invariant).violated;
    }

    /** {@return the invariants that were violated or never checked, with their first violations} */
    public Map<Invariant, List<String>> failures() {
        final Map<Invariant, List<String>> failures = new LinkedHashMap<>();
        counts.forEach((invariant, count) -> {
            if (count.violated > 0) {
                failures.put(invariant, List.copyOf(count.examples));
            } else if (count.checked == 0 && !count.isSpared) {
                failures.put(invariant, List.of("was never checked"));
            }
        });
        return failures;
    }

    /** {@return the invariants that have been violated so far} */
    public List<Invariant> violations() {
        return counts.entrySet().stream().filter(entry -> entry.getValue().violated > 0).map(Map.Entry::getKey)
            .toList();
    }
}
