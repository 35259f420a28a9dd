package io.everbook.engine.rules.extension;

import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.ChangePolicy;
import io.everbook.api.DefineInstrument;
import io.everbook.api.SteerReopening;
import io.everbook.api.extension.Role;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.ExtensionsView;
import io.everbook.engine.Genesis;
import io.everbook.engine.rules.Rule;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Steering;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

class ExtensionActivationTest extends ExtensionFixture {
    private static final int SITES = 500;

    @Test
    @Rule("EXT-1")
    void shouldRunOnlyAfterActivationAndCallOnActivationOnce() {
        driver = new Driver(config().conclude(), Budget.EVENTS_PER_RECORD);
        during("onActivation", () -> note(version));
        assertThat(send(OPERATOR, command(Role.SYSTEM))).isEqualTo(Reason.UNKNOWN_EXTENSION);
        assertThat(send(OPERATOR, new ChangePolicy().extension("V3"))).isEqualTo(Reason.INVALID_FIELD);

        accept(new ChangePolicy().extension("V1"));
        assertThat(events("policy", "name")).containsExactly("PolicyChanged EXTENSION V1");
        accept(command(Role.SYSTEM));
        assertThat(seen).containsExactly("V1");
        assertThat(engine().extensions().list()).containsExactly(new ExtensionsView.Status(ID, "V1", false));
    }

    @Test
    @Rule("EXT-1")
    void shouldBeUnknownBeforeLogicVersion7() {
        driver = new Driver(config().logicVersion(6).conclude(), Budget.EVENTS_PER_RECORD);
        assertThat(send(OPERATOR, new ChangePolicy().extension("V1"))).isEqualTo(Reason.INVALID_FIELD);
        assertThat(send(OPERATOR, command(Role.RISK))).isEqualTo(Reason.UNKNOWN_TEMPLATE);
        assertThat(send(OPERATOR, command(Role.SYSTEM))).isEqualTo(Reason.UNKNOWN_TEMPLATE);
        assertThat(engine().extensions().list()).isEmpty();
    }

    @Test
    @Rule("EXT-1")
    void shouldWaitUntilEverySiteHasReportedTheExtension() {
        final EngineConfig config = config().conclude().amongSites();
        driver = new Driver(config, Budget.EVENTS_PER_RECORD);
        driver.open(SITES, Genesis.SITES);
        IntStream.range(0, 3).forEach(member -> driver.report(SITES, member, 0));
        IntStream.range(0, 3).forEach(member -> {
            config.policyHashes().forEach(hash -> driver.report(SITES, member, hash));
            note(send(OPERATOR, new ChangePolicy().extension("V1")));
        });

        assertThat(seen).containsExactly("LOGIC_VERSION_UNSUPPORTED", "LOGIC_VERSION_UNSUPPORTED", "NONE");
    }

    @Test
    @Rule("EXT-1")
    void shouldKeepTablesTimersInstrumentsAndAccountsInANewVersion() {
        call(() -> {
            store(1, 42);
            host.schedule(1, SECOND);
            pay(ALICE, FUND, 5);
        });
        during("onActivation", () -> store(1, stored(1) + 1));
        during("onTimer", () -> note(version, stored(1), host.available(FUND, USD)));
        assertThat(send(ALICE, new ChangePolicy().extension("V2"))).isEqualTo(Reason.NOT_AUTHORISED);
        accept(new ChangePolicy().extension("V2"));
        advanceTo(SECOND);

        assertThat(seen).containsExactly("V2 43 5");
        assertThat(Stream.of(FUTURE, OWNED, SPOT, FOREIGN).map(engine().extensions()::ownerOf))
            .containsExactly(ID, ID, 0, OTHER_ID);
        assertThat(Stream.of(FUTURE, OWNED, SPOT).filter(engine().extensions()::clears)).containsExactly(FUTURE);
    }

