package io.everbook.engine.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;

/**
 * The process behind {@code everbook verify --engine}: the engine against the reference on random commands, on every
 * processor. The commands come in worlds of {@value #WORLD}, each with a seed, limits and participants of its own, so
 * the same commands are played whatever the number of processors. With hostile policies it has no reference, and what
 * must hold is held against the invariants alone.
 *
 * <p>It prints lines of a word, a number and a text, with tabs between: {@code played} so far; at the end {@code count}
 * of each thing met, and {@code rare} for what was met less often than it should have been; {@code failure} for each
 * line that tells of a difference. Exit code 0: no difference, nothing rare; else 1.
 */
public final class EngineVerification {
    private static final int WORLD = 20_000;
    /** The first quarter of each world is played again with small budgets. */
    private static final int SLICED_SHARE = 4;
    /** Each world is followed by one with wallet services, a fifth as long. */
    private static final int WALLETS_SHARE = 5;
    /** A world with positions is followed by another, half as long, because their rules need many steps in a row. */
    private static final int POSITIONS_SHARE = 2;
    private static final int PROGRESS_MS = 500;
    /** So many commands meet everything a thousand times, each legal way to enter an order a hundred times. */
    private static final long WHOLE_RUN = 20_000_000;
    private static final int OFTEN = 1_000;
    private static final int OFTEN_ENTERED = 100;

    private final long commands;
    private final long seed;
    private final boolean hostile;
    private final AtomicLong worlds = new AtomicLong();
    private final AtomicLong played = new AtomicLong();
    private final AtomicReference<Object> failure = new AtomicReference<>();
    private final Tally tally = new Tally();

    private EngineVerification(final long commands, final long seed, final boolean hostile) {
        this.commands = commands;
        this.seed = seed;
        this.hostile = hostile;
    }

    /**
     * Runs it.
     *
     * @param arguments how many commands, the seed, and whether policies are hostile.
     * @throws InterruptedException if it is interrupted.
     */
    public static void main(final String[] arguments) throws InterruptedException {
        final EngineVerification run =
            new EngineVerification(Long.parseLong(arguments[0]), Long.parseLong(arguments[1]),
                arguments.length > 2 && Boolean.parseBoolean(arguments[2]));
        final boolean passed = run.run();
        System.exit(passed ? 0 : 1);
    }

    private boolean run() throws InterruptedException {
        final List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
            threads.add(new Thread(this::work, "worlds-" + i));
            threads.get(i).start();
        }
        for (final Thread thread : threads) {
            while (thread.isAlive()) {
                thread.join(PROGRESS_MS);
                tell("played", played.get(), "");
            }
        }
        if (failure.get() != null) {
            failure.get().toString().lines().forEach(line -> tell("failure", 0, line));
            return false;
        }
        tally.all().forEach((what, count) -> tell("count", count, what));
        return toldRare() == 0;
    }

    private static void tell(final String word, final long number, final String text) {
        System.out.println(word + "\t" + number + "\t" + text);
    }

    private void work() {
        final Campaign campaign = new Campaign(ReferenceEngine::new);
        final Tally others = new Tally();
        try {
            for (long world = worlds.getAndIncrement(); world * WORLD < commands && failure.get() == null;
                world = worlds.getAndIncrement()) {
                final int size = (int) Math.min(WORLD, commands - world * WORLD);
                final long worldSeed = new SplittableRandom(seed + world).nextLong() >>> 1;
                Object found = play(campaign, worldSeed, size, others);
                if (found == null) {
                    found = play(campaign, ~worldSeed, size / WALLETS_SHARE, others);
                }
                if (found == null && !hostile && hasPositions(worldSeed)) {
                    found = campaign.run(LongStream.iterate(worldSeed + 1, next -> next + 1)
                        .filter(EngineVerification::hasPositions).findFirst().orElseThrow(), size / POSITIONS_SHARE);
                }
                if (found != null) {
                    failure.compareAndSet(null, found);
                }
                played.addAndGet(size);
            }
        } catch (final RuntimeException | Error ex) {
            failure.compareAndSet(null, ex);
        }
        synchronized (tally) {
            tally.addAll(campaign.tally());
            tally.addAll(others);
        }
    }

    private static boolean hasPositions(final long worldSeed) {
        return CommandGenerator.limitsOf(worldSeed).positions();
    }

    private Object play(final Campaign campaign, final long worldSeed, final int size, final Tally others) {
        if (hostile) {
            return HostileRun.failure(worldSeed, size, others);
        }
        final Object found = campaign.run(worldSeed, size);
        return found != null ? found : SlicedRun.failure(worldSeed, size / SLICED_SHARE, others);
    }

    private long toldRare() {
        final List<String> expected = new ArrayList<>(
            hostile ? List.of("event PolicyFailed", "event OrderExecuted") : Coverage.expected(Family.ALL));
        if (!hostile) {
            expected.addAll(SlicedRun.EXPECTED);
            DifferentialRun.everyCheck().forEach(check -> expected.add("check " + check));
        }
        return expected.stream().filter(what -> tally.of(what) < least(what))
            .peek(what -> tell("rare", tally.of(what), what)).count();
    }

    /** Of a shorter run, half of its share: what is rare comes in no even steps. */
    private long least(final String what) {
        final int often = what.startsWith("accepted ") ? OFTEN_ENTERED : OFTEN;
        return commands >= WHOLE_RUN ? often : often * commands / WHOLE_RUN / 2;
    }
}
