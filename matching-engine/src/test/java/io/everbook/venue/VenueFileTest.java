package io.everbook.venue;

import static io.everbook.venue.VenueTest.FULL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.everbook.engine.VenueRig;
import io.everbook.testing.Suite;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VenueFileTest {
    private static final VenueRig RIG = new VenueRig();
    private static final Venue VENUE = RIG.venue(1);

    @TempDir
    private Path directory;

    @BeforeAll
    static void applyTheFullFile() {
        VENUE.apply(VenueFile.parse(FULL));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        tick: 0.5          | tik: 0.5             | found 'tik', expected one of id, base, quote, tick
        tick: 0.5          | tick: 0,5            | found '0,5', expected a number
        tick: 0.5          | tick: 0.005          | at most the instrument's 2 price-decimals
        tick: 0.5          | tick:                | found no value
        tick: 0.01         | tick: 0,01           | write numbers without commas
        tick: 0.01         | tick:0.01            | a space after the colon
        lot: 0.001         | tick: 1              | already given on line 21
        lot: 0.001         | lot: 1e-9            | a multiple of 0.00000001
        1_000_000          | 1e30                 | a number from 1 to 92233720368547758.07
        taker: 5bps        | taker: 0.05          | such as 0.05% or 5bps
        maker: -0.01%      | maker: -1%           | must not be negative
        BTC: {decimals: 8  | BTC: {decimals: 6    | decimals cannot change
        ACME: {decimals    | acme: {decimals      | as the exchange spells it
        ACME: {decimals    | A$: {decimals        | up to 16 ASCII letters
        ACME: {quote: USD  | ACME: {quote: BTC    | the quote asset cannot change from USD to BTC
        ACME: {quote       | ETH: {quote          | the asset ETH is not declared
        ACME: {quote       | BTCUSD: {quote       | the symbol is already declared
        quantity-decimals: 0 | quantity-decimals: 1 | the units of a listed instrument cannot change
        {1000: 1,          | {1000: 0.75,         | a multiple of the tick 0.5
        America/New_York   | New York             | a time zone such as
        2030-07-04         | 04/07/2030           | YYYY-MM-DD
        16:00: closed      | 16:00: halted        | cannot have the state HALTED
        fees: vip          | fees: gold           | [default, vip]
        [trader, risk]     | trader               | the roles cannot change
        account: Hedge     | account: 80          | an account of firm 7
        70: {cancel        | 73: {cancel          | the firm has several accounts
        70: {cancel        | 9: {cancel           | session 9 is already declared on line
        key: ed25519:      | key: 7:ed25519:      | found a private key, expected the public key
        key: ed25519:d7    | key: ed25519:        | found 0 public keys
        key: ed25519:      | key: ed25519:0000000000000000000000000000000000000000000000000000000000000000 # | small
        key: ed25519:      | key: missing.pub #   | cannot read missing.pub: no such file
        sessions: [70]     | sessions: []         | the list is empty
        {session: 9}       | {session: 70}        | the role custody
        {session: 9}       | &self {<<: *self}    | merges itself
        "  vip:"           | "\tvip:"             | invalid YAML
        """)
    void shouldNameLineAndCauseAndChangeNothing(final String good, final String bad, final String cause) {
        final long line = FULL.substring(0, FULL.indexOf(good) + 1).lines().count();
        final long sequence = RIG.engine().sequence();

        assertThatThrownBy(() -> VENUE.apply(VenueFile.parse(FULL.replace(good, bad).replace("12.5", "13"))))
            .isInstanceOf(VenueFileException.class).hasMessageStartingWith("venue:" + line + ": ")
            .hasMessageContaining(cause).hasMessageNotContaining("5a980182b1");
        assertThat(RIG.engine().sequence()).isEqualTo(sequence);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        name: Hedge    | name: Other           | found 'Hedge', expected an account of firm 7
        ACME: {decimal | APEX: {id: 3, decimal | the asset ACME is not declared
        ACME: {quote   | APEX: {id: 2, base: ACME, quote | found 'ACME', expected one of the declared instruments
        """)
    void shouldRefuseAReferenceToANameThatTheFileReplaces(final String old, final String renamed, final String cause) {
        final VenueRig rig = new VenueRig();
        rig.venue(1).apply(VenueFile.parse(FULL));
        final long sequence = rig.engine().sequence();

        assertThatThrownBy(() -> rig.venue(1).apply(VenueFile.parse(FULL.replace(old, renamed))))
            .isInstanceOf(VenueFileException.class).hasMessageContaining(cause);
        assertThat(rig.engine().sequence()).isEqualTo(sequence);
    }

    @Test
    void shouldReportWhatNothingUses() {
        assertThat(VENUE.plan(VenueFile.parse("""
            templates:
              base: &base {tick: 1, lot: 1}
              used: &used {<<: *base, quote: USD, fees: Low}
              spare: &spare {tick: 2}
            assets: {NEW: {decimals: 0}, IDLE: {decimals: 0}}
            calendars: {Tokyo: {zone: UTC, hours: {9:00: continuous, 15:00: closed}}}
            fees: {defualt: {maker: 0, taker: 1bps}, low: {maker: 0, taker: 0}}
            instruments: {NEW: *used, BTC/UDS: removed}
            firms: {20: {fees: low, keys: {tradnig: revoked}}}
            """)).notes()).map(note -> note.replaceAll("[;,].*", "")).containsExactlyInAnyOrder(
                "venue:4: templates.spare: nothing uses this template",
                "venue:5: assets: no instrument uses asset IDLE",
                "venue:6: calendars: no instrument uses calendar Tokyo",
                "venue:7: fees.defualt: nothing uses this schedule",
                "venue:8: instruments: there is no instrument BTC/UDS to remove",
                "venue:9: firms.20.fees: nothing uses these fees",
                "venue:9: firms.20.keys.tradnig: there is no key of this name to revoke");
    }

    @Test
    void shouldKeepNamesAndTickersOfDigitsThroughAnExport() {
        final VenueRig rig = new VenueRig();
        final VenueFile file = VenueFile.parse("""
            assets: {HKD: {id: 5, decimals: 2}, '0700': {decimals: 0}, '5': {decimals: 0}, stETH: {decimals: 2}}
            instruments:
              '0700': {quote: HKD, tick: 1, lot: 1}
              '700': {base: '5', quote: 5, tick: 1, lot: 1}
              700: {base: stETH, quote: '5', tick: 1, lot: 1}
              stETH/HKD: {tick: 1, lot: 1}
            firms:
              7: {name: Mu\u0308ller AG, accounts: {70: {instrument-fees: {'700': {maker: 0, taker: 1%}}}}}
              8: {name: "Acme, Inc. #1 'A'"}
            """);
        assertThat(rig.venue(1).plan(file).notes()).singleElement().asString().contains("700 is read as an id");
        rig.venue(1).apply(file);
        rig.restart();

        final String export = rig.venue(1).export();
        assertThat(export).contains("'0700': {id: 700, decimals: 0}", "base: '5'", "stETH/HKD: ", "{'700': {maker",
            "name: 'M\u00fcller AG'", "name: 'Acme, Inc. #1 ''A'''");
        assertThat(rig.venue(1).plan(file).changes()).isEmpty();
        final Venue copy = new VenueRig().venue(1);
        copy.apply(VenueFile.parse(export));
        assertThat(copy.export()).isEqualTo(export);
    }

    @Test
    void shouldNameTheInstrumentThatAnEarlierReleaseListedUnderTheTickerAsItsId() {
        final Venue venue = new VenueRig().venue(1);
        final String text = "assets: {A: {decimals: 0}, B: {decimals: 0}}\n"
            + "instruments: {7203: {base: A, quote: B, tick: 1, lot: 1}}";
        venue.apply(VenueFile.parse(text));

        assertThat(venue.plan(VenueFile.parse(text.replace("7203", "'7203'"))).changes()).map(Object::toString)
            .containsExactly("~ instrument 7203: name unset -> 7203");
    }

    @Test
    void shouldExplainANameThatCannotBeRead() throws IOException {
        final Path file = Files.writeString(
            directory.resolve("venue.yaml"), "firms: {20: {name: M\u00fcller}}", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> VENUE.plan(VenueFile.read(file))).hasMessageContaining("not in UTF-8");
        assertThatThrownBy(() -> VENUE.plan(VenueFile.parse("firms: {20: {name: Acme, Inc.}}")))
            .hasMessageContaining("comma in quotes");
        assertThatThrownBy(() -> VENUE.plan(VenueFile.parse("firms: {20: {name: " + "\u00fc".repeat(21) + "}}")))
            .hasMessageContaining("40 bytes");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldCheckALimitThatCannotBeRaisedBeforeAnyChange() {
        final long sequence = RIG.engine().sequence();
        final String assets = IntStream.range(0, 65_534).mapToObj(i -> " A" + i + ": {decimals: 0}\n")
            .collect(Collectors.joining("", "assets:\n", ""));

        assertThatThrownBy(() -> VENUE.apply(VenueFile.parse(assets))).isInstanceOf(VenueFileException.class)
            .hasMessageContaining("at most 65536 named assets, but would have 65537");
        assertThat(RIG.engine().sequence()).isEqualTo(sequence);
    }

    @Test
    void shouldReportTheErrorsOfSeveralEntries() {
        assertThatThrownBy(() -> VENUE.plan(VenueFile.parse("assets:\n  A: {}\n  B: {decimals: 31}"))).hasMessage("""
            venue:2: assets.A: the setting 'decimals' is missing
            venue:3: assets.B.decimals: found '31', expected a whole number from 0 to 30""");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldReadFilesAsPeopleSaveAndTypeThem(final Charset charset) throws IOException {
        final String pem = FULL.substring(FULL.indexOf("  -----BEGIN"), FULL.indexOf("channels:"));
        Files.writeString(directory.resolve("gateway.pub"), "\uFEFF" + pem.replace("\n", "\r\n"), charset);
        final Path file = Files.writeString(directory.resolve("venue.yaml"), "\uFEFF" + FULL
            .replace("|\n" + pem, "gateway.pub\n").replace("min-price: 1", "minPrice:\t'1.00'").replace("10%", "10 %")
            .replace("pro-rata", "PRO_RATA").replace("  vip", "\u00A0 vip").replace("\n", " \t\r\n"), charset);

        assertThat(VENUE.plan(VenueFile.read(file))).isEqualTo(new VenuePlan(List.of(), List.of(), List.of(), 0, 0));
    }

    /** The engine must accept whatever the checks accept, or an error would be found only after other changes. */
    @Test
    @Tag(Suite.MEDIUM)
    void shouldApplyAChangedFileWhollyOrNotAtAll() {
        final long seed = Suite.seed();
        final Random random = new Random(seed);
        final List<MatchResult> values =
            Pattern.compile("(?<=[ {\\[])[\\w.%/-]++(?!(?<=[a-z]):)").matcher(FULL).results()
            .toList();
        final String[] odd =
            {"0", "1", "2", "-1", "0.3", "18", "2147483647", "9223372036854775807", "none", "''", "[]"};
        for (int round = 0; round < Suite.size(60, 5_000); round++) {
            final MatchResult at = values.get(random.nextInt(values.size()));
            final String text = FULL.substring(0, at.start()) + (random.nextBoolean() ? odd[random.nextInt(odd.length)]
                : values.get(random.nextInt(values.size())).group()) + FULL.substring(at.end());
            final VenueRig rig = new VenueRig();
            if (random.nextBoolean()) {
                rig.venue(1).apply(VenueFile.parse(FULL));
            }
            final long sequence = rig.engine().sequence();
            try {
                rig.venue(1).apply(VenueFile.parse(text));
                assertThat(rig.venue(1).plan(VenueFile.parse(rig.venue(1).export())).changes()).as(text).isEmpty();
            } catch (final RuntimeException ex) {
                assertThat(ex).as("seed %d: %s", seed, text).isInstanceOf(VenueFileException.class);
                assertThat(rig.engine().sequence()).as("seed %d: %s", seed, ex).isEqualTo(sequence);
            }
        }
    }

    @Test
    void shouldApplyTheExamplesOfTheManual() throws IOException {
        Files.writeString(directory.resolve("customer.pub"), "auth.7=ed25519:%064d%n".formatted(1));
        Files.writeString(directory.resolve("gateway.pub"), "ed25519:%064d".formatted(2));
        final Matcher example =
            Pattern.compile("(?s)```yaml(.*?)```").matcher(Files.readString(Path.of("../docs/operate/venue.md")));
        final VenueRig rig = new VenueRig();
        while (example.find()) {
            rig.venue(1).apply(VenueFile.read(Files.writeString(directory.resolve("venue.yaml"), example.group(1))));
        }

        assertThat(rig.engine().venue().instruments()).hasSize(3);
    }
}
