package io.everbook.venue;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineKey;
import io.everbook.api.Durability;
import io.everbook.api.ExchangeListener;
import io.everbook.api.NewOrder;
import io.everbook.api.RequireApproval;
import io.everbook.api.RevokeKey;
import io.everbook.api.SetWithdrawalLimit;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MoneyView;
import io.everbook.engine.VenueRig;
import io.everbook.engine.VenueView;
import io.everbook.protocol.ChannelState;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class VenueTest {
    static final String FULL = TextFiles.read(Path.of("src/test/resources/io/everbook/venue/full.yaml"));

    private final VenueRig rig = new VenueRig();
    private final Venue venue = rig.venue(1);

    @Test
    void shouldConvertDecimalsToTheEnginesUnits() {
        apply(FULL);

        assertThat(rig.engine().venue().instrument(1)).isEqualTo(new VenueView.Listing(1, InstrumentState.CONTINUOUS,
            50, 100_000, 100, 100_000_000, 200_000, 100_000_000_000L, 1_000, new VenueView.Asset(2, 8, 1, 1),
            new VenueView.Asset(1, 2, 1, 100_000_000)));
        assertThat(rig.engine().money().dailyLimit(2)).isEqualTo(1_250_000_000);
        assertThat(rig.engine().venue().session(70).graceNs()).isEqualTo(5_000_000_000L);
        assertThat(rig.engine().limits().maxInstruments()).isEqualTo(4);
    }

    @Test
    void shouldExportEverySettingAndChangeNothingTheSecondTime() throws IOException {
        apply(FULL);
        final long sequence = rig.engine().sequence();

        apply(FULL);

        assertThat(rig.engine().sequence()).isEqualTo(sequence);
        assertThat(Files.writeString(Path.of("target/exported.yaml"), venue.export()))
            .hasSameTextualContentAs(Path.of("src/test/resources/io/everbook/venue/exported.yaml"));
        assertRoundTrip();
    }

    @Test
    void shouldContinueAfterAnInterruptionAtEveryCommand() {
        final int commands = apply(FULL).executed();
        final VenueRig other = new VenueRig();
        final VenueFile file = VenueFile.parse(FULL);
        for (int done = 1; done < commands; done++) {
            other.interruptAfter(1);
            assertThatThrownBy(() -> other.venue(1).apply(file)).hasMessage("interrupted");
            assertThat(other.venue(1).plan(file).commands()).isEqualTo(commands - done);
        }
        other.venue(1).apply(file);

        assertThat(other.venue(1).export()).isEqualTo(venue.export());
    }

    @Test
    void shouldTakeNoOrderUntilAnInstrumentIsComplete() {
        apply("{assets: {A: {decimals: 0}, B: {decimals: 0}}, firms: {7: {sessions: 70}}}");
        rig.logOn(70, null);
        final String file = "instruments: {A/B: {tick: 1, lot: 1, fees: {maker: 1%, taker: 1%}}}";
        for (int left = plan(file).commands(); left > 1; left--) {
            rig.interruptAfter(1);
            assertThatThrownBy(() -> apply(file)).hasMessage("interrupted");
            assertThat(rig.send(70, bid(2, 2))).isEqualTo(Reason.PRICE_BELOW_MINIMUM);
        }
        apply(file);

        assertThat(rig.send(70, bid(2, 2))).isEqualTo(Reason.NONE);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldKeepTheCountLimitsOfAnOlderInstrumentUntilTheFileSetsThem(@TempDir final Path directory)
        throws IOException {
        final EngineConfig engine = EngineConfig.builder().logicVersion(7).conclude();
        Files.writeString(directory.resolve("engine.config"), engine.canonical());
        final String file = "{assets: {A: {decimals: 0}, B: {decimals: 0}}, instruments: {A/B: {tick: 1, lot: 1%s}}}";
        final VenueFile released = VenueFile.parse(file.formatted(""));
        final VenueFile limited = VenueFile.parse(file.formatted(", max-iceberg-parts: 100, max-parked-orders: 200"));
        try (EmbeddedExchange exchange = EmbeddedExchange.open(
            EmbeddedConfig.builder().directory(directory).engine(engine).conclude())) {
            final Venue older = Venue.of(exchange);
            older.apply(released);
            assertThat(older.export()).doesNotContain("max-");
            assertThatThrownBy(() -> older.plan(limited)).hasMessageContaining("needs logic version 8");

            try (TradingSession operator = exchange.logon(1, new ExchangeListener() { })) {
                operator.submit(new ChangeLogicVersion().logicVersion(8));
            }

            assertThat(older.plan(released).commands()).isZero();
            assertThat(older.export()).contains("max-iceberg-parts: 1000", "max-parked-orders: none");
            assertThat(older.plan(limited).changes()).map(Object::toString)
                .containsExactly("~ instrument A/B: max-iceberg-parts 1000 -> 100, max-parked-orders none -> 200");
            older.apply(limited);
            assertThat(older.export()).doesNotContain("max-");
        }
        assertThatThrownBy(() -> plan(file.formatted(", max-parked-orders: 0"))).hasMessageContaining("or none");
    }

    @Test
    void shouldKeepAShareUntilTheFileRestoresItsDefault() {
        apply(FULL);

        assertThat(plan(FULL.replace(", max-live-orders: none", "")).commands()).isZero();
        apply(FULL.replace("max-live-orders: none", "max-live-orders: default"));
        assertThat(venue.export()).containsOnlyOnce("max-live-orders");
        assertThatThrownBy(() -> plan(FULL.replace("pegged-orders: 5", "pegged-orders: 1001")))
            .hasMessageContaining("max-pegged-orders");
    }

    @Test
    void shouldLeaveEmergencyMeasuresInForce() {
        apply(FULL);
        administer(new ChangeInstrumentState().instrument(3).state(InstrumentState.HALTED),
            new ChangeAccount().account(70).enabled(false), new SetWithdrawalLimit().asset(2).dailyLimit(0),
            new DefineChannel().channel(2).custodySession(9).suspended(true));

        apply(FULL.replace(" 9: ", " 8: ").replace("session: 9", "session: 8").replace("tick: 1\n", "tick: 2\n"));

        rig.logOn(70, null);
        assertThat(rig.send(70, bid(5_000_000, 200_000))).isEqualTo(Reason.ACCOUNT_DISABLED);
        assertThat(rig.engine().venue().instrument(3).state()).isEqualTo(InstrumentState.HALTED);
        assertThat(rig.engine().money().channels())
            .containsExactly(new MoneyView.ChannelInfo(2, 8, ChannelState.SUSPENDED, 0, 0));
        assertThat(rig.engine().money().dailyLimit(2)).isZero();
        assertThat(plan(FULL).notes()).singleElement().asString().contains("withdrawals of BTC stay suspended");
        venue.resumeWithdrawals(true).apply(VenueFile.parse(FULL));
        assertThat(rig.engine().money().dailyLimit(2)).isPositive();
    }

    @Test
    void shouldNotRestoreAKeyThatWasRevokedOrReplaced() {
        final IntFunction<String> proof = "ed25519:%064d"::formatted;
        final String file = "firms: {7: {keys: {\n a: {key: '%s'},\n b: '%s'}}}";
        final String outdated = file.formatted(proof.apply(1), proof.apply(2));
        apply(outdated);
        administer(new RevokeKey().participant(7).name("a"),
            new DefineKey().participant(7).name("b").proof(proof.apply(3)));
        rig.restart();

        assertThatThrownBy(() -> apply(outdated)).isInstanceOf(VenueFileException.class).hasMessageContainingAll(
            "venue:2: firms.7.keys.a: this key was revoked or replaced", "venue:3: firms.7.keys.b: this key was");
        assertThatThrownBy(() -> apply("gateway-key: " + proof.apply(1))).hasMessageContaining("revoked or replaced");

        administer(new DefineKey().participant(7).name("a").proof(proof.apply(1)));
        assertThat(apply(file.formatted(proof.apply(1), proof.apply(4)).replace("{key:", "{rights: risk, key:"))
            .executed()).isEqualTo(2);
    }

    @Test
    void shouldShowChangesAndRemoveOnlyWhatIsDeclaredAsRemoved() {
        apply(FULL);
        final String file = """
            instruments:
              ACME: {quote: USD, tick: 0.05, lot: 1}
              FUT-Z30: removed
              ACME/BTC: {tick: 1e-6, lot: 10}
            firms:
              7: {accounts: [70, 73], sessions: [72], keys: {desk: revoked}}
            """;

        assertThat(plan(file).changes()).map(Object::toString).containsExactly(
            "~ instrument ACME: tick 0.01 -> 0.05, calendar 'New York' -> unset"
                + " (cancels the orders that no longer fit)",
            "- instrument FUT-Z30: cancels all its orders",
            "+ instrument ACME/BTC: id 4, tick 0.000001, lot 10, price-decimals 6, quantity-decimals 0",
            "+ account 73: firm 7",
            "- key desk of firm 7: closes its connections");
        apply(file);

        assertThat(plan(file).kept()).contains("fees of account 70", "instrument BTC/USD", "account 71", "channel 2");
        assertThat(rig.engine().venue().instruments()).map(VenueView.Listing::id).containsExactly(1, 2, 4);
        assertThat(rig.engine().venue().key(7, "desk")).isNull();
        apply(FULL.substring(0, FULL.indexOf("firms:")));
        assertThat(rig.engine().venue().id(NameKind.INSTRUMENT, "FUT-Z30")).isEqualTo(5);
    }

    @Test
    void shouldChangeTickAndTableInTheOrderThatFits() {
        apply(FULL);

        assertThat(apply(FULL.replace("tick: 0.5", "tick: 0.1").replace("1000: 1,", "1000: 0.2,")).executed())
            .isEqualTo(2);
        assertThat(apply(FULL).executed()).isEqualTo(2);
    }

    @Test
    void shouldExportAndThenNameWhatAProgramHasDefined() {
        administer(new DefineInstrument().instrument(5).tickSize(5).priceRange(-100, 100),
            new ChangeInstrumentRules().instrument(5).assets(11, 12), new DefineInstrument().instrument(6),
            new ChangeInstrumentTerms().instrument(6).decimals(2, 3, 8, 6),
            new ChangeInstrumentRules().instrument(6).assets(13, 14));
        assertRoundTrip();

        apply("""
            assets: {ACME: {id: 11, decimals: 0}, USD: {id: 12, decimals: 2}}
            instruments: {ACME/USD: {id: 5, tick: 0.05, lot: 1}}
            """);

        assertThat(rig.engine().venue().id(NameKind.INSTRUMENT, "ACME/USD")).isEqualTo(5);
        assertThat(rig.engine().venue().instrument(5).tickSize()).isEqualTo(5);
        assertRoundTrip();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReadSectionsThatSpanPages() {
        apply("assets: {Q: {decimals: 2}, " + repeat(600, "A#: {decimals: 0}") + "}\ninstruments: {"
            + repeat(600, "A#/Q: {tick: 1, lot: 1, fees: {maker: 0, taker: #bps}}") + "}\nfirms: {7: {accounts: ["
            + repeat(1_100, "#") + "]}}");

        assertThat(venue.export().lines().filter(line -> line.contains("taker"))).hasSize(600);
    }

    @Test
    void shouldLetTwoPersonsTakeTurnsBeyondTheLimitOfProposals() {
        final VenueFile file = VenueFile.parse(underDualControl());

        assertThat(rig.venue(2).apply(file)).isEqualTo(new VenueResult(1, 200, 450));
        assertThat(rig.venue(2).apply(file)).isEqualTo(new VenueResult(0, 200, 450));
        assertThat(rig.venue(3).apply(file)).isEqualTo(new VenueResult(200, 200, 250));
        assertThat(rig.venue(2).apply(file)).isEqualTo(new VenueResult(200, 50, 50));
        assertThat(rig.venue(3).apply(file)).isEqualTo(new VenueResult(50, 0, 0));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldLetTwoPersonsApplyAtTheSameTimeAndLeaveNoProposal() {
        final String file = underDualControl() + "\nassets: {Q: {decimals: 2}, " + repeat(50, "A#: {decimals: 0}")
            + "}\ninstruments: {" + repeat(50, "A#/Q: {tick: 1, lot: 1}") + "}";
        final IntFunction<VenueResult> person =
            session -> rig.venue(session).apply(VenueFile.parse(file), plan -> { }, Duration.ofMinutes(2));

        final CompletableFuture<VenueResult> first =
            CompletableFuture.supplyAsync(() -> person.apply(2), Suite.NEW_THREAD);

        assertThat(List.of(person.apply(3), first.join())).allMatch(VenueResult::isComplete);
        assertThat(rig.engine().venue().instruments()).hasSize(50);
        assertThat(IntStream.range(0, 256).mapToObj(i -> rig.send(2, new DefineAccount().account(1_000 + i))))
            .containsOnly(Reason.AWAITS_APPROVAL);
    }

    @Test
    void shouldNameTheLineOfARejectedCommand() {
        final String file = underDualControl();

        assertThatThrownBy(() -> apply(file)).hasMessageStartingWith(
            "venue:1: account 1: DefineAccount was rejected with NOT_AUTHORISED, because dual control");
        assertThatThrownBy(() -> apply("firms: {1: {keys: {alice: revoked}}}"))
            .isInstanceOf(VenueFileException.class).hasMessageContaining("cannot replace or revoke");
    }

    @Test
    void shouldCheckTheSendersRolesFirst() {
        apply("firms: {1: {sessions: {2: {roles: system}}}}");
        rig.logOn(2, null);
        final long sequence = rig.engine().sequence();

        assertThatThrownBy(() -> rig.venue(2).apply(VenueFile.parse(FULL))).hasMessageContaining("the role market-ops");
        assertThat(rig.engine().sequence()).isEqualTo(sequence);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldTradeWithTheFilesFeesInAnEmbeddedExchange(@TempDir final Path directory) {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory)
            .durability(Durability.DISK).engine(EngineConfig.builder().spotRisk().conclude()).conclude())) {
            final VenueFile file = VenueFile.parse(FULL);
            Venue.of(exchange).apply(file);
            exchange.submitter(1).submit(new AdjustBalance().account(70).asset(1).deposit(6_000_000));
            exchange.submitter(1).submit(new AdjustBalance().account(71).asset(2).deposit(100_000_000));
            exchange.submitter(70).submit(bid(5_000_000, 100_000_000));
            exchange.submitter(72).submit(bid(5_000_000, 100_000_000).side(Side.SELL));

            assertThat(exchange.call(open -> open.balance(71, 1)).join()).isEqualTo(5_000_000 - 2_500);
            assertThat(exchange.call(open -> Venue.of(open).plan(file)).join().notes()).hasSize(2);
            assertThat(exchange.call(open -> Venue.of(open).apply(VenueFile.parse("firms: [8]"))).join().executed())
                .isOne();
        }
    }

    private String underDualControl() {
        apply("""
            firms:
              1:
                sessions: {2: {roles: &all [system, market-ops]}, 3: {roles: *all}}
                keys:
                  alice: {key: 'ed25519:%064d', rights: *all}
                  bob: {key: 'ed25519:%064d', rights: *all}
            """.formatted(1, 2));
        administer(new RequireApproval().commandTemplate(new DefineAccount().templateId()));
        rig.logOn(2, "alice");
        rig.logOn(3, "bob");
        return "firms: {7: {accounts: [" + repeat(450, "#") + "]}}";
    }

    private void assertRoundTrip() {
        final String exported = venue.export();
        assertThat(plan(exported)).isEqualTo(new VenuePlan(List.of(), List.of(), List.of(), 0, 0));
        final Venue copy = new VenueRig().venue(1);
        copy.apply(VenueFile.parse(exported));
        assertThat(copy.export()).isEqualTo(exported);
    }

    private static String repeat(final int count, final String entry) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> entry.replace("#", "" + i))
            .collect(Collectors.joining(", "));
    }

    private static NewOrder bid(final long price, final long quantity) {
        return new NewOrder().instrument(1).clientOrderId(0, 1).side(Side.BUY).limit(price).quantity(quantity);
    }

    private void administer(final Command<?>... commands) {
        assertThat(Stream.of(commands).map(command -> rig.send(1, command))).containsOnly(Reason.NONE);
    }

    private VenuePlan plan(final String text) {
        return venue.plan(VenueFile.parse(text));
    }

    private VenueResult apply(final String text) {
        return venue.apply(VenueFile.parse(text));
    }
}
