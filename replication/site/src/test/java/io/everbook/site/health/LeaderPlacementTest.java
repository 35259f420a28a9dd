package io.everbook.site.health;

import io.aeron.Aeron;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.consensus.Nomination;
import io.everbook.site.metrics.StatusMetrics;
import io.everbook.site.state.RoleProbe;
import io.everbook.site.state.Roster;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/** Member c leads. It is 35 ms from a and b, which are 2 ms apart. */
class LeaderPlacementTest {
    private static final long FAR_NS = TimeUnit.MILLISECONDS.toNanos(35);
    private static final List<SiteMember> MEMBERS =
        SiteMember.parseAll("a=0@10.0.0.1:9000; b=1@10.0.0.2:9000; c=2@10.0.0.3:9000");

    private final StatusMetrics metrics = new StatusMetrics();
    @TempDir
    private Path directory;

    @Test
    void shouldReturnToTheCloserMemberAndPublishTheSuccessors() {
        assertThat(target(List.of(), peer(), peer())).isZero();
        assertThat(target(List.of("b"), peer("b"), peer("b"))).isOne();
        assertThat(figures(metrics))
            .containsAllEntriesOf(Map.of("successorRank1", 0L, "successorRank0", 1L, "successorRank2", 2L));
    }

    @Test
    void shouldSkipAMemberThatKeepsPausing() {
        final Map<String, Long> pausing = peer("a", "b");
        pausing.put(GrayWatch.PAUSING, 1L);

        assertThat(target(List.of("a", "b"), pausing, peer("a", "b"))).isOne();
    }

    @Test
    void shouldStayWhileAMemberHasOtherPreferencesOrAnOlderRelease() {
        assertThat(target(List.of("a"), peer("a"), peer("b"))).isEqualTo(LeaderReturn.NONE);
        assertThat(target(List.of("a"), peer("a"), Map.of())).isEqualTo(LeaderReturn.NONE);
        assertThat(figures(metrics)).doesNotContainKey("successorRank0");
    }

    @Test
    void shouldStayWhenAnyLeaderWillDo() {
        assertThat(target(List.of("ANY"), peer("ANY"), peer("ANY"))).isEqualTo(LeaderReturn.NONE);
    }

    private int target(final List<String> leaders, final Map<String, Long> ofA, final Map<String, Long> ofB) {
        final LeaderPlacement placement = placement(leaders, metrics);
        final PeerViews views = new PeerViews(site -> FAR_NS);
        placement.onLeader(2, 0);
        for (final PeerStatus status : List.of(status(0, ofA), status(1, ofB))) {
            views.onAnswer(status, System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
            placement.onStatus(status, 0);
        }
        placement.evaluate(views, true, peer -> true, 0);
        return placement.evaluate(views, true, peer -> true, TimeUnit.SECONDS.toNanos(20));
    }

    private Map<String, Long> peer(final String... leaders) {
        final StatusMetrics own = new StatusMetrics();
        placement(List.of(leaders), own);
        return figures(own);
    }

    private LeaderPlacement placement(final List<String> leaders, final StatusMetrics to) {
        final SiteConfig config = new SiteConfig().name("c").member(2).directory(directory).aeronDirectory("unused")
            .members(MEMBERS).leaders(leaders).clusterSecret("shared").participant(1, "0".repeat(64)).conclude();
        final Roster roster = Roster.of(config);
        return new LeaderPlacement(
            config, roster, to, new Nomination(roster, config.timers(), () -> Aeron.NULL_VALUE), 0);
    }

    private static PeerStatus status(final int member, final Map<String, Long> figures) {
        final Map<String, Long> all = new HashMap<>(figures);
        all.put(PeerViews.ROUND_TRIP + (1 - member), 2_000L);
        return new PeerStatus(
            1, member, "peer", RoleProbe.FOLLOWER, 2, 9, 0, 1, 0, 0, 0, 0, 1, 1, true, false, 0, "", "", all);
    }

    private static Map<String, Long> figures(final StatusMetrics of) {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        return StatusMetrics.decode(buffer, 0, of.encode(buffer, 0));
    }
}
