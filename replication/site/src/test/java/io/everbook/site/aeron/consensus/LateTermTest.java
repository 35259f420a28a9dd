package io.everbook.site.aeron.consensus;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.everbook.logging.Log;
import io.everbook.site.Impostor;
import io.everbook.site.Journals;
import io.everbook.site.TestCluster;
import io.everbook.site.TestFlow;
import io.everbook.site.aeron.log.LogStateRecorder;
import io.everbook.testing.Suite;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A leader's word that its term begins comes when that term has records. Without {@link CutGuard} the followers cut
 * them off, and what was acknowledged is lost.
 */
@Tag(Suite.SYSTEM)
class LateTermTest {
    private static final int ORDERS = 20;
    private static final long HELD = 4_096;

    private final FakeConductor conductor = new FakeConductor(0);
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private final CutGuard guard = new CutGuard(
        conductor.members(1), (buffer, offset, length, header) -> this.passed++, Log.to(new PrintStream(errors)));
    private int passed;

    @Test
    void shouldKeepWhatWasAcknowledged() {
        try (TestCluster sites = new TestCluster("late-term")) {
            sites.startAll();
            TestFlow.define(sites);
            TestFlow.trade(sites, "trader-1", 1, ORDERS);
            final int leader = sites.awaitLeader();
            final int follower = (leader + 1) % 3;
            final int third = (leader + 2) % 3;
            final RecordingLog.Entry term = lastTerm(sites, leader);
            Stream.of(third, leader).forEach(site -> sites.process(site).kill());

            try (Impostor late = new Impostor(sites, follower)) {
                late.say(begins(leader, term.leadershipTermId, term.leadershipTermId, term.termBaseLogPosition));
                sites.await(() -> "the late word to be read",
                    () -> Stream.of("not truncated", "Truncating").anyMatch(sites.process(follower).err()::contains));
            }
            assertThat(sites.process(follower).err()).doesNotContain("Truncating");

            Stream.of(third, leader).forEach(sites::start);
            Stream.of(third, leader).forEach(sites::awaitReady);
            TestFlow.trade(sites, "trader-2", ORDERS + 1, 1);
            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), ORDERS + 1);
            sites.succeeded();
        }
    }

    @Test
    void shouldCutForTheNewestTermAlone() {
        conductor.activeMembers[1].logPosition(HELD);

        assertThat(passes(begins(0, 3, 5, HELD / 2))).isTrue();
        assertThat(passes(begins(2, 3, 4, HELD / 4))).isFalse();
        assertThat(passes(begins(2, 3, 4, HELD / 4))).isFalse();
        assertThat(passes(begins(0, 3, 5, HELD / 2))).isTrue();
        assertThat(errors.toString().lines()).singleElement().asString().contains("member 2", "term 4");
    }

    @Test
    void shouldPassALateWordThatCutsNothing() {
        conductor.activeMembers[1].logPosition(HELD);

        assertThat(passes(begins(0, 5, 5, HELD))).isTrue();
        assertThat(passes(begins(0, 5, 5, AeronArchive.NULL_POSITION))).isTrue();
        assertThat(passes(begins(2, 3, 4, HELD))).isTrue();
    }

    private boolean passes(final DirectBuffer message) {
        final int before = passed;
        guard.onFragment(message, 0, message.capacity(), null);
        return passed > before;
    }

    private static RecordingLog.Entry lastTerm(final TestCluster sites, final int site) {
        try (RecordingLog log = new RecordingLog(sites.directory(site).resolve("cluster").toFile(), false)) {
            return log.findLastTerm();
        }
    }

    /** What a leader tells a member whose log is of one term: the next begins at a position. */
    private static DirectBuffer begins(final int leader, final long logTerm, final long term, final long position) {
        final UnsafeBuffer buffer =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + NewLeadershipTermEncoder.BLOCK_LENGTH]);
        new NewLeadershipTermEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .logLeadershipTermId(logTerm).nextLeadershipTermId(term).nextTermBaseLogPosition(position)
            .nextLogPosition(AeronArchive.NULL_POSITION).leadershipTermId(term).termBaseLogPosition(position)
            .logPosition(position).leaderMemberId(leader).appVersion(LogStateRecorder.APP_VERSION)
            .isStartup(BooleanType.FALSE);
        return buffer;
    }
}
