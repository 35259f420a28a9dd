package io.everbook.gateway.random;

import io.everbook.testing.Suite;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Sends random pipelined requests through FIX and JSON, and checks every report against the {@link Oracle}. The system
 * properties {@code everbook.gateway.seed} and {@code everbook.gateway.seeds} set the first seed and the number of
 * cases. A seed fixes the requests, but not how those of different sessions interleave.
 */
@Tag(Suite.MEDIUM)
class GatewayRandomTest {
    private static final long FIRST_SEED = Long.getLong("everbook.gateway.seed", 2);
    private static final int SEEDS = Integer.getInteger("everbook.gateway.seeds", 1);
    private static final int SHRINK_RUNS = Integer.getInteger("everbook.gateway.shrinkRuns", 150);
    private static final int BURSTS = 450;

    private final Set<String> seen = new TreeSet<>();

    @TempDir
    private Path directory;

    private record Failure(List<Step> steps, Throwable cause) {
    }

    @Test
    void shouldReportOnlyWhatTheEngineDid() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            final Failure failure = run(generate(new Random(seed)));
            if (failure != null) {
                final Failure small = shrink(failure);
                throw new AssertionError("seed " + seed + ": " + small.cause().getMessage() + "\nafter these steps:\n"
                    + small.steps().stream().map(Step::toString).collect(Collectors.joining("\n")), failure.cause());
            }
        }

        assertThat(seen).contains("FIX D", "FIX F", "FIX G", "FIX H", "FIX AF", "FIX q", "FIX i", "FIX Z",
            "FIX D rejected", "FIX F rejected", "FIX G rejected", "FIX resent", "FIX TRADED", "FIX TRIGGERED",
            "FIX BUSTED", "JSON order.place", "JSON order.cancel", "JSON order.amend.keepPriority",
            "JSON order.cancelReplace", "JSON orderList.place.oco", "JSON orderList.place.oto",
            "JSON orderList.place.otoco", "JSON orderList.cancel", "JSON order.status", "JSON openOrders.status",
            "JSON openOrders.cancelAll", "JSON account.status", "JSON TRADED", "JSON TRIGGERED", "JSON BUSTED");
    }

    private static List<Step> generate(final Random random) {
        final Choices any = new Choices(random);
        final List<Supplier<Step>> traders = new ArrayList<>();
        CaseRunner.FIX_SESSIONS.forEach(id -> traders.add(new FixSteps(id, random)));
        CaseRunner.JSON_SESSIONS.forEach(id -> traders.add(new JsonSteps(id, random)));
        final List<Step> steps = new ArrayList<>();
        final Deque<String> states = new ArrayDeque<>();
        boolean keepsCheckpoint = any.oneIn(2);
        for (int burst = 1; burst < BURSTS; burst++) {
            Stream.generate(traders.get(any.below(traders.size()))).limit(1 + any.below(8)).forEach(steps::add);
            if (states.isEmpty() && any.oneIn(50)) {
                states.addAll(List.of(any.of("HALTED OPENING_AUCTION", "CANCEL_ONLY OPENING_AUCTION", "POST_ONLY",
                    "CLOSING_AUCTION CLOSED PRE_OPEN OPENING_AUCTION").split(" ")));
                states.add("CONTINUOUS");
            }
            if (!states.isEmpty() && any.oneIn(2)) {
                steps.add(Step.operator("state", "to=" + states.removeFirst()));
            }
            if (any.oneIn(10)) {
                steps.add(Step.operator("bust", "back=" + any.below(6) + any.rarely(3, "|price=" + any.price(true))));
            }
            if (burst % (BURSTS / 3) == 0) {
                keepsCheckpoint = !keepsCheckpoint;
                steps.add(Step.operator("restart", "checkpoint=" + keepsCheckpoint));
            } else if (any.oneIn(4)) {
                steps.add(Step.operator("sync", ""));
            }
        }
        return steps;
    }

    /** Returns null if the case passes. */
    private Failure run(final List<Step> steps) {
        final Path own = directory.resolve("case");
        final CaseRunner runner = new CaseRunner(own, seen::add);
        final Throwable cause = runner.run(steps);
        IoUtil.delete(own.toFile(), false);
        return cause == null ? null : new Failure(steps.subList(0, runner.stepsRun()), cause);
    }

    /** Removes ever smaller runs of steps while the case still fails, within a limit of runs and of time. */
    private Failure shrink(final Failure failure) {
        final long endNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        Failure smallest = failure;
        int runs = 0;
        for (int length = failure.steps().size() / 2; length > 0; length /= 2) {
            int from = 0;
            while (from < smallest.steps().size() && runs++ < SHRINK_RUNS && System.nanoTime() - endNs < 0) {
                final List<Step> rest = new ArrayList<>(smallest.steps());
                rest.subList(from, Math.min(rest.size(), from + length)).clear();
                final Failure smaller = run(rest);
                if (smaller == null) {
                    from += length;
                } else {
                    smallest = smaller;
                }
            }
        }
        return smallest;
    }
}
