package io.everbook.testkit.measure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Records the periods in which a client was waiting and no client received a response. An outage starts at the last
 * response, or when a client next began to wait, and ends at the next response. The client thread updates it; read it
 * on that thread or after that thread has ended.
 */
public final class Outages {
    /** Shorter outages are not recorded. */
    public static final long SHORTEST_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final List<TimeSpan> ended = new ArrayList<>();
    private long answers;
    private long sinceNs;
    private long sampledNs;

    /**
     * Starts with no responses.
     *
     * @param nowNs the current {@link System#nanoTime()}.
     */
    public Outages(final long nowNs) {
        sinceNs = nowNs;
        sampledNs = nowNs;
    }

    /**
     * Records one sample.
     *
     * @param nowNs the current time.
     * @param answered the total number of responses across all clients.
     * @param waiting whether a client is waiting for a response or to submit a command.
     */
    public void sample(final long nowNs, final long answered, final BooleanSupplier waiting) {
        sampledNs = nowNs;
        if (answered != answers) {
            answers = answered;
            current().filter(silence -> silence.lengthNs() >= SHORTEST_NS).forEach(ended::add);
            sinceNs = nowNs;
        } else if (!waiting.getAsBoolean()) {
            sinceNs = nowNs;
        }
    }

    /** {@return all outages in order, including one that is still in progress} */
    public List<TimeSpan> all() {
        return Stream.concat(ended.stream(), current()).toList();
    }

    public TimeSpan longest() {
        return all().stream().max(Comparator.comparingLong(TimeSpan::lengthNs)).orElseThrow();
    }

    private Stream<TimeSpan> current() {
        return Stream.of(new TimeSpan(sinceNs, sampledNs));
    }
}