    @Test
    @Rule("EXT-1")
    void shouldKeepTheOldVersionIfTheNewOneFailsOnActivation() {
        during("onActivation", () -> {
            store(1, 1);
            fail();
        });
        final long hash = engine().businessHash();

        assertThat(send(OPERATOR, new ChangePolicy().extension("V2"))).isEqualTo(Reason.EXTENSION_FAILED);
        assertThat(engine().policyFailure()).hasStackTraceContaining("scripted fault");
        assertThat(engine().businessHash()).isEqualTo(hash);
        trade(10);
        assertThat(version).isEqualTo("V1");
    }

    @Test
    @Rule("EXT-1")
    void shouldRefuseToClearAnUnsuitableInstrument() {
        IntStream.of(11, 12, 13).forEach(this::instrument);
        accept(ALICE, limit(BUY, 100, 10).instrument(SPOT));
        accept(ALICE, limit(BUY, 100, 10).instrument(11));
        accept(BOB, limit(SELL, 100, 10).instrument(11));
        accept(rules(12).allocation(Allocation.PRO_RATA, 0));
        accept(filters(5, 10).instrument(13).priceRange(-5, 100));
        accept(new DefineInstrument().instrument(14).tickSize(1).lotSize(1).priceRange(1, 100));
        accept(new DefineInstrument().instrument(15).tickSize(1).lotSize(1).priceRange(1, 100));
        accept(new ChangeInstrumentTerms().instrument(15).base(0, 1, 1).quote(0, 1, 3));
        accept(rules(15).assets(5, 6));

        for (final int instrument : List.of(SPOT, FOREIGN, 11, 12, 13, 14, 15, 99)) {
            call(() -> assertThat(host.own(instrument, true)).as("%d", instrument).isNotEqualTo(Reason.NONE));
            assertThat(engine().extensions().ownerOf(instrument)).isNotEqualTo(ID);
        }
        request(() -> host.own(SPOT, false));
        assertThat(engine().extensions().ownerOf(SPOT)).isEqualTo(ID);
    }

    @Test
    @Rule("EXT-1")
    void shouldKeepAClearedInstrumentSuitable() {
        final long hash = engine().businessHash();
        assertThat(Stream.of(filters(5, 20), filters(5, 10).priceRange(0, 100),
            rules(FUTURE).allocation(Allocation.PRO_RATA, 0),
            new ChangeInstrumentTerms().instrument(FUTURE).base(0, 1, 1).quote(0, 2, 1))
            .map(change -> send(OPERATOR, change))).doesNotContain(Reason.NONE);
        assertThat(engine().businessHash()).isEqualTo(hash);
    }

    @Test
    @Rule("EXT-1")
    void shouldShowAnInstrumentChangeToTheExtensionWhichCanRejectIt() {
        script = new Script() {
            @Override
            public Reason checkInstrument(final int instrument) {
                return host.listing(instrument).maxPrice() > 10_000 ? Reason.NOTIONAL_OVERFLOW : Reason.NONE;
            }
        };
        assertThat(send(OPERATOR, filters(5, 10))).isEqualTo(Reason.NOTIONAL_OVERFLOW);
        assertThat(host.listing(FUTURE).maxPrice()).isEqualTo(10_000);
        accept(filters(5, 10).priceRange(5, 500));
        accept(filters(5, 10).instrument(SPOT));
    }

    @Test
    @Rule("EXT-1")
    void shouldReportStateChangesAndOutagesOfItsOwnInstruments() {
        script = new Script() {
            @Override
            public void onStateChange(final int instrument) {
                note(instrument, host.listing(instrument).state());
            }

            @Override
            public void onOutage(final int instrument) {
                note(instrument, "outage");
            }
        };
        accept(state(InstrumentState.CANCEL_ONLY));
        accept(new SteerReopening().steering(Steering.OUTAGE));

        assertThat(seen).containsExactlyInAnyOrder("7 CANCEL_ONLY", "7 outage", "8 outage", "8 HALTED");
    }
}
