package io.everbook.site.promotion;

import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalWriter;
import io.everbook.site.Deadline;
import io.everbook.site.replication.Beacon;
import io.everbook.site.state.Roster;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class JournalSyncScheduleTest {
    private static final int SELF = 2;

    @TempDir
    private Path directory;
    private JournalSyncSchedule muster;
    private int calledByAnother;
    private int forces;
    private long nowNs;

    @BeforeEach
    void open() {
        JournalWriter.open(JournalConfig.builder().directory(directory).conclude()).close();
        muster =
            new JournalSyncSchedule(SELF, () -> Stream.of(new Beacon(0, null, 0, 0, 0, 0, 0, 0, Beacon.Want.NOTHING,
                new Beacon.Muster(calledByAnother, 0))), new Forcing(directory, () -> ++forces));
        nowNs = System.nanoTime();
    }

    @Test
    void shouldSpareAMemberUntilAnotherSiteCallsIt() {
        calledByAnother = Roster.bit(0) | Roster.bit(1);
        pass(2 * JournalSyncSchedule.OF_A_STANDBY_NS, false);
        assertThat(forces).isZero();

        calledByAnother |= Roster.bit(SELF);
        pass(2 * JournalSyncSchedule.BEFORE_A_MOVE_NS, false);
        Deadline.await(30, () -> "the force", () -> muster.told().forced() == 1);
    }

    @Test
    void shouldHeedItsOwnCallAndTellIt() {
        muster.call(Roster.bit(SELF));
        pass(2 * JournalSyncSchedule.BEFORE_A_MOVE_NS, false);
        assertThat(forces).isEqualTo(1);
        assertThat(muster.told().called()).isEqualTo(Roster.bit(SELF));
    }

    @Test
    void shouldForceAStandbysJournalUncalledButLessOften() {
        pass(2 * JournalSyncSchedule.BEFORE_A_MOVE_NS, true);
        assertThat(forces).isZero();
        pass(JournalSyncSchedule.OF_A_STANDBY_NS, true);
        assertThat(forces).isEqualTo(1);
    }

    @Test
    void shouldLeaveTheDiskToANewGenerationAtFirst() {
        muster.rest(nowNs);
        pass(2 * JournalSyncSchedule.OF_A_STANDBY_NS, true);
        assertThat(forces).isZero();
        pass(JournalSyncSchedule.AFTER_A_MOVE_NS, true);
        assertThat(forces).isEqualTo(1);
    }

    private void pass(final long ns, final boolean isStandby) {
        nowNs += ns;
        muster.poll(nowNs, isStandby);
    }
}
