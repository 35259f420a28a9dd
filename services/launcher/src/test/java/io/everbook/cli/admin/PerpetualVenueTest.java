package io.everbook.cli.admin;

import io.everbook.api.Command;
import io.everbook.api.NewOrder;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.EngineAccess;
import io.everbook.embedded.EngineFile;
import io.everbook.engine.DefinitionPage;
import io.everbook.engine.EngineConfig;
import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PremiumMode;
import io.everbook.protocol.PolicyKind;
import io.everbook.protocol.Reason;
import io.everbook.venue.Venue;
import io.everbook.venue.VenueFile;
import io.everbook.venue.VenueFileException;
import io.everbook.venue.VenueLink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Applies the venue file of perpetuals.md, and variations of it. */
class PerpetualVenueTest {
    private static final Path PAGE = Path.of(System.getProperty("everbook.root"), "docs/operate/perpetuals.md");

    @TempDir
    private Path directory;
    private EmbeddedExchange exchange;
    private String file;

    static String example() throws IOException {
        return Files.readString(PAGE).split("```(yaml)?\n")[1];
    }

    @BeforeEach
    void start() throws IOException {
        file = example();
        open(Perpetuals.NAME);
    }

    @AfterEach
    void stop() {
        exchange.close();
    }

    @Test
    void shouldConvertAndExportEverySetting() {
        final String full = file.replace("interval: 8h", String.join("\n      ", "interval: 4 h", "maxAge: 2.5s",
            "max-open-interest: 1e4", "quorum: 2", "mark-mode: GIVEN", "basis-time: 5min", "max-basis: 300bps",
            "premium-mode: mark", "rate-period: 24h", "interest: -0.03%", "damper: 0", "cap: 150%", "slippage: 4%",
            "penalty: 1 %", "slice-above: 100_000.5", "slice: 20%", "fund-limit: 7", "grace: 0"));
        apply(file);
        apply(full);

        assertThat(settings())
            .isEqualTo(PerpetualSettings.builder().tier(0, 5_000, 50).tier(250_000_000_000L, 25_000, 20)
                .maxPosition(50_000_000_000L).impactValue(10_000_000_000L).intervalMs(14_400_000).maxAgeMs(2_500)
                .maxOpenInterest(1_000_000_000_000L).quorum(2).markMode(MarkMode.GIVEN).basisTimeMs(300_000)
                .maxBasis(30_000).premiumMode(PremiumMode.MARK).ratePeriodMs(86_400_000).interest(-300).damper(0)
                .cap(1_500_000).slippage(40_000).penalty(10_000).sliceAbove(100_000_500_000L).slice(200_000)
                .fundLimit(7_000_000).graceMs(0).build());
        assertThat(Venue.of(exchange).export())
            .contains("\n        - {floor: 250000, maintenance-rate: 2.5%, max-leverage: 20}\n");
        assertThat(plan(Venue.of(exchange).export())).isEmpty();
        assertThat(plan(full)).isEmpty();
    }

    @Test
    void shouldPlanOnlyWhatChangesAndOrderTheLimitsThatDependOnEachOther() throws IOException {
        assertThat(plan(file)).startsWith("+ extension PERPETUALS: id 1");
        apply(file);
        final String defaults = Pattern.compile("(?m)^\\| `([a-z-]+)` \\| `(.+?)` \\|").matcher(Files.readString(PAGE))
            .results().map(row -> row.group(1) + ": " + row.group(2)).collect(Collectors.joining("\n      "));

        assertThat(plan(file.replace("interval: 8h", defaults)))
            .containsExactly("~ instrument BTCUSDT-PERP: perpetual.interval 8h -> unset");
        assertThat(plan(file.replaceAll("(?s)    perpetual:.*", ""))).isEmpty();
        apply(file.replace("1_000_000", "100_000").replace("position: 500", "position: 50000"));
        apply(file);
        assertThat(plan(file)).isEmpty();
        refuses("lot: 0.001", "lot: 0.01", 9, "the lot cannot change from 0.001 to 0.01");
        apply("instruments: {BTCUSDT-PERP: removed}");
        assertThat(Venue.of(exchange).export()).doesNotContain("perpetual");
    }

    @Test
    void shouldDeriveDefaultsFromTheTiersAndRefuseUnsafeValuesOnlyForANewInstrument() {
        for (final String unsafe : List.of("slippage: 5%", "penalty: 0.5%", "cap: 0.75%", "max-basis: 2%",
            "fund-limit: none")) {
            refuses("impact-value: 10_000", unsafe, 12, unsafe.replace(":", " is"));
        }
        apply(file);
        assertThat(settings().slippage()).isEqualTo(5_000);
        assertThat(plan(file.replace("impact-value", "slippage: 0.5%\n      impact-value"))).isEmpty();

        apply(file.replace("0.5%", "1%"));
        assertThat(settings().slippage()).isEqualTo(10_000);
        apply(file.replace("impact-value: 10_000", "slippage: 4%"));
        assertThat(settings().unsafeCombinations()).singleElement().asString().startsWith("slippage is 4%");
    }

