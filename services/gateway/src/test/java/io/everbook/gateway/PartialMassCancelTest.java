package io.everbook.gateway;

import io.everbook.api.NewOrder;
import io.everbook.embedded.Submitter;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A mass cancel ends more orders than one command of the engine does. */
@Tag(Suite.MEDIUM)
class PartialMassCancelTest extends GatewayFixture {
    private static final int LIMIT = 10_000;

    @BeforeEach
    void enterMoreOrdersThanOneCommandCancels() {
        final Submitter ann = served.exchange().submitter(ANN);
        for (int i = 1; i <= LIMIT + 2; i++) {
            assertThat(ann.submit(new NewOrder().instrument(1).clientOrderId(0, i).side(Side.BUY).limit(10_000)
                .quantity(100_000)).join().reason()).isEqualTo(Reason.NONE);
        }
    }

    @Test
    void shouldCancelAllOrdersOverJson() {
        assertThat(call(ANN, "DELETE", "openOrders", "symbol=BTCUSDT").split("'CANCELED'").length - 1)
            .isEqualTo(LIMIT + 2);
        assertThat(call(ANN, "GET", "openOrders", "symbol=BTCUSDT")).isEqualTo("200 []");
    }

    @Test
    void shouldCancelAllOrdersOverFixBeforeItsReportAndBeforeLaterRequests() {
        final FixClient ann = trader(ANN);
        ann.send("q", "11=all|530=7|60=" + FixClient.now()).send("D", FixClient.order("later", 1, "100"));
        for (int i = 0; i < LIMIT + 2; i++) {
            assertThat(ann.receive()).contains("|150=4|");
        }

        expect(ann, "35=r|531=7|533=10002");
        expect(ann, "11=later|150=0");
    }
}
