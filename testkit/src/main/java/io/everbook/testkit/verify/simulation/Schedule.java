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
     * @param ticks   how long a fault lasts, or 0 for a random time.
     */
    record Step(int delay, boolean reacts, Action action, long choices, Role role, int ticks) {
        Step(final int delay, final boolean reacts, final Action action, final long choices) {
            this(delay, reacts, action, choices, Role.ANY, 0);
        }
    }

    /** The sites that a step strikes. The last leader, follower or holder that was struck is the subject. */
    enum Role {
        ANY, LEADER, FOLLOWER,
        /** The standby with the promotion right. */
        HOLDER,
        SUBJECT,
        /** A running member other than the subject, and the leader if possible. */
        PEER,
        /** All sites but the subject. */
        OTHERS,
        MEMBERS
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
        final Story story = Story.of(seed);
        final List<Step> plot = story.steps(random);
        final boolean isCovered =
            random.nextBoolean() && plot.stream().noneMatch(step -> step.action.kind == Action.Kind.LOSSY_OPERATOR);
        final int unusual = story.standbys == 0 && (isCovered || random.nextBoolean()) ? 5 : isCovered ? 3 : 1;
        final int members = random.nextInt(6) > 0 ? 3 : unusual;
        final List<Action> mix = new ArrayList<>(List.of(Action.CRASH));
        for (final Action action : Action.values()) {
            if (action.weight > 0 && random.nextInt(5) < (action.kind == Action.Kind.FAULT ? 2 : 3)
                && !(isCovered && action.kind == Action.Kind.LOSSY_OPERATOR)) {
                mix.addAll(Collections.nCopies(action.weight, action));
            }
        }
        final List<Step> steps = Stream.generate(() -> new Step(random.nextInt(random.nextInt(4) == 0 ? 50 : 15),
            random.nextInt(3) == 0, mix.get(random.nextInt(mix.size())), random.nextLong()))
            .limit(story == Story.NONE ? random.nextInt(4, 22) : random.nextInt(1 + random.nextInt(16)))
            .collect(Collectors.toCollection(ArrayList::new));
        steps.addAll(random.nextInt(steps.size() + 1), plot);
        final Money money = new Money(6 << random.nextInt(4),
            random.nextInt(8) == 0 ? SafetyLevel.DISK : SafetyLevel.STANDBY, random.nextInt(8) == 0 ? 20 : 0);
        final int standbys = Math.min(World.SITES - members, Math.max(story.standbys, random.nextInt(1, 6) / 2));
        final boolean syncsLog = random.nextBoolean();
        for (int odds = story == Story.NONE ? 4 : 12; !isCovered && random.nextInt(odds) == 0; odds = 4) {
            final int at = random.nextInt(steps.size() + 1);
            steps.add(at, new Step(random.nextInt(50), random.nextBoolean(), Action.RESTORE, random.nextLong()));
            steps.add(random.nextInt(at + 1), new Step(0, false, Action.BACKUP_TARGET_AWAY, random.nextLong()));
        }
        return new Schedule(seed, members, standbys, syncsLog, isCovered, money, steps);
    }

    /** Removes steps for as long as the schedule still fails. */
    Schedule shrink(final Predicate<Schedule> fails) {
        for (int i = steps.size() - 1; i >= 0; i--) {
            final List<Step> fewer = new ArrayList<>(steps);
            final Step removed = fewer.remove(i);
            if (i < fewer.size()) {
                final Step next = fewer.get(i);
                fewer.set(i, new Step(next.delay + removed.delay, next.reacts, next.action, next.choices,
                    next.role, next.ticks));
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
