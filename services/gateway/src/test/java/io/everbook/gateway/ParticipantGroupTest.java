package io.everbook.gateway;

import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.state.ParticipantGroup;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ParticipantGroupTest extends GatewayFixture {
    private static final String BUY = "side=BUY&type=MARKET&quantity=0.001&newClientOrderId=bought";

    @Test
    void shouldJoinRangesHoweverTheyAreWrittenAndRefuseAnythingElse() {
        assertThat(ParticipantGroup.parse(" 12 - 20; 7,8\u00a09 ,15\u201330, 5000-,"))
            .hasToString("7-9,12-30,5000-2147483647");
        assertThat(ParticipantGroup.parse("1-9,10-").isAll()).isTrue();
        for (final String text : List.of("", ",", "0", "9-8", "-5", "1-2-3", "x", "2147483648", "1.5")) {
            assertThatThrownBy(() -> gatewayConfig().participants(text)).as(text)
                .hasMessageContaining("gateway.participants=" + text + " is not a list");
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldTakeOverASessionWithACompleteResendAndShowEverybodysTrades() {
        trade();
        final List<String> market = market();

        restart(gatewayConfig().directory(directory.resolve("new")).participants("2"));

        final FixClient ann = line(ANN, "EVERBOOK").next(3).logOn(signers.get(ANN), "");
        expect(ann, "35=A|34=4");
        expect(ann.send("2", "7=2|16=3"), "34=2|43=Y|150=0|11=offer");
        expect(ann, "34=3|43=Y|150=F|14=0.00100000");
        assertThat(market()).isEqualTo(market);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRefuseOtherParticipantsAndKnowTheirOrdersOnceTheGroupIncludesThem() {
        trade();

        restart(gatewayConfig().participants("2"));
        assertThat(order(BOB, BUY)).contains("-2015", "does not serve");
        expectEnd(line(BOB, "EVERBOOK").logOn(signers.get(BOB), ""), "does not serve the participant");
        assertThat(order(ANN, "side=BUY&type=LIMIT&timeInForce=GTC&price=90&quantity=0.001")).startsWith("200");

        restart(gatewayConfig().participants("2-3"));
        assertThat(order(BOB, BUY)).contains("Duplicate", "FILLED");
    }

    private void trade() {
        final FixClient ann = trader(ANN);
        expect(ann.send("D", FixClient.order("offer", 2, "100").replace("0.001", "0.003")), "34=2|150=0");
        assertThat(order(BOB, BUY)).contains("FILLED");
        expect(ann, "34=3|150=F");
    }

    private List<String> market() {
        return List.of(get("trades?symbol=BTCUSDT"), get("depth?symbol=BTCUSDT"),
            get("klines?symbol=BTCUSDT&interval=1M"));
    }
}
