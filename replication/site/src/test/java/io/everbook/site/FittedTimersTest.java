package io.everbook.site;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

import static org.assertj.core.api.Assertions.assertThat;

/** A leader that its machine holds up again and again is replaced by the first limits, and kept by those that fit. */
@Tag(Suite.SYSTEM)
class FittedTimersTest {
    /** At least 500 ms. The measured round trip can add to the timeout. */
    private static final Pattern WIDER = Pattern.compile("heartbeat timeout is now ([5-9]|\\d\\d)\\d\\d ms");
    private static final Pattern ELECTION = Pattern.compile("leader heartbeat timeout|inactive follower quorum");

    @Test
    void shouldKeepALeaderWhosePausesAreLongerThanTheFirstLimitOnceItsSitesKnowThem() {
        try (TestCluster sites = new TestCluster("fitted")) {
            sites.startAll();
            sites.await(() -> "wider limits", () -> {
                pause(sites, 130);
                return TestFlow.ALL.stream().allMatch(site -> WIDER.matcher(sites.process(site).err()).find());
            });
            TestFlow.define(sites);
            final long elections = elections(sites);

            pause(sites, 350);
            TestFlow.trade(sites, "trader", 1, 10);

            assertThat(elections(sites)).isEqualTo(elections);
            sites.succeeded();
        }
    }

    private static void pause(final TestCluster sites, final long milliseconds) {
        final SiteProcess leader = sites.process(sites.awaitLeader());
        leader.signal("STOP");
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(milliseconds));
        leader.signal("CONT");
    }

    private static long elections(final TestCluster sites) {
        return TestFlow.ALL.stream()
            .flatMap(site -> sites.process(site).err().lines()).filter(ELECTION.asPredicate()).count();
    }
}
