package io.everbook.gateway.fix;

import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class PersistentDropCopyTest extends GatewayFixture {
    @Test
    @Tag(Suite.MEDIUM)
    void shouldContinueItsNumbersAndResendAtAnyGateway() {
        final FixClient first = logOn(1, "", 1);
        buy(ANN, "seen");
        expect(first, "34=2|11=seen|797=Y");
        expect(first.send("1", "112=ping"), "35=0|34=3|112=ping");
        first.close();
        buy(BOB, "foreign");
        restart(gatewayConfig());
        buy(ANN, "missed");
        expect(logOn(3, "", 5).send("2", "7=4|16=4"), "34=4|43=Y|11=missed");

        restart(SandboxMarket.gatewayConfig(directory.resolve("other"), reserveFixPort(), 0));
        final FixClient last = logOn(4, "", 6).send("2", "7=2|16=0");
        expect(last, "34=2|43=Y|11=seen");
        expect(last, "35=4|34=3|36=4");
        expect(last, "34=4|43=Y|11=missed|448=2|797=Y");
        expect(last, "35=4|34=5|36=7");

        expectEnd(line(ANN, "EVERBOOK-DC").logOn(signers.get(ANN), ""), "MsgSeqNum too low");
        expect(last.send("1", "112=alive"), "35=0|34=7");
        logOn(7, "", 8);
        expectClosed(last);
    }

    @Test
    void shouldAcceptAFirstLogonAfterOneThatFailed() {
        expectClosed(line(ANN, "EVERBOOK-DC").logOn(signers.get(BOB), ""));
        final FixClient second = logOn(2, "", 1);

        expect(second, "35=2|7=1|16=0");
        second.next(1).send("4", "123=Y|36=3");
        buy(ANN, "copied");
        expect(second, "34=3|11=copied");
    }

    @Test
    void shouldServeResettingClientsSideBySideAndLetTheLastOneContinue() {
        final FixClient earlier = logOn(1, "|141=Y", 1);
        buy(ANN, "one");
        final FixClient later = logOn(1, "|141=Y", 1);
        buy(ANN, "two");
        final FixClient temporary = logOn(1, "|141=Y|9080=Y", 1);
        expect(later, "34=2|11=two");
        later.close();
        buy(ANN, "three");

        expect(earlier, "34=2|11=one");
        expect(earlier, "34=3|11=two");
        expect(earlier, "34=4|11=three");
        expect(earlier.send("1", "112=ping"), "35=0|34=5");
        expect(temporary, "34=2|11=three");
        expect(logOn(2, "|789=3", 4), "34=3|43=Y|11=three");
    }

    @Test
    void shouldRepeatMissedReportsAfterAResetAndKeepTheNewNumbers() {
        final FixClient yesterday = logOn(1, "|141=Y", 1);
        buy(ANN, "seen");
        final String last = FixClient.field(expect(yesterday, "11=seen"), 17);
        yesterday.close();
        buy(ANN, "missed");

        expect(logOn(1, "|141=Y|9017=" + last, 1), "34=2|97=Y|11=missed|797=Y");
        expect(logOn(1, "|141=Y|9017=0", 1), "34=2|11=seen");
        expect(logOn(2, "|789=2", 3), "34=2|43=Y|11=missed");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldLoseNothingForAClientThatIsBehindWhenAnotherResets() {
        final int count = 25_000;
        final FixClient slow = logOn(1, "|141=Y", 1);
        served.exchange().call(exchange -> {
            final TradingSession ann = exchange.logon(ANN, new EventListener() { });
            IntStream.range(0, count).forEach(i -> ann.submit(
                new NewOrder().instrument(9).clientOrderId("o" + i).side(Side.BUY).limit(1).quantity(1)));
            return count;
        }).join();
        logOn(1, "|141=Y", 1);
        buy(ANN, "o" + count);

        for (int i = 0; i <= count; i++) {
            assertThat(slow.receive()).contains("|34=" + (i + 2) + '|', "|11=o" + i + '|');
        }
    }

    private FixClient logOn(final int number, final String more, final int expected) {
        final FixClient line = line(ANN, "EVERBOOK-DC").next(number).logOn(signers.get(ANN), more);
        expect(line, "35=A|34=" + expected);
        return line;
    }

    private void buy(final int trader, final String name) {
        order(trader, "side=BUY&type=LIMIT&timeInForce=GTC&price=1&quantity=1&newClientOrderId=" + name);
    }
}
