package io.everbook.site;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
class WarmUpTest {
    private static final String TRADED = "warmed up by [1-9][0-9]* commands";
    /** A term, and the connection and first report of each site, with room for an election or two more. */
    private static final long OWN_RECORDS = 40;

    @Test
    void shouldTradeApartBeforeItJoinsAndNotAfterACrash() {
        try (TestCluster sites = new TestCluster("warm-up").set("site.warmUp", "500")) {
            sites.startAll();
            final List<Path> directories = IntStream.range(0, 3).mapToObj(sites::directory).toList();
            assertThat(Journals.assertEqual(directories, 1)).isLessThan(OWN_RECORDS);
            for (int site = 0; site < directories.size(); site++) {
                assertThat(sites.process(site).out()).containsPattern("(?s)" + TRADED + ".*READY");
                assertThat(directories.get(site).resolve("dry-run")).doesNotExist();
                assertThat(Path.of(sites.aeronDirectory(TestCluster.NAMES.get(site)) + "-dry")).doesNotExist();
            }

            final int follower = (sites.awaitLeader() + 1) % directories.size();
            sites.process(follower).kill();
            sites.start(follower);
            sites.awaitReady(follower);

            assertThat(sites.process(follower).out()).doesNotContain("warm");
            sites.succeeded();
        }
    }
}
