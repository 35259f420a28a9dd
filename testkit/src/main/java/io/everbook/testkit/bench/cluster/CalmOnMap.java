package io.everbook.testkit.bench.cluster;

import io.everbook.cli.support.Report;
import io.everbook.cli.support.SystemCommand;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.LeaderMoveDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.site.TimerProfile;
import io.everbook.site.service.LeaderMoves;
import io.everbook.testkit.fault.network.RealisticMap;
import io.everbook.testkit.process.SiteProcess;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Counts the elections and switchovers on the {@link RealisticMap} while members pause for no longer than the safe
 * limit. Half of the pauses strike the leader. Some follow each other closely, and some leave the sites enough time to
 * shorten their timeouts again.
 */
final class CalmOnMap {
    private static final double SHORTEST_SPACING_MS = 300;
    private static final double LONGEST_SPACING_MS = 90_000;
    private static final long LIMIT_MS = TimerProfile.millis(TimerProfile.AUTO.maxPauseNs());
    /** Prints the time before the process stops and after it continues. */
    private static final String PAUSE = "date +%s%N; kill -STOP $0; sleep $1; kill -CONT $0; date +%s%N";
    /** Real-time priority, where it is permitted, keeps a busy machine from prolonging a pause. */
    private static final String URGENT = "chrt --fifo --pid 1 $$ >/dev/null 2>&1; ";

    private final List<Pause> pauses = new ArrayList<>();
    private final List<Long> electionsAtMs = new ArrayList<>();
    private final List<Long> switchoversAtMs = new ArrayList<>();
    private final SplittableRandom random;
    private final Report report;
    private final Consumer<String> progress;
    private long startMs;

    /** The estimate is the failover time that the site reported, which shows whether its timeouts had grown. */
    record Pause(long atMs, String site, boolean leader, long plannedMs, long lastedMs, long estimateMs) {
    }

    CalmOnMap(final long seed, final Report report, final Consumer<String> progress) {
        random = new SplittableRandom(seed);
        this.report = report;
        this.progress = progress;
    }

    /** Returns the number of elections. */
    int run(final NetworkCluster cluster, final double minutes) {
        final long ms = Math.round(minutes * TimeUnit.MINUTES.toMillis(1));
        final long epoch = cluster.rig().leader().state().epoch();
        final long startNs = System.nanoTime();
        startMs = System.currentTimeMillis();
        cluster.takeLatencies();
        for (long leftMs = ms; leftMs > 0; leftMs = ms - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs)) {
            pause(cluster);
            final double spacingMs =
                SHORTEST_SPACING_MS * Math.pow(LONGEST_SPACING_MS / SHORTEST_SPACING_MS, random.nextDouble());
            cluster.trade(Math.min(leftMs, Math.round(spacingMs)));
        }
        cluster.awaitResponse();
        final long orders = Long.parseLong(cluster.takeLatencies().get("orders"));
        countLeaderChanges(cluster.journal(cluster.rig().leader()), epoch);
        report(minutes, Math.round(orders * 1e9 / (System.nanoTime() - startNs)), cluster.takeOutageMs(startNs));
        return electionsAtMs.size();
    }

    private void pause(final NetworkCluster cluster) {
        final SiteProcess leader = cluster.rig().leader();
        final int members = RealisticMap.MEMBERS.size();
        final SiteProcess site = random.nextBoolean() ? leader
            : cluster.rig().sites().get((leader.member() + random.nextInt(1, members)) % members);
        final long plannedMs = random.nextLong(1, LIMIT_MS + 1);
        site.askState();
        final long[] timesNs = Stream.of(SystemCommand.run("sh", "-c", URGENT + PAUSE, Long.toString(site.pid()),
            String.format(Locale.ROOT, "%.3f", plannedMs / 1e3)).split("\\s+")).mapToLong(Long::parseLong).toArray();
        final Pause pause = new Pause(sinceStartMs(timesNs[0]), site.name(), site == leader, plannedMs,
            TimeUnit.NANOSECONDS.toMillis(timesNs[1] - timesNs[0]), site.promisedGapMs());
        pauses.add(pause);
        progress.accept((pause.leader() ? "the leader " : "the follower ") + site.name() + " paused for "
            + pause.lastedMs() + " ms in epoch " + leader.state().epoch());
    }

    /** Every new leader begins an epoch. It is a switchover if the epoch before it has the step that calls for one. */
    private void countLeaderChanges(final Path journal, final long firstEpoch) {
        final RecordView record = new RecordView();
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final LeaderMoveDecoder move = new LeaderMoveDecoder();
        long epoch = firstEpoch;
        boolean isPlanned = false;
        try (JournalReader reader = JournalReader.open(journal)) {
            while (reader.next(record)) {
                if (record.epoch() > epoch) {
                    (isPlanned ? switchoversAtMs : electionsAtMs).add(sinceStartMs(record.timeNs()));
                    epoch = record.epoch();
                    isPlanned = false;
                }
                isPlanned |= record.epoch() == epoch
                    && header.wrap(record.buffer(), record.commandOffset()).templateId() == move.sbeTemplateId()
                    && move.wrapAndApplyHeader(record.buffer(), record.commandOffset(), header).step()
                    == LeaderMoves.ELECT;
            }
        }
    }

    private long sinceStartMs(final long epochNs) {
        return TimeUnit.NANOSECONDS.toMillis(epochNs) - startMs;
    }

    private void report(final double minutes, final long throughput, final double outageMs) {
        final long longestMs = pauses.stream().mapToLong(Pause::lastedMs).max().orElse(0);
        final Map<String, Object> calm = new LinkedHashMap<>();
        calm.put("minutes", minutes);
        calm.put("elections", electionsAtMs.size());
        calm.put("switchovers", switchoversAtMs.size());
        calm.put("throughput", throughput);
        calm.put("longestOutageMs", Math.round(outageMs));
        calm.put("pauseLimitMs", LIMIT_MS);
        calm.put("longestPauseMs", longestMs);
        calm.put("electionsAtMs", electionsAtMs);
        calm.put("switchoversAtMs", switchoversAtMs);
        calm.put("pauses", pauses);
        report.field("calm", calm);
        report.line("%s minutes on the map at %d orders/s, with %d pauses of up to %d ms (the limit is %d ms)", minutes,
            throughput, pauses.size(), longestMs, LIMIT_MS);
        report.line("%d elections at ms %s, %d switchovers at ms %s, longest outage %.0f ms", electionsAtMs.size(),
            electionsAtMs, switchoversAtMs.size(), switchoversAtMs, outageMs);
    }
}
