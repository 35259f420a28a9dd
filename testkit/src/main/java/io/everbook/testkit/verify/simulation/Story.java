package io.everbook.testkit.verify.simulation;

import io.everbook.testkit.verify.simulation.Schedule.Role;
import io.everbook.testkit.verify.simulation.Schedule.Step;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/**
 * Sequences of actions that lead to rules which a random mix seldom reaches. A seed varies the times, leaves out
 * optional steps, and surrounds the rest with random ones.
 */
enum Story {
    /** Only random steps. */
    NONE(0, plot -> plot),
    DISASTER(1, plot -> plot.maybe(0, Action.JOURNAL_STALL, Role.ANY, 0).maybe(0, Action.PASS_RIGHT, Role.HOLDER, 0)
        .then(0, Action.STANDBYS_CUT_OFF, Role.ANY, 0).then(5, Action.QUORUM_DOWN, Role.ANY, 0)
        .maybe(0, Action.WALLET_CRASH, Role.ANY, 0).then(5, Action.PROMOTE, Role.ANY, 0)),
    /** One member falls behind, and another then loses data. Few others hold the newest entries at that moment. */
    BEHIND_AND_DAMAGED(0, plot -> plot.maybe(0, Action.MOVE, Role.ANY, 0)
        .then(20, plot.oneOf(Action.SITE_ISOLATED, Action.PROCESS_STALL, Action.SITE_DEAF), Role.FOLLOWER, 0)
        .then(2, plot.loss(), Role.PEER, 0)),
    /** The volume of a deposed leader goes back to when its log had entries that were never committed. */
    LONG_TAIL(0, plot -> plot.then(10, Action.UNCOMMITTED_TAIL, Role.LEADER, 20)
        .then(1, Action.VOLUME_SNAPSHOT, Role.SUBJECT, 0).maybe(45, Action.CRASH, Role.PEER, 60)
        .then(0, Action.VOLUME_RESTORED, Role.SUBJECT, 0)),
    /** Only the disks of the other sites remember what a restored member held. */
    WITNESSES_RESTART(0, plot -> plot.then(5, Action.VOLUME_SNAPSHOT, Role.FOLLOWER, 0)
        .then(15, Action.CRASH, Role.SUBJECT, 60).then(15, plot.oneOf(Action.RESTART, Action.CRASH), Role.OTHERS, 1)
        .then(0, Action.VOLUME_RESTORED, Role.SUBJECT, 20)),
    /** A member that has recovered from one loss goes back again, perhaps in the next generation. */
    SECOND_LOSS(0, plot -> plot.then(20, plot.loss(), Role.FOLLOWER, 1).maybe(25, Action.MOVE, Role.SUBJECT, 0)
        .then(20, Action.VOLUME_SNAPSHOT, Role.SUBJECT, 0).then(10, Action.VOLUME_RESTORED, Role.SUBJECT, 1)),
    /** Only the journal of a standby shows what all members have lost. */
    ALL_VOLUMES_RESTORED(1, plot -> plot.maybe(5, Action.UNCOMMITTED_TAIL, Role.LEADER, 20)
        .then(1, Action.VOLUME_SNAPSHOT, Role.MEMBERS, 0).then(40, Action.VOLUME_RESTORED, Role.MEMBERS, 20)
        .maybe(0, Action.CRASH, Role.HOLDER, 1)),
    /** The holder of the promotion right has records that the members lack, and does not hear them. */
    VOID_RECORDS(1, plot -> plot.then(5, Action.SITE_DEAF, Role.HOLDER, 40)
        .then(0, Action.VOID_RECORDS, Role.SUBJECT, 0).then(plot.oneOf(0, 30, 30), Action.CRASH, Role.PEER, 90)
        .then(0, Action.CRASH, Role.PEER, 90).then(plot.oneOf(15, 45), Action.PROMOTE, Role.SUBJECT, 0)),
    /** A standby cannot copy what a surviving member holds, or the members return meanwhile. */
    STALLED_COPY(1, plot -> plot.then(5, Action.JOURNAL_STALL, Role.HOLDER, plot.oneOf(80, 300))
        .then(10, Action.CRASH, Role.PEER, 300).then(0, Action.CRASH, Role.PEER, plot.oneOf(40, 300))
        .then(10, Action.PROMOTE, Role.SUBJECT, 0).rest(plot.oneOf(60, 210))),
    /** The holder gives up the promotion right, or is removed, and does not learn the result. */
    RIGHT_IN_TRANSIT(2, plot -> plot.maybe(5, Action.JOURNAL_STALL, Role.HOLDER, 60)
        .then(0, plot.oneOf(Action.PASS_RIGHT, Action.REMOVE_STANDBYS), Role.HOLDER, 0)
        .then(0, Action.SITE_DEAF, Role.SUBJECT, 80).maybe(10, Action.CRASH, Role.SUBJECT, 1)
        .then(10, Action.QUORUM_DOWN, Role.ANY, 60).then(25, Action.PROMOTE, Role.SUBJECT, 0)),
    /** The holder loses data shortly before it is needed. */
    DAMAGED_HOLDER(1, plot -> plot.then(5, Action.VOLUME_SNAPSHOT, Role.HOLDER, 0)
        .then(30, Action.JOURNAL_STALL, Role.SUBJECT, plot.oneOf(1, 60, 60))
        .then(0, plot.oneOf(Action.VOLUME_RESTORED, plot.loss()), Role.SUBJECT, 1)
        .then(plot.oneOf(0, 25, 25), Action.QUORUM_DOWN, Role.ANY, 60).maybe(0, Action.CRASH, Role.SUBJECT, 1)
        .then(35, Action.PROMOTE, Role.SUBJECT, 0)),
    /** A lost tail is accepted by some members, and a further fault follows. */
    LOST_TAIL(0, plot -> plot.then(5, plot.majorityLoss(), Role.ANY, 1)
        .then(20, Action.ACCEPT_LOST_TAIL, plot.oneOf(Role.ANY, Role.FOLLOWER), 0)
        .maybe(plot.oneOf(10, 25), plot.oneOf(Action.SITE_DEAF, Action.PROCESS_STALL, plot.loss()), Role.FOLLOWER, 0)),
    /** The consent to a lost tail is still in the files when a member is away and another loses data. */
    SPENT_CONSENT(0, plot -> plot.then(5, Action.MAJORITY_WIPED, Role.ANY, 1)
        .then(20, Action.ACCEPT_LOST_TAIL, Role.ANY, 0).then(50, Action.CRASH, Role.FOLLOWER, 200)
        .then(0, plot.loss(), Role.PEER, 1).rest(120)),
    /** A missing member returns, or a further one fails, just when a recovery has begun. */
    DISTURBED_RECOVERY(0, plot -> plot.then(5, Action.SITE_ISOLATED, Role.FOLLOWER, 250)
        .then(5, plot.oneOf(Action.DISK_WIPED, Action.DISK_RESTORED), Role.PEER, 1)
        .then(55, plot.oneOf(Action.ACCEPT_LOST_TAIL, Action.ACCEPT_LOST_TAIL, Action.INTERRUPT), Role.ANY, 0)
        .soon(130, plot.oneOf(Action.NETWORK_HEALED, Action.NETWORK_HEALED, plot.loss()), Role.PEER, 20)),
    /** Disks and links fail just when the members hand over. */
    DISTURBED_MOVE(1, plot -> plot.then(5, Action.MOVE, plot.oneOf(Role.LEADER, Role.HOLDER), 0)
        .soon(10, plot.oneOf(Action.SYNC_STALL, Action.SITE_DEAF, Action.CRASH),
            plot.oneOf(Role.MEMBERS, Role.HOLDER, Role.HOLDER, Role.PEER), 40)
        .maybe(0, plot.oneOf(plot.loss(), Action.QUORUM_DOWN), Role.ANY, 0)
        .then(plot.oneOf(5, 40), plot.oneOf(Action.PROMOTE, Action.FORCE_PROMOTE), Role.HOLDER, 0)),
    /** The holder becomes a member, and fails before it has passed the promotion right on. */
    NO_HOLDER(1, plot -> plot.then(5, Action.MOVE, Role.HOLDER, 0).soon(15, Action.CRASH, Role.SUBJECT, 150)
        .then(25, Action.CRASH, Role.PEER, 100).then(10, Action.PROMOTE, Role.HOLDER, 0)),
    /** A standby is promoted while the members serve, and they may begin a generation too. */
    FORK(1, plot -> plot.maybe(0, Action.JOURNAL_STALL, Role.FOLLOWER, 30)
        .then(5, plot.oneOf(Action.SITE_ISOLATED, Action.SITE_DEAF), Role.HOLDER, 60)
        .then(5, plot.oneOf(Action.PROMOTE, Action.FORCE_PROMOTE), Role.SUBJECT, 0)
        .maybe(0, Action.MOVE, Role.PEER, 0)
        .maybe(plot.oneOf(5, 45), Action.CRASH, plot.oneOf(Role.SUBJECT, Role.OTHERS), 20)
        .then(25, plot.oneOf(Action.FORCE_PROMOTE, Action.PROMOTE, Action.MOVE), plot.oneOf(Role.ANY, Role.PEER), 0)),
    /** A standby that was removed while it was cut off is promoted, and removes the members in turn. */
    MUTUAL_REMOVAL(1, plot -> plot.then(5, Action.SITE_ISOLATED, Role.HOLDER, 100)
        .then(0, Action.REMOVE_STANDBYS, Role.SUBJECT, 0).then(5, Action.FORCE_PROMOTE, Role.SUBJECT, 0)
        .then(15, Action.REMOVE_STANDBYS, Role.SUBJECT, 0)),
    /** Leaders keep failing while they commit the entries of earlier terms. */
    INTERRUPTED_ELECTIONS(0, plot -> plot.maybe(5, Action.UNCOMMITTED_TAIL, Role.LEADER, 20)
        .then(0, Action.ELECTIONS_INTERRUPTED, Role.ANY, 0).then(30, Action.ELECTIONS_INTERRUPTED, Role.ANY, 0)
        .rest(20)),
    /** A standby loses the disk on which it was promoted. */
    FORGOTTEN_PROMOTION(2, plot -> plot.then(5, Action.VOLUME_SNAPSHOT, Role.HOLDER, 0)
        .then(0, Action.QUORUM_DOWN, Role.ANY, 1).then(5, Action.PROMOTE, Role.SUBJECT, 0)
        .then(plot.oneOf(3, 30), plot.loss(), Role.SUBJECT, 0)),
    /** The members are without a leader for long, and cannot tell what the standbys have done. */
    LATE_ELECTION(1, plot -> plot.then(5, Action.STANDBYS_CUT_OFF, Role.ANY, 180)
        .then(0, plot.oneOf(Action.SITE_ISOLATED, Action.PROCESS_STALL, Action.CRASH), Role.MEMBERS, 65)
        .maybe(10, Action.PROMOTE, Role.HOLDER, 0).then(70, Action.OVERRIDE, Role.ANY, 0)
        .maybe(40, Action.SITE_ISOLATED, Role.MEMBERS, 65).rest(40));

