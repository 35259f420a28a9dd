package io.everbook.engine;

import io.everbook.api.Command;
import io.everbook.api.SetClientIdWindow;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.DiskReportEncoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/** The engine is restored from a snapshot after every report. */
class DiskShortageTest {
    private static final long SITES = 500;
    private static final EngineConfig CONFIG =
        EngineConfig.builder().logicVersion(7).maxOrders(64).conclude().amongSites();

    private final EngineRig rig = new EngineRig(CONFIG).readyToTrade();

    DiskShortageTest() {
        rig.open(SITES, Genesis.SITES);
    }

    @Test
    @Rule("DSK-1")
    void shouldRejectOrdersOnlyWhileAMajorityIsShort() {
        report(SITES, 0, 1);
        report(SITES, 0, 2);
        assertThat(report(101, 1, 1)).singleElement().asString().endsWith("NOT_AUTHORISED");
        assertThat(order(1)).contains("ACCEPTED");

        assertThat(report(SITES, 2, 1)).isEmpty();
        assertThat(order(2)).endsWith("NO_SPACE");

        report(SITES, 0, 0);
        assertThat(order(2)).contains("ACCEPTED");
    }

    @Test
    @Rule("DSK-1")
    void shouldAcceptWhatReducesRiskAndRecogniseARetry() {
        send(new SetClientIdWindow().orders(8));
        order(1);
        order(2);
        report(SITES, 0, 1);
        report(SITES, 1, 1);

        assertThat(order(1)).endsWith("DUPLICATE_CLIENT_ORDER_ID");
        assertThat(send(EngineRig.amend(1).quantity(30))).endsWith("NO_SPACE");
        send(EngineRig.amend(1).quantity(10));
        send(EngineRig.cancel(2));
        assertThat(rig.levels(Side.BUY)).containsExactly("100 x 10 in 1");
        send(EngineRig.massCancel());
        assertThat(rig.levels(Side.BUY)).isEmpty();
        rig.state(InstrumentState.HALTED);
        assertThat(order(3)).endsWith("WRONG_STATE");
    }

    @Test
    @Rule("DSK-1")
    void shouldForgetTheReportsOfFormerMembers() {
        report(SITES, 0, 1);
        report(SITES, 1, 1);
        rig.generation(0, 35, false);

        assertThat(order(1)).contains("ACCEPTED");
    }

    private String order(final long id) {
        return send(EngineRig.limit(id, Side.BUY, 100, 20));
    }

    private String send(final Command<?> command) {
        return String.join("; ", rig.send(101, command));
    }

    private List<String> report(final long connection, final int member, final long missingBytes) {
        final DiskReportEncoder report = new DiskReportEncoder();
        rig.command.setMemory(0, 128, (byte) 0);
        report.wrapAndApplyHeader(rig.command, 0, new MessageHeaderEncoder())
            .member(member).members(3).missingBytes(missingBytes).header().partition(1);
        final List<String> events = rig.raw(connection, report.limit());
        rig.engine(SnapshotCopy.of(rig.engine(), CONFIG));
        return events;
    }
}
