package io.everbook.site;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whoever embeds a site starts it by its configuration alone.
 */
@Tag(Suite.SYSTEM)
class LaunchTest {
    private static final int HERE = 2;

    @Test
    void shouldVoteAndKeepTheSameJournalInAProcessOfTheCallers() {
        try (TestCluster sites = new TestCluster("launch")) {
            sites.start(0);
            sites.start(1);
            final Site site = Site.launch(SiteConfig.load(sites.writeConfig(HERE)));
            try {
                sites.awaitReady(0);
                sites.awaitReady(1);
                TestFlow.define(sites);
                assertThat(TestFlow.trade(sites, "trader-1", 1, 20)).hasSizeGreaterThanOrEqualTo(20);
                Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 20);
            } finally {
                site.close();
            }
            sites.succeeded();
        }
    }
}
