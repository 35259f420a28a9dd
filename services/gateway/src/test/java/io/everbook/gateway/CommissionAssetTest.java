package io.everbook.gateway;

import io.everbook.api.SetFees;
import io.everbook.api.SetOrderLimits;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class CommissionAssetTest extends GatewayFixture {
    @Test
    void shouldReportEachFeeInTheAssetThatItsSideReceives() {
        served.administer(new SetFees().instrument(1).rates(1_000, 2_000));
        served.administer(new SetOrderLimits().instrument(1).feeInReceivedAsset(true));
        final FixClient ann = trader(ANN);
        expect(ann.send("D", terms("bid", 1) + "|38=1|40=2|44=100"), "150=0");
        expect(ann.send("D", terms("offer", 2) + "|38=1|40=2|44=200"), "150=0");

        assertThat(order(BOB, "side=SELL&type=MARKET&quantity=1"))
            .contains("'commission':'0.200000','commissionAsset':'USDT'");
        expect(ann, "150=F|12=0.00100000|13=3|479=BTC");
        assertThat(order(BOB, "side=BUY&type=MARKET&quantity=1"))
            .contains("'commission':'0.00200000','commissionAsset':'BTC'");
        assertThat(expect(ann, "150=F|12=0.200000|13=3")).doesNotContain("|479=");
    }

    private static String terms(final String name, final int side) {
        return "11=" + name + "|55=BTC/USDT|54=" + side + "|60=" + FixClient.now();
    }
}
