package io.everbook.cli.released;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.aeron.driver.MediaDriver;
import io.everbook.api.Command;
import io.everbook.api.EventListener;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.cli.Commands;
import io.everbook.client.ExchangeClient;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.StopPoints;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Side;
import io.everbook.site.Site;
import io.everbook.site.SiteProperties;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Opens the data that each release wrote with {@link ReleasedData}, compares the state with the release's own report,
 * and continues to trade.
 */
class ReleasedDataTest {
    private static final Path ARCHIVES = Path.of(System.getProperty("everbook.root"),
        "services/launcher/src/test/resources/io/everbook/cli/released");

    private final List<String> messages = new ArrayList<>();
    private final Executions executions = new Executions();

    @TempDir
    private Path work;

    static Stream<String> releases() {
        return Stream.of(ARCHIVES.toFile().list()).filter(name -> name.endsWith(".zip")).sorted();
    }

    @Test
    void shouldKeepTheArchivesOfEarlierReleases() {
        assertThat(releases()).contains("47fd193.zip", "e0f4ec1.zip", "3d74e7a.zip", "0c799e4.zip");
    }

    @ParameterizedTest
    @MethodSource("releases")
    @Tag(Suite.MEDIUM)
    void shouldOpenAnEmbeddedExchangeFromItsSnapshot(final String release) throws IOException {
        ReleasedData.unpack(ARCHIVES.resolve(release), work);
        assertThat(work.resolve("exchange/snapshots")).isDirectoryContaining("glob:**.everbook");

        openAndContinueExchange();
    }

    @ParameterizedTest
    @MethodSource("releases")
    @Tag(Suite.MEDIUM)
    void shouldOpenAnEmbeddedExchangeFromItsJournalAlone(final String release) throws IOException {
        ReleasedData.unpack(ARCHIVES.resolve(release), work);
        IoUtil.delete(work.resolve("exchange/snapshots").toFile(), false);

        openAndContinueExchange();
    }

    private void openAndContinueExchange() throws IOException {
        final String continued;
        try (EmbeddedExchange exchange = openExchange()) {
            assertThat(ReleasedData.describe(exchange)).isEqualTo(Files.readString(work.resolve("exchange.txt")));
            tradeAndCancelAll(exchange.logon(ReleasedData.TRADER, executions)::submit);
            continued = exchange.businessHash() + " " + exchange.book(ReleasedData.INSTRUMENTS.get(0)).levels(Side.BUY);
        }
        try (EmbeddedExchange exchange = openExchange()) {
            assertThat(exchange.businessHash() + " 0").isEqualTo(continued);
        }
        assertThat(messages).noneMatch(message -> message.contains("snapshot skipped"));
    }

    private EmbeddedExchange openExchange() {
        return EmbeddedExchange.open(ReleasedData.embedded(work).messages(messages::add).conclude());
    }

    @ParameterizedTest
    @MethodSource("releases")
    @Tag(Suite.MEDIUM)
    void shouldStartASiteAndContinue(final String release) throws IOException {
        ReleasedData.unpack(ARCHIVES.resolve(release), work);
        final JsonObject reported =
            JsonParser.parseString(Files.readString(work.resolve("site.json"))).getAsJsonObject();
        final long sequence = reported.get("sequence").getAsLong();
        final long snapshot = reported.get("startedFrom").getAsLong();
        assertThat(snapshot).as("the snapshot").isBetween(1L, sequence - 1);
        assertHolds("from the snapshot", journal("replay --orders"), reported);
        reported.addProperty("startedFrom", 0);
        final String fullReplay = "replay --orders --snapshots " + Files.createDirectory(work.resolve("none"));
        assertHolds("from the first record", journal(fullReplay), reported);

        // With these records, the site would recognise a copy and discard its log, unlike a site that is upgraded.
        Files.deleteIfExists(work.resolve("site/original"));
        Files.deleteIfExists(work.resolve("site/original.inodes"));
        final Properties config = siteConfig();
        final ByteArrayOutputStream status = new ByteArrayOutputStream();
        try (Site site = Site.launch(SiteProperties.of(config).conclude(), StopPoints.NONE, exitCode -> { },
            new PrintStream(status, true));
            MediaDriver driver = ReleasedData.launchDriver(work.resolve("client"));
            ExchangeClient trader =
                ReleasedData.logOn(driver, config.getProperty("cluster.members"), ReleasedData.TRADER, executions)) {
            tradeAndCancelAll(command -> ReleasedData.submit(trader, command));
            assertThat(site.sequence()).isGreaterThan(sequence);
            assertThat(status.toString().lines())
                .anyMatch(line -> line.contains("restored sequence=" + snapshot + " "));
        }

        // The site's new events, which name every order that it held, must be those of a replay from the first record.
        assertThat(journal("verify").get("lastSequence").getAsLong()).isGreaterThan(sequence);
        assertHolds("after the site ran", journal(fullReplay + " --until " + sequence), reported);
    }

    /** Returns the release's configuration with this test's directories and ports. */
    private Properties siteConfig() throws IOException {
        final Properties config = new Properties();
        config.load(new StringReader(Pattern.compile("127\\.0\\.0\\.1:\\d+")
            .matcher(Files.readString(work.resolve("site.properties"))).replaceAll(port -> FreePorts.endpoint())));
        for (final String key : List.of("site.dir", "site.aeronDir")) {
            config.setProperty(key, work.resolve(config.getProperty(key)).toString());
        }
        config.setProperty("site.warmUp", "0");
        return config;
    }

    private void tradeAndCancelAll(final Consumer<Command<?>> trader) {
        for (final int instrument : ReleasedData.INSTRUMENTS) {
            final int before = executions.count;
            trader.accept(new NewOrder().instrument(instrument).clientOrderId(9, instrument).side(Side.BUY).market()
                .quantity(500));
            trader.accept(new MassCancel().instrument(instrument));
            assertThat(executions.count).as("executions in instrument %d", instrument).isGreaterThan(before);
        }
    }

    private JsonObject journal(final String arguments) {
        final String output = Commands.run("journal " + arguments + " --json --config "
            + work.resolve("site.properties") + " " + work.resolve("site/journal"));
        assertThat(output).endsWith("exit 0");
        return JsonParser.parseString(output.substring(0, output.lastIndexOf("exit 0"))).getAsJsonObject();
    }

    /** Compares two reports. A later release may add keys at any depth. */
    private static void assertHolds(final String path, final JsonElement actual, final JsonElement reported) {
        assertThat(actual).as(path).hasSameClassAs(reported);
        if (reported.isJsonObject()) {
            reported.getAsJsonObject().entrySet().forEach(field -> assertHolds(
                path + "/" + field.getKey(), actual.getAsJsonObject().get(field.getKey()), field.getValue()));
        } else if (reported.isJsonArray()) {
            assertThat(actual.getAsJsonArray()).as(path).hasSameSizeAs(reported.getAsJsonArray());
            for (int i = 0; i < reported.getAsJsonArray().size(); i++) {
                assertHolds(path + "/" + i, actual.getAsJsonArray().get(i), reported.getAsJsonArray().get(i));
            }
        } else if (reported.isJsonPrimitive()) {
            // The first release wrote large integers as numbers, and later releases write them as strings.
            assertThat(actual.getAsString()).as(path).isEqualTo(reported.getAsString());
        }
    }

    private static final class Executions implements EventListener {
        private int count;

        @Override
        public void onOrderExecuted(final OrderExecutedDecoder event) {
            count++;
        }
    }
}
