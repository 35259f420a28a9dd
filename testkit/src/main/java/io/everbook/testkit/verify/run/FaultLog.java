package io.everbook.testkit.verify.run;

import io.everbook.testkit.verify.fault.Fault;
import io.everbook.testkit.verify.fault.FaultKind;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The list of faults that a run has injected. */
public final class FaultLog {
    private final List<FaultRecord> records = new ArrayList<>();
    private final Supplier<Map<String, Integer>> logLengths;
    private final Consumer<String> live;
    private final long originNs = System.nanoTime();

    /**
     * Creates an empty log.
     *
     * @param logLengths supplies the number of lines in each site's error output, by site name.
     * @param live receives a line for each injected fault.
     */
    public FaultLog(final Supplier<Map<String, Integer>> logLengths, final Consumer<String> live) {
        this.logLengths = logLengths;
        this.live = live;
    }

    /**
     * Records an injected fault.
     *
     * @param inFlight the number of commands in flight at that moment.
     * @param window the log window that was opened before the injection.
     */
    FaultRecord struck(
        final FaultKind kind, final Fault fault, final int inFlight, final LogWindow window) {
        final FaultRecord record = new FaultRecord(kind, fault.target(), inFlight,
            records.stream().anyMatch(other -> !other.isOver()), window);
        records.add(record);
        live.accept(String.format("%7.1f s  %s on %s, %d in flight",
            (System.nanoTime() - originNs) / (double) TimeUnit.SECONDS.toNanos(1), kind.label() + fault.detail(),
            fault.target(),
            record.inFlight()));
        return record;
    }

    /** How many lines a site has written to its error output. */
    int logLength(final String site) {
        return logLengths.get().get(site);
    }

    void print(final String line) {
        live.accept(line);
    }

    /** {@return a window on the sites' logs that starts now and must be closed when the fault is over} */
    LogWindow openWindow() {
        return new LogWindow(logLengths.get(), logLengths);
    }

    /** {@return all faults in order of injection} */
    public List<FaultRecord> records() {
        return records;
    }

    /** {@return whether a fault on a site or on its links is active or in recovery} */
    boolean harms(final String site) {
        return records.stream().anyMatch(record -> !record.isOver() && record.target().equals(site));
    }

    /**
     * Computes the longest outage of each fault.
     *
     * @param answers the times of all responses, in order.
     */
    public void measure(final long[] answers) {
        records.forEach(record -> record.measure(answers));
    }

    /** {@return the number of faults that were injected with commands in flight} */
    public long inFlight() {
        return records.stream().filter(record -> record.inFlight() > 0).count();
    }

    /** {@return the number of faults that were injected while another was active} */
    public long overlapping() {
        return records.stream().filter(FaultRecord::isOverlapping).count();
    }

    /** {@return the number of faults by label} */
    public Map<String, Long> countByKind() {
        final Map<String, Long> counts = new TreeMap<>();
        records.forEach(record -> counts.merge(record.kind().label(), 1L, Long::sum));
        return counts;
    }

    /** {@return the longest outage in milliseconds, by fault label} */
    public Map<String, Long> longestGapMsByKind() {
        final Map<String, Long> gaps = new TreeMap<>();
        records.forEach(record -> gaps.merge(record.kind().label(), record.gapNs() / 1_000_000, Math::max));
        return gaps;
    }

    /**
     * {@return whether an injected fault explains an error line}
     *
     * @param number the number of the line, counted from 0.
     */
    public boolean explain(final String site, final int number, final String line) {
        return records.stream().anyMatch(record -> record.explains(site, number, line));
    }

    public List<Map<String, Object>> json() {
        return records.stream().map(record -> record.json(originNs)).toList();
    }
}
