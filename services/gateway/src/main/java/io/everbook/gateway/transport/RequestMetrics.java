package io.everbook.gateway.transport;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Counts the customers' requests, their rejections and their latency. Every label is an enum constant, so a customer
 * cannot create one. The gateway's thread records, without locks or allocation except at a reason's first occurrence.
 * Any thread may read.
 */
public final class RequestMetrics {
    /** The upper bounds of the latency buckets. One more bucket counts longer requests. */
    public static final List<Long> BOUNDS_US = List.of(100L, 250L, 500L, 1_000L, 2_500L, 5_000L, 10_000L, 25_000L,
        50_000L, 100_000L, 250_000L, 500_000L, 1_000_000L, 2_500_000L, 10_000_000L);

    private static final long[] BOUNDS_NS = BOUNDS_US.stream().mapToLong(TimeUnit.MICROSECONDS::toNanos).toArray();
    private static final int KINDS = Kind.values().length;

    private final List<Series> series = Stream.of(Protocol.values())
        .flatMap(protocol -> Stream.of(Kind.values()).map(kind -> new Series(protocol, kind))).toList();

    /** How a request arrived. */
    public enum Protocol {
        FIX, HTTP, WEBSOCKET, BINARY
    }

    /** What a request asks for. ORDER includes amendments and quotes. */
    public enum Kind {
        ORDER, CANCEL, LOGON, OTHER
    }

    /** The rejections that are the exchange's fault. They are reported from 0, so that a rate includes the first. */
    public enum Failure {
        UNAVAILABLE, IN_DOUBT, BUSY, INTERNAL_ERROR
    }

    /** Creates metrics without any requests. */
    public RequestMetrics() {
    }

    public Series of(final Protocol protocol, final Kind kind) {
        return series.get(protocol.ordinal() * KINDS + kind.ordinal());
    }

    /** {@return the requests of each protocol and kind} */
    public List<Series> all() {
        return series;
    }

    /** The requests of one protocol and kind. */
    public static final class Series {
        private final AtomicLongArray buckets = new AtomicLongArray(BOUNDS_NS.length + 1);
        private final AtomicLong sumNs = new AtomicLong();
        private final Map<String, AtomicLong> rejections = new ConcurrentHashMap<>();
        private final Protocol protocol;
        private final Kind kind;

        private Series(final Protocol protocol, final Kind kind) {
            this.protocol = protocol;
            this.kind = kind;
            Stream.of(Failure.values()).forEach(failure -> rejections.put(failure.name(), new AtomicLong()));
        }

        /** Counts a request that has ended. The rejection is null if it has succeeded. */
        public void record(final long latencyNs, final Enum<?> rejection) {
            int bucket = 0;
            while (bucket < BOUNDS_NS.length && latencyNs > BOUNDS_NS[bucket]) {
                bucket++;
            }
            buckets.setRelease(bucket, buckets.getPlain(bucket) + 1);
            sumNs.setRelease(sumNs.getPlain() + latencyNs);
            if (rejection != null) {
                final AtomicLong count = rejections.get(rejection.name());
                if (count == null) {
                    rejections.put(rejection.name(), new AtomicLong(1));
                } else {
                    count.setRelease(count.getPlain() + 1);
                }
            }
        }

        public Protocol protocol() {
            return protocol;
        }

        public Kind kind() {
            return kind;
        }

        /** {@return the number of requests in each latency bucket} */
        public long[] buckets() {
            return IntStream.range(0, buckets.length()).mapToLong(buckets::get).toArray();
        }

        /** {@return the sum of the latencies} */
        public long sumNs() {
            return sumNs.get();
        }

        /** {@return the number of rejections by reason} */
        public Map<String, Long> rejections() {
            return rejections.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().get()));
        }
    }
}
