package io.everbook.engine;

import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.Command;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.Reopen;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

import static io.everbook.protocol.InstrumentState.CONTINUOUS;
import static io.everbook.protocol.InstrumentState.OPENING_AUCTION;
import static org.assertj.core.api.Assertions.assertThat;

class AuctionViewTest {
    private static final int INSTRUMENT = 7;
    private static final long SECOND = 1_000_000_000L;

    private EngineConfig config;
    private EngineRig rig;
    private long orders;

    @ParameterizedTest
    @ValueSource(ints = {7, MatchingEngine.LOGIC_VERSION})
    void shouldReportTheAuctionOfACircuitBreakerUntilItEnds(final int version) {
        start(version);
        tripBreaker();
        final long changes = new AuctionView(rig.engine()).changes();
        assertThat(unplanned()).containsExactly(INSTRUMENT);

        rig.timeAdvanced(60 * SECOND);

        assertThat(unplanned()).isEmpty();
        assertThat(new AuctionView(rig.engine()).changes()).isGreaterThan(changes);
    }

    @Test
    void shouldKeepSuchAnAuctionAcrossASnapshotAndForgetARemovedInstrument() {
        start(MatchingEngine.LOGIC_VERSION);
        tripBreaker();
        rig.engine(SnapshotCopy.of(rig.engine(), config));
        assertThat(unplanned()).containsExactly(INSTRUMENT);

        operate(new RemoveInstrument().instrument(INSTRUMENT));

        assertThat(unplanned()).isEmpty();
    }

    @Test
    void shouldReportAnOperatorsAuctionOnlyOnceItIsExtended() {
        start(MatchingEngine.LOGIC_VERSION);
        rig.state(OPENING_AUCTION);
        cross(200);
        operate(new ChangeInstrumentRules().instrument(INSTRUMENT).staticPrice(100).bands(500, 0));
        assertThat(unplanned()).isEmpty();

        rig.state(CONTINUOUS);

        assertThat(unplanned()).containsExactly(INSTRUMENT);
    }

    @Test
    void shouldReportAPlansAuctionOnlyOnceItIsOverdue() {
        start(MatchingEngine.LOGIC_VERSION);
        operate(new Reopen().instrument(INSTRUMENT).step(OPENING_AUCTION, 30 * SECOND, 5, 0).step(CONTINUOUS, 0));
        rig.timeAdvanced(20 * SECOND);
        assertThat(unplanned()).isEmpty();

        rig.timeAdvanced(60 * SECOND);

        assertThat(unplanned()).containsExactly(INSTRUMENT);
    }

    private void start(final int version) {
        config = EngineConfig.builder().logicVersion(version).maxOrders(64).conclude();
        rig = new EngineRig(config).readyToTrade();
    }

    private void tripBreaker() {
        operate(new ChangeInstrumentRules().instrument(INSTRUMENT).circuitBreaker(500, 4, SECOND).callNs(5 * SECOND));
        cross(100);
        assertThat(unplanned()).isEmpty();
        cross(200);
    }

    private void cross(final long price) {
        rig.send(101, EngineRig.limit(++orders, Side.BUY, price, 10));
        rig.send(201, EngineRig.limit(++orders, Side.SELL, price, 10));
    }

    private void operate(final Command<?> command) {
        rig.send(EngineRig.OPERATOR, command);
    }

    private List<Integer> unplanned() {
        return new AuctionView(rig.engine()).unplanned(16);
    }
}
