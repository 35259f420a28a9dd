package io.everbook.testkit.verify.simulation;

import io.everbook.protocol.SafetyLevel;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that decides a run.
 *
 * @param isCovered whether the faults stay within what the durability setting covers, so that nothing may be lost.
 */
record Schedule(
    long seed, int members, int standbys, boolean syncsLog, boolean isCovered, Money money, List<Step> steps) {
    /**
     * One action.
     *
     * @param delay   the ticks since the step before.
     * @param reacts  whether it comes earlier if a site changes its generation, and then strikes that site.
     * @param choices the seed of its targets and durations.
     */
    record Step(int delay, boolean reacts, Action action, long choices) {
    }

    /**
     * How a run moves money.
     *
     * @param meanTicks the mean interval between deposits, and between a trader's requests; 0 if there are none.
     * @param markTicks the interval of periodic marks, or 0.
     */
    record Money(int meanTicks, SafetyLevel level, int markTicks) {
    }

    /** A run in which only trades move money after the opening deposits. */
    Schedule(
        final long seed, final int members, final int standbys, final boolean syncsLog, final boolean isCovered,
        final List<Step> steps) {
        this(seed, members, standbys, syncsLog, isCovered, new Money(0, SafetyLevel.STANDBY, 0), steps);
    }

    /** Each run uses a random subset of the actions, which reaches rare combinations sooner than a uniform mix. */
    static Schedule of(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final boolean isCovered = random.nextInt(3) == 0;
        final int members = random.nextInt(8) > 0 ? 3 : isCovered || random.nextBoolean() ? 5 : 1;
        final List<Action> mix = new ArrayList<>(List.of(Action.CRASH));
        for (final Action action : Action.values()) {
            if (action.weight > 0 && random.nextInt(5) < (action.kind == Action.Kind.FAULT ? 2 : 3)
                && !(isCovered && action.kind == Action.Kind.LOSSY_OPERATOR)) {
                mix.addAll(Collections.nCopies(action.weight, action));
            }
        }
        final List<Step> steps = Stream.generate(() -> new Step(random.nextInt(random.nextInt(4) == 0 ? 50 : 15),
            random.nextInt(3) == 0, mix.get(random.nextInt(mix.size())), random.nextLong()))
            .limit(random.nextInt(4, 22)).collect(Collectors.toCollection(ArrayList::new));
        if (!isCovered && random.nextInt(4) == 0) {
            steps.addAll(random.nextInt(steps.size()), disaster(random));
        }
        if (random.nextInt(8) == 0) {
            steps.addAll(random.nextInt(steps.size()), behindAndDamaged(random));
        }
        final Money money = new Money(6 << random.nextInt(4),
            random.nextInt(8) == 0 ? SafetyLevel.DISK : SafetyLevel.STANDBY, random.nextInt(8) == 0 ? 20 : 0);
        final int standbys = Math.min(World.SITES - members, random.nextInt(1, 6) / 2);
        final boolean syncsLog = random.nextBoolean();
        for (int odds = 6; !isCovered && random.nextInt(odds) == 0; odds = 4) {
            final int at = random.nextInt(steps.size() + 1);
            steps.add(at, new Step(random.nextInt(50), random.nextBoolean(), Action.RESTORE, random.nextLong()));
            steps.add(random.nextInt(at + 1), new Step(0, false, Action.BACKUP_TARGET_AWAY, random.nextLong()));
        }
        return new Schedule(seed, members, standbys, syncsLog, isCovered, money, steps);
    }

    /** The steps that lead to the promotion of a standby that is behind. A random mix seldom has them in order. */
    private static List<Step> disaster(final SplittableRandom random) {
        return Stream.of(Action.JOURNAL_STALL, Action.PASS_RIGHT, Action.STANDBYS_CUT_OFF, Action.QUORUM_DOWN,
                Action.WALLET_CRASH, Action.PROMOTE)
            .filter(action -> random.nextInt(4) < switch (action) {
                case PROMOTE -> 4;
                case JOURNAL_STALL, WALLET_CRASH -> 1;
                default -> 3;
            })
            .map(action -> new Step(random.nextInt(15), false, action, random.nextLong())).toList();
    }

    /** One member falls behind, and another then loses data. Few others hold the newest entries at that moment. */
    private static List<Step> behindAndDamaged(final SplittableRandom random) {
        final List<Action> losses = List.of(Action.LOG_LOST, Action.DISK_WIPED, Action.DISK_RESTORED, Action.POWER_CUT);
        return List.of(new Step(0, false, Action.MOVE, random.nextLong()),
            new Step(random.nextInt(20, 40), false, Action.SITE_ISOLATED, random.nextLong()),
            new Step(random.nextInt(2, 10), false, losses.get(random.nextInt(losses.size())), random.nextLong()));
    }

    /** Removes steps for as long as the schedule still fails. */
    Schedule shrink(final Predicate<Schedule> fails) {
        for (int i = steps.size() - 1; i >= 0; i--) {
            final List<Step> fewer = new ArrayList<>(steps);
            final Step removed = fewer.remove(i);
            if (i < fewer.size()) {
                final Step next = fewer.get(i);
                fewer.set(i, new Step(next.delay + removed.delay, next.reacts, next.action, next.choices));
            }
            final Schedule smaller = new Schedule(seed, members, standbys, syncsLog, isCovered, money, fewer);
            if (fails.test(smaller)) {
                return smaller.shrink(fails);
            }
        }
        return this;
    }

    String describe() {
        return members + " members, " + standbys + " standbys, " + (syncsLog ? "DISK_QUORUM" : "MEMORY_QUORUM")
            + ", safety level " + money.level + (isCovered ? ", only faults that it covers" : "");
    }
}
