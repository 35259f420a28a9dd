package io.everbook.gateway;

import io.everbook.api.Epoch;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.JournalCuts;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A resting order is kept. Two of its fills and a second order, messages 3 to 5 of the session, are lost.
 */
class LostRecordsTest extends GatewayFixture {
    private static final String NEWS = "35=B|148=REPORTS_VOID";
    private static final String RESTATED = "150=D|11=kept|39=0|14=0.00000000|151=0.00300000";

    private final List<String> voidFills = new ArrayList<>();

    @BeforeEach
    void loseRecords() throws IOException {
        final FixClient ann = trader(ANN);
        expect(ann.send("D", FixClient.order("kept", 2, "100").replace("0.001", "0.003")), "34=2|150=0");
        final long kept = served.exchange().call(EmbeddedExchange::sequence).join();
        for (int i = 0; i < 2; i++) {
            order(BOB, "side=BUY&type=MARKET&quantity=0.001");
            voidFills.add(FixClient.field(expect(ann, "150=F"), 17));
        }
        expect(ann.send("D", FixClient.order("lost", 2, "200")), "34=5|150=0");
        served.close();
        JournalCuts.promote(directory, kept, Epoch.SITES);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldTakeBackVoidReportsNewestFirstAndRejectTheResentOrder() {
        restart(gatewayConfig());
        restart(gatewayConfig());
        final FixClient ann = resume(6);

        expect(ann, "35=4|34=6|36=1000000");
        expect(ann, "150=4|39=4|11=lost|58=LOST|151=0");
        expect(ann, "150=H|39=1|14=0.00100000|151=0.00200000|6=100|19=" + voidFills.get(1));
        expect(ann, "150=H|39=0|14=0.00000000|151=0.00300000|6=0|19=" + voidFills.get(0));
        expect(ann, NEWS + "|34=1000003");
        expect(ann, RESTATED);
        expect(ann, "35=4");
        ann.next(3).send("D", "43=Y|122=" + FixClient.now() + '|' + FixClient.order("lost", 2, "200"));
        expect(ann, "150=8|11=lost|58=LOST");
        ann.send("4", "43=Y|122=" + FixClient.now() + "|123=Y|36=6");
        final String accepted = expect(ann.next(6).send("D", FixClient.order("new", 2, "200")), "150=0");
        assertThat(Long.parseLong(FixClient.field(accepted, 17))).isGreaterThan(100_000_000_000_000L);
        assertThat(call(ANN, "GET", "voidedReports", "recvWindow=60000")).contains("'lost'").contains(voidFills);
        assertThat(next(socket("/ws/" + listenKey(ANN, "/fapi/v1/listenKey")))).contains("reportsVoided", "'lost'");
    }

    @Test
    void shouldNotTakeBackReportsThatTheClientNeverReceived() {
        restart(gatewayConfig());
        final FixClient ann = resume(4);

        expect(ann, "35=4|34=4|36=1000002");
        expect(ann, "150=H|19=" + voidFills.get(0));
        expect(ann, NEWS);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldUseTheSameNumbersAtAGatewayThatNeverReadTheLostRecords() {
        restart(gatewayConfig().directory(directory.resolve("other")));
        final FixClient ann = resume(6);

        expect(ann, "35=4|34=6|36=1000003");
        final String[] words = FixClient.field(expect(ann, NEWS), 58).split(" ");
        assertThat(voidFills).allSatisfy(id ->
            assertThat(Long.parseLong(id)).isBetween(Long.parseLong(words[2]), Long.parseLong(words[4])));
        expect(ann, RESTATED + "|34=1000004");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReportTheLossToAClientThatResetsItsNumbers() {
        restart(gatewayConfig());
        final FixClient ann = line(ANN, "EVERBOOK").logOn(signers.get(ANN), "|141=Y");

        expect(ann, "35=A|34=1");
        expect(ann, NEWS + "|34=2");
        expect(ann, RESTATED);
        expect(ann.send("D", FixClient.order("new", 2, "200")), "150=0");
    }

    private FixClient resume(final int expected) {
        final FixClient ann = line(ANN, "EVERBOOK").next(4).logOn(signers.get(ANN), "");
        expect(ann, "35=A|34=1000005");
        expect(ann, "35=2|7=3");
        return ann.send("2", "7=" + expected + "|16=0");
    }
}
