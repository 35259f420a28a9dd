package io.everbook.site.aeron.idle;

import io.everbook.protocol.LeaderMoveEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.site.SiteClock;
import io.everbook.site.service.LeaderMoves;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

class ThreadWakerTest {
    private static final long LONGEST_NS = 7;

    private long nowNs;
    private final ThreadWaker alarm = new ThreadWaker(() -> nowNs, LONGEST_NS);
    private final Watched sleeper = alarm.add(new Watched(ThreadWaker.DRIVER));
    private int concerned = ThreadWaker.DRIVER;
    private final IdleStrategy other = alarm.add(new ParkingSleeper(alarm, ThreadWaker.CONSENSUS, () -> concerned));

    @Test
    void shouldWakeWhoSleepsWhenAnotherFoundWork() {
        look(2);

        other.idle(1);

        assertThat(sleeper.sleeps).isEqualTo(1);
        assertThat(sleeper.wakes).isEqualTo(1);
    }

    @Test
    void shouldWakeWhoIsAboutToSleepAndLooksForTheLastTime() {
        look(1);

        other.idle(1);

        assertThat(sleeper.sleeps).isZero();
        assertThat(sleeper.wakes).isEqualTo(1);
    }

    @Test
    void shouldLeaveWhomItDoesNotConcern() {
        concerned = ThreadWaker.SERVICE | ThreadWaker.ARCHIVE;
        look(2);

        other.idle(1);

        assertThat(sleeper.wakes).isZero();
    }

    @Test
    void shouldWakeWhoWorksSinceItMayNotHaveSeenThat() {
        look(2);
        sleeper.idle(1);

        other.idle(1);

        assertThat(sleeper.wakes).isEqualTo(1);
    }

    @Test
    void shouldWakeWhoMustAnswerAQuestionAskedInsideADutyCycle() {
        look(2);
        other.reset();

        other.idle();
        other.idle();

        assertThat(sleeper.wakes).isEqualTo(1);
    }

    @Test
    void shouldWakeWhoIsToAnswerByAMessageInMemory() {
        look(2);

        new WakingIdleStrategy(sleeper, new ParkingSleeper(alarm, ThreadWaker.DRIVER, () -> 0)).idle();

        assertThat(sleeper.wakes).isEqualTo(1);
    }

    @Test
    void shouldLetWorkGatherUnderFullLoad() {
        nowNs = 1;
        for (int i = 0; i < 2 * Sleeper.PIECES; i++) {
            sleeper.idle(1);
        }

        look(Sleeper.FAST_POLLS);
        other.idle(1);
        assertThat(sleeper.wakes).isZero();

        look(1);
        other.idle(1);
        assertThat(sleeper.wakes).isEqualTo(1);
    }

    @Test
    void shouldRunTheConsensusModuleTwiceAfterEachSleep() {
        final Watched consensus = new Watched(ThreadWaker.CONSENSUS);

        for (int cycle = 0; cycle < 7; cycle++) {
            consensus.idle(0);
        }

        assertThat(consensus.sleeps).isEqualTo(3);
    }

    @Test
    void shouldLetThoseSleepLongerThatSendNoHeartbeats() {
        assertThat(alarm.longestNs(ThreadWaker.CONSENSUS)).isEqualTo(LONGEST_NS);
        assertThat(alarm.longestNs(ThreadWaker.ARCHIVE)).isEqualTo(3 * LONGEST_NS);
    }

    @Test
    void shouldKeepTheSleepsOfAHastenedWatchShortForAMoment() {
        final ThreadWaker slow = new ThreadWaker(() -> nowNs, MILLISECONDS.toNanos(6));

        slow.hastenWatch();
        nowNs += MILLISECONDS.toNanos(99);
        assertThat(slow.longestNs(ThreadWaker.WATCH)).isEqualTo(MILLISECONDS.toNanos(2));
        assertThat(slow.longestNs(ThreadWaker.ARCHIVE)).isEqualTo(MILLISECONDS.toNanos(18));

        nowNs += MILLISECONDS.toNanos(1);
        assertThat(slow.longestNs(ThreadWaker.WATCH)).isEqualTo(MILLISECONDS.toNanos(18));
    }

    @Test
    void shouldKeepSleepsShortOnlyWhileAnElectionMakesProgress() {
        final ThreadWaker slow = new ThreadWaker(() -> nowNs, MILLISECONDS.toNanos(6));

        slow.hastenElection();
        nowNs += MILLISECONDS.toNanos(99);
        assertThat(slow.longestNs(ThreadWaker.ARCHIVE)).isEqualTo(MILLISECONDS.toNanos(1));

        nowNs += MILLISECONDS.toNanos(1);
        assertThat(slow.longestNs(ThreadWaker.ARCHIVE)).isEqualTo(MILLISECONDS.toNanos(18));
    }

    @Test
    void shouldWakeTheWatchAloneAtAStepOfAMove() {
        final Watched watch = alarm.add(new Watched(ThreadWaker.WATCH));
        watch.idle(0);
        look(2);
        final UnsafeBuffer step = new UnsafeBuffer(new byte[128]);
        new LeaderMoveEncoder().wrapAndApplyHeader(step, 0, new MessageHeaderEncoder()).step(LeaderMoves.ELECT);
        final SiteClock clock = new SiteClock();

        new LeaderMoves(clock, alarm::hastenWatch).onApplied(null, null, 1, clock.readNs(), step, 0, false);

        assertThat(watch.wakes).isEqualTo(1);
        assertThat(sleeper.wakes).isZero();
    }

    private void look(final int times) {
        for (int i = 0; i < times; i++) {
            sleeper.idle(0);
        }
    }

    private final class Watched extends Sleeper {
        private int sleeps;
        private int wakes;

        private Watched(final int part) {
            super(alarm, part);
        }

        @Override
        protected int concerned(final int workCount) {
            return workCount > 0 ? ThreadWaker.DRIVER : 0;
        }

        @Override
        protected void sleep(final long ns) {
            assertThat(ns).isEqualTo(LONGEST_NS);
            sleeps++;
        }

        @Override
        protected void wake(final Thread sleeping) {
            assertThat(sleeping).isSameAs(Thread.currentThread());
            wakes++;
        }
    }
}
