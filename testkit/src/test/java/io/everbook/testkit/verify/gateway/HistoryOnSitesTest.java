package io.everbook.testkit.verify.gateway;

import io.everbook.api.DefineKey;
import io.everbook.api.KeyRight;
import io.everbook.client.ClientConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.SnapshotFile;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.JournalCuts;
import io.everbook.history.HistoryConfig;
import io.everbook.history.HistoryWriter;
import io.everbook.history.sql.Sql;
import io.everbook.site.SiteBeginning;
import io.everbook.site.SiteConfig;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Workspace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class HistoryOnSitesTest extends GatewayFixture {
    @ParameterizedTest
    @CsvSource({"1, '', 1 2", "5, ALL POSTINGS, 2"})
    void shouldUseTheSitesSnapshotOnlyIfTheStartOfTheJournalIsGone(
        final long firstSequence, final String gaps, final String postedTrades) throws IOException, SQLException {
        final NewKey key = NewKey.pair();
        served.administer(new DefineKey().participant(1).name("history").proof(key.known())
            .rights(KeyRight.TRADER, KeyRight.JOURNAL));
        order(ANN, "side=SELL&type=LIMIT&timeInForce=GTC&price=100&quantity=2");
        order(BOB, "side=BUY&type=MARKET&quantity=1");
        served.exchange().call(EmbeddedExchange::snapshot).join().join();
        order(BOB, "side=BUY&type=MARKET&quantity=1");
        final long last = served.exchange().call(EmbeddedExchange::sequence).join();
        served.close();
        if (firstSequence > 1) {
            JournalCuts.removeBefore(directory, firstSequence);
        }
        final HistoryConfig config = new HistoryConfig().directory(directory.resolve("history"));

        final Workspace workspace = new Workspace("history", directory.resolve("providers"));
        try (Rig sites = new Rig(Providers.NAMES, workspace, Map.of(1, "operator"),
            RunComponents.real().with(Map.of("engine.risk", "SPOT")), Hosts.LOOPBACK)) {
            for (final String name : Providers.NAMES) {
                final SiteConfig site = SiteConfig.load(workspace.configuration(name));
                SiteBeginning.prepare(site, directory);
                // The newest snapshot must be the one between the two trades.
                Files.delete(SnapshotFile.newest(site.directory().resolve("snapshots"), Long.MAX_VALUE));
            }
            sites.start();
            try (HistoryWriter writer = HistoryWriter.launch(config.messages(GatewayFixture::warn)
                .sites(new ClientConfig().members(sites.members()).participant(1).secret(key.own())))) {
                assertThat(writer.awaitSequence(last, Duration.ofMinutes(1))).as("%s", writer.status()).isTrue();
            }
        } finally {
            workspace.removeMemory();
        }

        assertThat(column(config, "missing FROM gaps")).isEqualTo(gaps);
        assertThat(column(config, "trade_id FROM trades")).isEqualTo("1 2");
        assertThat(column(config, "DISTINCT number FROM postings WHERE kind = 'TRADE'")).isEqualTo(postedTrades);
    }

    private static String column(final HistoryConfig config, final String query) throws SQLException {
        try (Connection connection = config.database().connect()) {
            return String.join(" ",
                new Sql(connection).list(row -> row.getString(1), "SELECT " + query + " ORDER BY 1"));
        }
    }
}