    /** How many standbys it needs. */
    final int standbys;
    private final UnaryOperator<Plot> plot;

    /** The steps so far. Each comes up to 5 ticks later than its delay says. */
    private static final class Plot {
        private final List<Step> steps = new ArrayList<>();
        private final SplittableRandom random;
        private int omittedTicks;

        Plot(final SplittableRandom random) {
            this.random = random;
        }

        Plot then(final int delay, final Action action, final Role role, final int ticks) {
            steps.add(
                new Step(omittedTicks + delay + random.nextInt(6), false, action, random.nextLong(), role, ticks));
            omittedTicks = 0;
            return this;
        }

        Plot maybe(final int delay, final Action action, final Role role, final int ticks) {
            omittedTicks += delay;
            return random.nextBoolean() ? then(0, action, role, ticks) : this;
        }

        /** A step that comes early if a site takes a step towards another generation. */
        Plot soon(final int delay, final Action action, final Role role, final int ticks) {
            steps.add(new Step(delay + random.nextInt(-6, 6), true, action, random.nextLong(), role, ticks));
            return this;
        }

        /** Keeps the faults in force for a while. */
        Plot rest(final int ticks) {
            return then(ticks, Action.INTERRUPT, Role.ANY, 0);
        }

        Action loss() {
            return oneOf(
                Action.LOG_LOST, Action.DISK_WIPED, Action.DISK_RESTORED, Action.VOLUME_RESTORED, Action.POWER_CUT);
        }

        Action majorityLoss() {
            return oneOf(Action.MAJORITY_WIPED, Action.POWER_CUT_EVERYWHERE, Action.ALL_DISKS_RESTORED);
        }

        @SafeVarargs
        private <T> T oneOf(final T... choices) {
            return choices[random.nextInt(choices.length)];
        }
    }

    Story(final int standbys, final UnaryOperator<Plot> plot) {
        this.standbys = standbys;
        this.plot = plot;
    }

    /** A third of the seeds have none. */
    static Story of(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed).split();
        return random.nextInt(3) == 0 ? NONE : values()[random.nextInt(1, values().length)];
    }

    List<Step> steps(final SplittableRandom random) {
        return plot.apply(new Plot(random)).rest(random.nextInt(40)).steps;
    }
}
