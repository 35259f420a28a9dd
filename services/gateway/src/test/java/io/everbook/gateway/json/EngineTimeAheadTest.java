package io.everbook.gateway.json;

import io.everbook.api.Epoch;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.JournalCuts;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static org.assertj.core.api.Assertions.assertThat;

/** The exchange's clock runs ahead, and is then corrected. The gateway's clock is always right. */
@Tag(Suite.MEDIUM)
class EngineTimeAheadTest extends JsonRig {
    private static final String NAMED = BID + "&newClientOrderId=";
    private static final Duration ERROR = Duration.ofHours(8);
    private static final long WINDOW_MS = 1_000;

    private volatile long pauseAfterSequence = Long.MAX_VALUE;
    private volatile long pauseUntilMs;

    @Override
    protected long clockErrorNs() {
        while (System.currentTimeMillis() <= pauseUntilMs && served.exchange().sequence() > pauseAfterSequence) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        return super.clockErrorNs();
    }

    @Test
    void shouldAcceptCancelsAndQueriesButNoOrdersWhileTheClockIsWrong() {
        assertThat(order(ANN, NAMED + "a")).startsWith("200");
        assertThat(order(ANN, NAMED + "b")).startsWith("200");
        setClockError(ERROR);

        assertThat(order(ANN, BID)).contains("-1021");
        assertThat(call(ANN, "DELETE", "order", BTC + "origClientOrderId=a")).contains("'CANCELED'");
        assertThat(call(ANN, "DELETE", "openOrders", "symbol=BTCUSDT")).contains("'b'", "'CANCELED'");
        assertThat(call(ANN, "GET", "openOrders", "symbol=BTCUSDT")).isEqualTo("200 []");
    }

    @Test
    void shouldTradeThroughEveryProtocolAfterTheCorrectionAndARestart() {
        jumpAhead(ERROR);
        restart(gatewayConfig());

        assertThat(order(ANN, NAMED + "a")).contains("'status':'NEW'");
        assertThat(order(BOB, "side=SELL&type=MARKET&quantity=1")).contains("'status':'FILLED'");
        assertThat(ask(loggedOn(ANN), "order.cancel " + BTC + "origClientOrderId=a")).contains("'CANCELED'");

        final FixClient bob = line(BOB, "EVERBOOK").logOn(signers.get(BOB), "|141=Y");
        expect(bob, "35=A");
        expect(bob.send("D", FixClient.order("f", 2, "200")), "150=0");
        expect(bob.send("F", "11=c|41=f|55=BTC/USDT|54=2|60=" + FixClient.now()), "150=4");
        expect(bob.send("D", FixClient.order("g", 2, "200")), "150=0");
        expect(bob.send("q", "11=all|530=7|60=" + FixClient.now()), "150=4");
    }

    @Test
    void shouldRecogniseARepeatedRequestFromBeforeTheJump() {
        final String request = NAMED + "once&timeInForce=IOC&recvWindow=60000&timestamp=" + System.currentTimeMillis();
        assertThat(order(ANN, request)).contains("'EXPIRED'");
        // The engine remembers only the latest ids.
        final JsonClient ann = loggedOn(ANN);
        for (int i = 0; i < 11; i++) {
            pipeline(ann, Collections.nCopies(100, "order.place " + BTC + BID + "&timeInForce=IOC")
                .toArray(String[]::new));
        }
        jumpAhead(ERROR);

        assertThat(order(ANN, request)).contains("-2010", "Duplicate");
    }

    @Test
    void shouldRefuseAnOrderWhoseWindowEndsWhileItWaitsInTheGateway() {
        jumpAhead(ERROR);
        final JsonClient ann = loggedOn(ANN);
        final String place = "order.place " + BTC + BID;
        assertThat(ask(ann, place)).contains("'NEW'");

        pauseAfterSequence = served.exchange().call(EmbeddedExchange::sequence).join();
        final long sentMs = System.currentTimeMillis();
        pauseUntilMs = sentMs + WINDOW_MS;
        final List<String> responses =
            pipeline(ann, place, place, place + "&recvWindow=" + WINDOW_MS + "&timestamp=" + sentMs);

        assertThat(responses).filteredOn(response -> response.contains("'NEW'")).hasSize(2);
        assertThat(responses).filteredOn(response -> response.contains("-1021")).hasSize(1);
    }

    @Test
    void shouldNameTheOrdersThatAPromotionLosesWhileTimeStandsStill() throws IOException {
        jumpAhead(ERROR);
        order(ANN, NAMED + "kept");
        order(ANN, NAMED + "revived");
        final long kept = served.exchange().call(EmbeddedExchange::sequence).join();
        order(ANN, NAMED + "lost");
        call(ANN, "DELETE", "order", BTC + "origClientOrderId=revived");
        served.close();
        JournalCuts.promote(directory, kept, Epoch.SITES);
        restart(gatewayConfig());

        assertThat(call(ANN, "GET", "voidedReports", "")).contains("'lost'", "'revived'").doesNotContain("'kept'");
    }
}