    @Test
    void shouldPlanNoChangeForAnInstrumentThatHasTheDefaultsOfAnEarlierRelease() {
        apply(file);
        apply(file.replace("impact-value", String.join("\n      ",
            "max-basis: 2%", "cap: 0.75%", "slippage: 5%", "penalty: 1.5%", "fund-limit: none", "impact-value")));

        assertThat(plan(file)).isEmpty();
        assertThat(plan(Venue.of(exchange).export())).isEmpty();
        assertThat(plan(file.replace("impact-value", "slippage: 0.5%\n      impact-value")))
            .containsExactly("~ instrument BTCUSDT-PERP: perpetual.slippage 5% -> unset");
    }

    @Test
    void shouldNameTheLineOfAnErrorAndChangeNothing() {
        refuses("8h", "8", 15, "expected a positive duration");
        refuses("8h", "10ms", 15, "found '10ms', expected at least 1s");
        refuses("interval", "intervall", 15, "expected one of max-position");
        refuses("2.5%", "0.025", 18, "expected a rate");
        refuses("2.5%", "5%", 12, "tier 2: max-leverage is 20, expected at most 19");
        refuses("max-position", "#", 12, "'max-position' is missing");
        refuses("position: 500", "position: 10000", 12, "from 1 to 9007199 lots");
        refuses("max-price", "#", 12, "needs the setting 'max-price'");
        refuses("lot: 0.001", "lot: 0.000001", 9, "a whole number of units of the quote asset");
        refuses("reference-price: 50_000", "allocation: pro-rata", 11, "expected fifo");
        refuses("roles: prices", "roles: [prices, trader]", 23, "excludes all other roles");
    }

    @Test
    void shouldAddPerpetualsToAnExistingSpotExchange() {
        final String spot = file.replaceAll("(?s)    perpetual:.*", "");
        assertThat(plan(spot)).noneMatch(change -> change.contains("extension"));
        exchange.close();
        directory = directory.resolve("spot");
        open("");
        apply(spot);
        refuses("", "", 12, "needs its name in engine.extensions");
        exchange.close();
        open(Perpetuals.NAME);

        assertThat(plan(spot)).isEmpty();
        refuses("", "", 12, "already listed without this section");
        apply(file.replace("BTCUSDT-PERP", "OTHER"));
        assertThat(EngineFile.read(directory.resolve(EngineFile.NAME)).laterPolicies(PolicyKind.EXTENSION))
            .containsExactly(Perpetuals.NAME);
    }

    @Test
    void shouldContinueAfterAnInterruptionAtEveryCommandAndTakeNoOrderMeanwhile() {
        apply("firms: {7: {accounts: [70], sessions: [70]}}");
        final VenueFile oddLot = VenueFile.parse(
            file.replaceAll("(?s)firms:.*", "").replace("lot: 0.001", "lot: 0.001\n    quantity-decimals: 3"));
        final Venue venue = Venue.over(new InterruptedLink());
        for (int left = venue.plan(oddLot).commands(); left > 0; left--) {
            assertThat(submit(70, new NewOrder().instrument(1).limit(10_000_000).quantity(2)))
                .isNotIn(Reason.NONE, Reason.INSUFFICIENT_BALANCE, Reason.NO_REFERENCE);
            assertThatThrownBy(() -> venue.apply(oddLot)).hasMessage("interrupted after NONE");
            assertThat(venue.plan(oddLot).commands()).isEqualTo(left - 1);
        }
        assertThat(submit(70, new NewOrder().instrument(1).limit(500_000).quantity(2))).isEqualTo(Reason.NO_REFERENCE);
    }

    private PerpetualSettings settings() {
        return Perpetuals.view(EngineAccess.engine(exchange).extensions().find(Perpetuals.ID)).market(1).settings();
    }

    private Reason submit(final int session, final Command<?> command) {
        return exchange.submitter(session).submit(command).join().reason();
    }

    private void open(final String extensions) {
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).engine(
            EngineConfig.builder().maxOrders(64).spotRisk().namedPolicy("extensions", extensions).conclude())
            .conclude());
    }

    private void apply(final String text) {
        Venue.of(exchange).apply(VenueFile.parse(text));
    }

    private List<String> plan(final String text) {
        return Venue.of(exchange).plan(VenueFile.parse(text)).changes().stream().map(Object::toString).toList();
    }

    private void refuses(final String from, final String to, final int line, final String cause) {
        final String before = Venue.of(exchange).export();
        assertThatThrownBy(() -> apply(file.replace(from, to))).isInstanceOf(VenueFileException.class)
            .hasMessageStartingWith("venue:" + line + ": ").hasMessageContaining(cause);
        assertThat(Venue.of(exchange).export()).isEqualTo(before);
    }

    private final class InterruptedLink implements VenueLink {
        @Override
        public List<byte[]> pages() {
            return exchange.call(open -> Stream.iterate(new DefinitionPage(EngineAccess.engine(open), 0),
                Objects::nonNull,
                page -> page.next() == 0 ? null : new DefinitionPage(EngineAccess.engine(open), page.next()))
                .map(DefinitionPage::bytes).toList()).join();
        }

        @Override
        public int session() {
            return 1;
        }

        @Override
        public List<Reason> send(final List<Command<?>> commands) {
            throw new IllegalStateException("interrupted after " + submit(1, commands.get(0)));
        }
    }
}
