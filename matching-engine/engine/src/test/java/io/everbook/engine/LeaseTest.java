package io.everbook.engine;

import io.everbook.api.DefineKey;
import io.everbook.api.KeyRight;
import io.everbook.api.SetDeadMansSwitch;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.GatewayRemarkEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Dead man's switches that are tied to a lease. The engine restarts from a snapshot after every GatewayRemark. */
class LeaseTest {
    private static final EngineConfig CONFIG =
        EngineConfig.builder().logicVersion(7).maxOrders(64).conclude().amongSites();
    private static final long LEASE = 5;
    private static final long START_NS = 1_000_000;

    private final EngineRig rig = new EngineRig(CONFIG).readyToTrade().time(START_NS);

    @Test
    @Rule("DMS-2")
    void shouldRenewAllSwitchesWithOneRecordAndFireEachAfterItsOwnTimeout() {
        tie(101, 300);
        tie(201, 100);
        for (long elapsedNs = 50; elapsedNs <= 1_000; elapsedNs += 50) {
            final long hash = rig.engine().fullHash();
            remark(elapsedNs, LEASE, 0, 0, 0);
            assertThat(rig.engine().fullHash()).isNotEqualTo(hash);
        }
        expectCancel(201, 1_100);
        expectCancel(101, 1_300);
    }

    @Test
    @Rule("DMS-2")
    void shouldCountAReleasedSwitchDownFromTheLastRenewal() {
        tie(101, 100);
        tie(201, 100);
        remark(50, LEASE, 0, 0, 0);
        remark(60, LEASE, 101, START_NS + 100, 0);
        remark(70, LEASE + 1, 201, START_NS + 100, 0);
        remark(80, LEASE, 0, 0, 0);
        expectCancel(101, 150);
        expectCancel(201, 180);
    }

    @Test
    @Rule("DMS-2")
    void shouldIgnoreALateTieOrReleaseOfASwitchThatWasSetAgain() {
        tie(101, 100);
        rig.time(START_NS + 10).send(101, new SetDeadMansSwitch().timeoutNs(100));
        remark(20, LEASE, 101, START_NS + 100, 900);
        remark(30, LEASE, 101, START_NS + 110, 100);
        remark(40, LEASE, 101, START_NS + 100, 0);
        remark(50, LEASE, 0, 0, 0);
        expectCancel(101, 150);
    }

    @ParameterizedTest
    @CsvSource({"GATEWAY, JOURNAL, 0", "GATEWAY, TRADER, 1", "TRADER, JOURNAL, 1"})
    void shouldAcceptARemarkOnlyFromAGatewaysKey(final KeyRight first, final KeyRight second, final int refusals) {
        rig.send(EngineRig.OPERATOR, new DefineKey().participant(10).name("key").proof("ed25519:" + "1".repeat(64))
            .rights(KeyRight.TRADER, first, second));
        rig.open(900, 10, rig.engine().venue().key(10, "key").id());
        assertThat(rig.raw(900, encode(rig).limit())).hasSize(refusals)
            .allMatch(event -> event.endsWith("NOT_AUTHORISED"));
    }

    @Test
    void shouldCountItAsAnUnknownCommandBeforeLogicVersion7() {
        final EngineRig older = new EngineRig(CONFIG.beginningWith(6)).readyToTrade();
        final GatewayRemarkEncoder remark = encode(older);
        assertThat(older.raw(0, remark.limit())).singleElement().asString().contains("REFUSED", "UNKNOWN_TEMPLATE");
        remark.header().session(101).commandNumber(1);
        assertThat(older.raw(101, remark.limit())).singleElement().asString().contains("REJECTED", "UNKNOWN_TEMPLATE");
    }

    private void tie(final int session, final long timeoutNs) {
        rig.time(START_NS).send(session, EngineRig.limit(1, Side.BUY, 100, 10));
        rig.time(START_NS).send(session, new SetDeadMansSwitch().timeoutNs(timeoutNs));
        remark(0, LEASE, session, START_NS + timeoutNs, timeoutNs);
    }

    private void remark(
        final long elapsedNs, final long lease, final int session, final long dueNs, final long timeoutNs) {
        final int length = encode(rig).lease(lease).targetSession(session).switchDueNs(dueNs).timeoutNs(timeoutNs)
            .limit();
        assertThat(rig.time(START_NS + elapsedNs).raw(0, length)).isEmpty();
        rig.engine(SnapshotCopy.of(rig.engine(), CONFIG));
    }

    private void expectCancel(final int session, final long elapsedNs) {
        assertThat(rig.engine().nextDueNs()).isEqualTo(START_NS + elapsedNs);
        assertThat(rig.timeAdvanced(START_NS + elapsedNs)).singleElement().asString().startsWith(session + " ")
            .contains("DEAD_MANS_SWITCH");
    }

    private static GatewayRemarkEncoder encode(final EngineRig target) {
        target.command.setMemory(0, target.command.capacity(), (byte) 0);
        final GatewayRemarkEncoder remark =
            new GatewayRemarkEncoder().wrapAndApplyHeader(target.command, 0, new MessageHeaderEncoder());
        remark.header().partition(CONFIG.partition());
        return remark;
    }
}
