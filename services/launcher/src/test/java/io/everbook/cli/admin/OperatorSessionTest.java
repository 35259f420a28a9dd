package io.everbook.cli.admin;

import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineSession;
import io.everbook.api.Explain;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.SetOrderLimits;
import io.everbook.client.ClientConfig;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.site.TestCluster;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class OperatorSessionTest {
    private static final int ICEBERGS = 100;

    @Test
    void shouldRepeatAHaltThatIsRejectedAsBusy() {
        try (TestCluster sites = new TestCluster("busy")) {
            final String members = "alpha=0@" + sites.ingressEndpoint(0);
            sites.set("cluster.members", members).start(0);
            sites.awaitReady(0);
            try (OperatorSession operator = open(members, 1)) {
                operator.send(new DefineInstrument().instrument(1).tickSize(1).lotSize(1));
                operator.send(new SetOrderLimits().instrument(1).maxIcebergParts(1_000));
                operator.send(new DefineSession().newSession(2).participant(1));
                try (OperatorSession trader = open(members, 2)) {
                    for (int i = 1; i <= ICEBERGS; i++) {
                        trader.send(new NewSpecialOrder().instrument(1).clientOrderId(1, i).side(Side.SELL).limit(100)
                            .quantity(1_000).iceberg(1));
                    }
                    assertThat(trader.send(new NewOrder().instrument(1).clientOrderId(2, 1).limit(100)
                        .quantity(1_000L * ICEBERGS))).isEqualTo(Reason.NONE);

                    assertThat(operator.send(new ChangeInstrumentState().instrument(1).state(InstrumentState.HALTED)))
                        .isEqualTo(Reason.NONE);
                }
            }
            sites.succeeded();
        }
    }

    private static OperatorSession open(final String members, final int session) {
        return OperatorSession.open(new ClientConfig().members(members).participant(1).session(session)
            .secret(TestCluster.OPERATOR_SECRET), new Explain().text("test"));
    }
}
