package io.everbook.site.service;

import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfigTest;
import io.everbook.site.SnapshotRule;
import io.everbook.site.service.SnapshotSharing.Step;
import io.everbook.site.state.RoleProbe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static io.everbook.site.service.SnapshotSharing.MAX_BYTES;
import static io.everbook.site.service.SnapshotSharing.NONE;
import static io.everbook.site.service.SnapshotSharing.terms;
import static io.everbook.site.service.SnapshotSharing.writer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class SnapshotSharingTest {
    @ParameterizedTest
    @CsvSource({"0, 2", "1, 2", "2, 1"})
    void shouldChooseTheSameFollowerOnEveryMember(final int leader, final int expected) {
        for (int self = 0; self < 3; self++) {
            assertThat(writer(self, self == leader, 5, peers(self, leader, 5), MAX_BYTES)).isEqualTo(expected);
        }
    }

    @Test
    void shouldChooseNoWriterUnlessEveryConditionHolds() {
        final List<PeerStatus> peers = peers(1, 0, 5);
        assertThat(writer(1, false, 5, List.of(), 1)).as("a standby, or a member is down").isEqualTo(NONE);
        assertThat(writer(1, true, 5, List.of(), 1)).as("alone").isEqualTo(NONE);
        assertThat(writer(1, false, 5, peers.subList(0, 1), 1)).as("two members").isEqualTo(NONE);
        assertThat(writer(1, false, 6, peers, 1)).as("other terms").isEqualTo(NONE);
        assertThat(writer(1, false, 0, peers(1, 0, 0), 1)).as("switched off").isEqualTo(NONE);
        assertThat(writer(1, true, 5, peers, 1)).as("two leaders").isEqualTo(NONE);
        assertThat(writer(1, false, 5, peers(1, NONE, 5), 1)).as("no leader").isEqualTo(NONE);
        assertThat(writer(1, false, 5, peers, 0)).as("unknown size").isEqualTo(NONE);
        assertThat(writer(1, false, 5, peers, MAX_BYTES + 1)).as("too large").isEqualTo(NONE);
    }

    @Test
    void shouldDeriveTheTermsFromTheSettingsAndTheBuild() {
        assertThat(terms(new SnapshotRule(1_000, 2), 7)).isEqualTo(terms(new SnapshotRule(1_000, 3), 7))
            .isNotIn(0L, terms(new SnapshotRule(2_000, 2), 7), terms(new SnapshotRule(1_000, 2), 8));
        assertThat(terms(SiteConfigTest.load("snapshot.share", "false").snapshots(), 7)).isZero();
        assertThatThrownBy(() -> SiteConfigTest.load("snapshot.share", "no"))
            .hasMessageContaining("snapshot.share=no must be true or false");
    }

    @ParameterizedTest
    @CsvSource({"9, 5, 5, WAIT", "12, 10, 5, WAIT", "12, 10, 10, FETCH", "22, 20, 10, FETCH", "10, 5, 5, COMPUTE",
        "12, 0, 5, COMPUTE", "22, 20, 20, COMPUTE"})
    void shouldWaitOnlyWhileTheSnapshotCanStillCome(
        final long sequence, final long promised, final long offered, final Step expected) {
        final List<PeerStatus> peers = List.of(status(2, false, sequence,
            Map.of(SnapshotSharing.PROMISED, promised, SnapshotSharing.OFFERED, offered)));
        assertThat(SnapshotSharing.step(peers, 2, 10)).isEqualTo(expected);
        assertThat(SnapshotSharing.step(peers, 1, 10)).isEqualTo(Step.COMPUTE);
    }

    static List<PeerStatus> peers(final int self, final int leader, final long terms) {
        return IntStream.range(0, 3).filter(id -> id != self)
            .mapToObj(id -> status(id, id == leader, 0, Map.of(SnapshotSharing.TERMS, terms))).toList();
    }

    static PeerStatus status(final int id, final boolean leads, final long sequence, final Map<String, Long> metrics) {
        return new PeerStatus(0, id, "", leads ? RoleProbe.LEADER : 0, 0, sequence, 0, 0, 0, 0, 0, 0, 7, 7, true,
            false, 0, "", "", metrics);
    }
}
