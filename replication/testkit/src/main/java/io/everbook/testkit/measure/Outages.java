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
    /** Shorter ones are not noted. */
    public static final long SHORTEST_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final List<TimeSpan> ended = new ArrayList<>();
    private long answers;
    private long sinceNs;
    private long lookedNs;

    /**
     * Begins, with nothing answered.
     *
     * @param nowNs of {@link System#nanoTime()}, as all times here.
     */
    public Outages(final long nowNs) {
        sinceNs = nowNs;
        lookedNs = nowNs;
    }

    /**
     * Looks once.
     *
     * @param nowNs    the time.
     * @param answered commands up to now, over all clients.
     * @param waiting  whether a client waits for an answer, or for its command to be taken.
     */
    public void look(final long nowNs, final long answered, final BooleanSupplier waiting) {
        lookedNs = nowNs;
        if (answered != answers) {
            answers = answered;
            current().filter(silence -> silence.lengthNs() >= SHORTEST_NS).forEach(ended::add);
            sinceNs = nowNs;
        } else if (!waiting.getAsBoolean()) {
            sinceNs = nowNs;
        }
    }

    /**
     * All of them, one that lasts still included as far as it has lasted.
     *
     * @return in order.
     */
    public List<TimeSpan> all() {
        return Stream.concat(ended.stream(), current()).toList();
    }

    /**
     * The longest.
     *
     * @return it.
     */
    public TimeSpan longest() {
        return all().stream().max(Comparator.comparingLong(TimeSpan::lengthNs)).orElseThrow();
    }

    private Stream<TimeSpan> current() {
        return Stream.of(new TimeSpan(sinceNs, lookedNs));
    }
}
