package io.everbook.engine;

import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.CloseAccount;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.InstrumentDecimals;
import io.everbook.api.NameSyntax;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.SetName;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.NameChangedDecoder;
import io.everbook.protocol.NameKind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.stream.Stream;

import static io.everbook.protocol.NameKind.ACCOUNT;
import static io.everbook.protocol.NameKind.ASSET;
import static io.everbook.protocol.NameKind.INSTRUMENT;
import static org.assertj.core.api.Assertions.assertThat;

/** The engine is restored from a snapshot after every command. */
class NamesTest {
    private EngineConfig config;
    private EngineRig rig;

    @BeforeEach
    void startWithTheFirstNames() {
        start(7);
    }

    @ParameterizedTest
    @Rule("NAM-1")
    @CsvSource({"ASSET, 9, 1INCH,", "INSTRUMENT, 7, BRK.B,", "INSTRUMENT, 7, 7203/JPY,", "PARTICIPANT, 10, Acme Ltd.,",
        "ASSET, 0, BTC, INVALID_FIELD", "ASSET, 9, btc, INVALID_FIELD", "INSTRUMENT, 7, 72/03, INVALID_FIELD",
        "PARTICIPANT, 10, 'Acme ', INVALID_FIELD", "NULL_VAL, 7, A, INVALID_FIELD", "ACCOUNT, 7, A, UNKNOWN_ACCOUNT",
        "INSTRUMENT, 8, A, UNKNOWN_INSTRUMENT", "PARTICIPANT, 7, A, UNKNOWN_PARTICIPANT",
        "CALENDAR, 7, A, UNKNOWN_CALENDAR"})
    void shouldGiveValidNamesToWhatExists(final NameKind kind, final int id, final String name, final String reason) {
        final long before = rig.engine().businessHash();
        assertThat(name(kind, id, name)).isEqualTo(reason == null ? kind + " " + id + "=" + name : reason);
        assertThat(rig.engine().businessHash() != before).isEqualTo(reason == null);
    }

    @ParameterizedTest
    @Rule("NAM-1")
    @CsvSource({"ASSET, 9, stETH", "INSTRUMENT, 7, 0700", "INSTRUMENT, 7, stETH/USDT", "PARTICIPANT, 10, 'Acme, Inc.'",
        "PARTICIPANT, 10, M\u00fcller & Co.", "PARTICIPANT, 10, (\u682a)\u65e5\u672c"})
    void shouldAcceptFreeNamesFromVersionEight(final NameKind kind, final int id, final String name) {
        assertThat(name(kind, id, name)).isEqualTo("INVALID_FIELD");
        start(8);

        assertThat(name(kind, id, name)).isEqualTo(kind + " " + id + "=" + name);
        assertThat(rig.engine().venue().name(kind, id)).isEqualTo(name);
    }

    @Test
    @Rule("NAM-2")
    void shouldCompareNamesWithoutCaseOrCompositionAndRefuseInvisibleOnes() {
        start(8);
        name(NameKind.PARTICIPANT, 10, "M\u00fcller");
        name(ASSET, 1, "stETH");

        assertThat(name(NameKind.PARTICIPANT, 1, "MU\u0308LLER")).isEqualTo("NAME_TAKEN");
        assertThat(rig.engine().venue().id(NameKind.PARTICIPANT, "mu\u0308ller")).isEqualTo(10);
        assertThat(name(ASSET, 2, "STETH")).isEqualTo("NAME_TAKEN");
        assertThat(Stream.of("A\u202eB", "A\u200bB", "A\u0085", "A\ufffd", "=A", "123"))
            .map(text -> name(NameKind.PARTICIPANT, 1, text)).containsOnly("INVALID_FIELD");
    }

    @Test
    @Rule("NAM-2")
    void shouldKeepNamesUniqueWithinTheirKind() {
        rig.instrument(8);
        name(INSTRUMENT, 7, "BTC/USDT");
        assertThat(name(INSTRUMENT, 8, "BTCU/SDT")).isEqualTo("NAME_TAKEN");
        assertThat(name(ASSET, 8, "BTCUSDT")).isEqualTo("ASSET 8=BTCUSDT");
        name(INSTRUMENT, 8, "ETH/USDT");
        assertThat(name(INSTRUMENT, 7, "BTC/USDT")).isEqualTo("INSTRUMENT 7=BTC/USDT");
        final VenueView venue = rig.engine().venue();
        final long changes = venue.nameChanges();
        name(INSTRUMENT, 8, "ETC/USDT");
        assertThat(Stream.of("btcusdt", "ETH/USDT", "ETC/USDT", "").map(name -> venue.id(INSTRUMENT, name)))
            .containsExactly(7, 0, 8, 0);
        assertThat(venue.named(INSTRUMENT)).map(id -> venue.name(INSTRUMENT, id))
            .containsExactly("BTC/USDT", "ETC/USDT");
        assertThat(venue.nameChanges()).isGreaterThan(changes);
    }

    @Test
    @Rule("NAM-3")
    void shouldFreeANameWithItsObject() {
        rig.instrument(8);
        send(new DefineAccount().account(5).participant(10));
        name(ACCOUNT, 5, "acme/main");
        name(INSTRUMENT, 7, "AAPL");
        assertThat(send(new CloseAccount().account(5))).isEqualTo("ACCOUNT 5=");
        assertThat(rig.engine().venue().name(ACCOUNT, 5)).isNull();
        assertThat(send(new RemoveInstrument().instrument(7))).isEqualTo("INSTRUMENT 7=");
        assertThat(name(INSTRUMENT, 8, "AAPL")).isEqualTo("INSTRUMENT 8=AAPL");
        assertThat(name(INSTRUMENT, 8, "")).isEqualTo("INSTRUMENT 8=");
        assertThat(send(new RemoveInstrument().instrument(8))).isEmpty();
    }

    @Test
    void shouldDeriveDecimalsFromTheScale() {
        assertThat(rig.engine().venue().instrument(7).decimals()).isEqualTo(InstrumentDecimals.WHOLE);
        send(new ChangeInstrumentTerms().instrument(7).decimals(2, 5, 8, 6));
        assertThat(rig.engine().venue().instrument(7).decimals()).isEqualTo(new InstrumentDecimals(2, 5));
        assertThat(InstrumentDecimals.of(0, 1, 1, 2, 1_250, 1)).isEqualTo(InstrumentDecimals.WHOLE);
    }

    private void start(final int logicVersion) {
        config = EngineConfig.builder().logicVersion(logicVersion).maxOrders(64).conclude();
        rig = new EngineRig(config).readyToTrade();
    }

    private String name(final NameKind kind, final int id, final String name) {
        return send(new SetName().kind(kind).id(id).name(name));
    }

    private String send(final Command<?> command) {
        final StringBuilder told = new StringBuilder();
        rig.send(EngineRig.OPERATOR, command);
        new EventDispatcher().dispatchAll(rig.events.buffer(), rig.events.eventsOffset(), rig.events.eventsLength(),
            new EventListener() {
                @Override
                public void onNameChanged(final NameChangedDecoder event) {
                    told.append(event.kind() + " " + event.id() + "=" + NameSyntax.nameOf(event));
                }

                @Override
                public void onCommandRejected(final CommandRejectedDecoder event) {
                    told.append(event.reason());
                }
            });
        rig.engine(SnapshotCopy.of(rig.engine(), config));
        return told.toString();
    }
}
