package io.everbook.console;

import io.everbook.site.CommandStage;
import io.everbook.site.PeerStatus;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Keeps five minutes of throughput and latency samples, and the recent leader changes. Thread-safe. */
final class History {
    private static final int SAMPLES = 300;
    private static final int FAILOVERS = 10;
    private static final long STEP_MS = 1_000;
    private static final long NS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final List<CommandStage> AT_THE_LEADER =
        List.of(CommandStage.COMMIT, CommandStage.DECISION, CommandStage.JOURNAL, CommandStage.ANSWER);

    private final Deque<Sample> samples = new ArrayDeque<>();
    private final Deque<Failover> failovers = new ArrayDeque<>();
    private PeerStatus before;
    private long sampledMs;

    /** One sample. The latency is null if no command was timed in the interval. */
    record Sample(long atMs, long rate, Long latencyUs) {
    }

    record Failover(long atMs, String leader, long gapMs) {
    }

    synchronized void add(final ClusterView cluster, final long nowMs) {
        cluster.leader().ifPresent(leader -> onTerm(leader, cluster.failoverUs(leader)));
        if (Math.abs(nowMs - sampledMs) >= STEP_MS) { // the clock may be set back
            sampledMs = nowMs;
            final PeerStatus now = cluster.leader().orElse(null);
            keep(samples, now == null || before == null ? new Sample(nowMs, 0, null) : sample(now, nowMs), SAMPLES);
            before = now == null ? before : now;
        }
    }

    synchronized List<Sample> samples() {
        return List.copyOf(samples);
    }

    synchronized List<Failover> failovers() {
        return List.copyOf(failovers);
    }

    /** Records a failover once. A cold start has no failover time and is skipped. */
    private void onTerm(final PeerStatus leader, final long gapUs) {
        final long atMs = ClusterView.figure(leader, "termBeganMs");
        if (gapUs > 0 && failovers.stream().noneMatch(known -> known.atMs() == atMs)) {
            keep(failovers, new Failover(atMs, leader.name(), TimeUnit.MICROSECONDS.toMillis(gapUs)), FAILOVERS);
        }
    }

    private Sample sample(final PeerStatus now, final long nowMs) {
        final long passedNs = now.clockNs() - before.clockNs();
        final long records = Math.max(0, now.sequence() - before.sequence());
        final long timed = timed(now) - timed(before);
        final boolean isTimed = timed > 0 && now.epoch() == before.epoch();
        return new Sample(nowMs, passedNs <= 0 ? 0 : Math.round((double) records * NS_PER_SECOND / passedNs),
            isTimed ? Long.valueOf(TimeUnit.NANOSECONDS.toMicros((sumNs(now) - sumNs(before)) / timed)) : null);
    }

    private static long timed(final PeerStatus status) {
        return LongStream.of(CommandStage.COMMIT.counts(status)).sum();
    }

    private static long sumNs(final PeerStatus status) {
        return AT_THE_LEADER.stream().mapToLong(stage -> stage.sumNs(status)).sum();
    }

    private static <T> void keep(final Deque<T> newest, final T one, final int most) {
        if (newest.size() == most) {
            newest.removeFirst();
        }
        newest.addLast(one);
    }
}
