package io.everbook.engine.reference;

import io.everbook.engine.MatchingEngine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Plays random commands through two engines with {@link HostilePolicies}, the second of which is replaced at times by
 * one restored from its own snapshot: whatever policies do, both do the same, and no invariant of books, orders and
 * events breaks. The reference comes along for the commands' numbers alone.
 */
final class HostileRun {
    private static final int HASHES_EVERY = 16;
    private static final long SHRINKS_NS = TimeUnit.SECONDS.toNanos(60);

    private final ReferenceEngine reference;
    private final Player player;
    private final FastEngine fast;
    private final FastEngine twin;
    private final FreezeCheck freezes = new FreezeCheck();
    private final Ledger ledger;
    private final Tally tally;
    private long sequence;

    private HostileRun(final Limits limits, final long seed, final Tally tally) {
        this.tally = tally;
        reference = new ReferenceEngine(limits);
        player = new Player(reference.state);
        fast = new FastEngine(HostilePolicies.config(limits, seed), (byte) 0x00);
        twin = new FastEngine(HostilePolicies.config(limits, seed), (byte) 0xFF);
        ledger = new Ledger(tally, MatchingEngine.LOGIC_VERSION);
    }

    /**
     * Runs a seed.
     *
     * @param seed     of commands and policies.
     * @param commands how many.
     * @param tally    to count in.
     * @return null if nothing was wrong, else what was, with the shortest list of commands that shows it.
     */
    static String failure(final long seed, final int commands, final Tally tally) {
        final Limits limits = CommandGenerator.limitsOf(seed);
        final HostileRun run = new HostileRun(limits, seed, tally);
        final CommandGenerator generator = new CommandGenerator(seed, run.reference, run.player);
        final List<Step> played = new ArrayList<>(commands);
        try {
            for (int i = 0; i < commands; i++) {
                played.add(generator.next());
                run.play(played.get(i));
            }
            return null;
        } catch (final AssertionError | RuntimeException ex) {
            final long endNs = System.nanoTime() + SHRINKS_NS;
            final List<Step> shortest = Shrinker.shrink(
                played, steps -> System.nanoTime() < endNs && replay(limits, seed, steps) != null);
            return "seed " + seed + " failed after " + played.size() + " commands: " + ex + "\nshortest list: "
                + shortest.stream().map(step -> new CommandBytes(step.bytes.clone()).toString()).toList() + "\n"
                + replay(limits, seed, shortest);
        }
    }

    private static Throwable replay(final Limits limits, final long seed, final List<Step> steps) {
        final HostileRun run = new HostileRun(limits, seed, new Tally());
        try {
            steps.forEach(run::play);
            return null;
        } catch (final AssertionError | RuntimeException ex) {
            return ex;
        }
    }

    private void play(final Step step) {
        final byte[] command = player.resolve(step);
        sequence++;
        if (step.quarantined) {
            reference.quarantine(sequence, step.timeNs, step.connection, command);
        } else {
            reference.apply(sequence, step.timeNs, step.connection, command);
        }
        final byte[] bytes = fast.apply(sequence, step, command);
        require("equal events", Arrays.equals(bytes, twin.apply(sequence, step, command)));
        final List<Event> events = fast.events();
        events.stream().filter(event -> event.is("PolicyFailed") || event.is("OrderExecuted"))
            .forEach(event -> tally.count("event", event.name()));
        player.played(step, events);
        ledger.record(events);
        ledger.compareBooks(fast::book, sequence % HASHES_EVERY == 0);
        freezes.check(fast.engine());
        if (step.restoreAfter) {
            twin.restore(twin.snapshot());
        }
        if (sequence % HASHES_EVERY == 0) {
            require("equal state", fast.engine().fullHash() == twin.engine().fullHash());
        }
    }

    private void require(final String what, final boolean holds) {
        tally.count("check", what);
        if (!holds) {
            throw new AssertionError(what + ", sequence " + sequence);
        }
    }
}
