package io.everbook.gateway.json;

import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.JsonClient;

import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Adds pipelined WebSocket requests to the rig. A request is written as its method, a space and its parameters.
 */
abstract class JsonRig extends GatewayFixture {
    static final String BTC = "symbol=BTCUSDT&";
    static final String BID = "side=BUY&type=LIMIT&price=100&quantity=2";
    static final String OCO = BTC + "side=SELL&quantity=1&aboveType=LIMIT_MAKER&abovePrice=110&belowType=STOP_LOSS"
        + "&belowStopPrice=90&listClientOrderId=exit";

    @Override
    protected GatewayConfig gatewayConfig() {
        return super.gatewayConfig().jsonLimits(0, 0);
    }

    JsonClient loggedOn(final int session) {
        final JsonClient line = socket("/ws-api/v3?returnRateLimits=false");
        final String params = "apiKey=" + session + ".api&recvWindow=60000&timestamp=" + System.currentTimeMillis();
        assertThat(ask(line, "session.logon " + params + "&signature=" + signers.get(session).sign(params)))
            .contains("'status':200");
        return line;
    }

    /** Sends the requests in one write, and returns as many messages. */
    static List<String> pipeline(final JsonClient line, final String... requests) {
        for (final String request : requests) {
            final String[] parts = request.split(" ");
            final String time = "recvWindow=60000&timestamp=" + System.currentTimeMillis();
            line.send(JsonClient.request("1", parts[0],
                parts.length == 1 ? time : parts[1].contains("timestamp") ? parts[1] : parts[1] + '&' + time), false);
        }
        line.write(new byte[0], true);
        return Stream.of(requests).map(request -> next(line)).toList();
    }

    static String ask(final JsonClient line, final String request) {
        return pipeline(line, request).get(0);
    }

    static String orderId(final String response) {
        return response.replaceFirst(".*?'orderId':(\\d+).*", "$1");
    }
}
