package io.everbook.testkit.verify.gateway;

import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.testing.Suite;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Workspace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/** Two gateways receive the same requests of one session at the same time. */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class JsonRetryOnSitesTest {
    private static final int ANN = 2;
    private static final int ORDERS = 1_100;

    @Test
    void shouldEnterEachOrderOnce(@TempDir final Path directory) {
        final Workspace workspace = new Workspace("json-retry", directory);
        try (Providers providers = new Providers(workspace, RunComponents.siteJava())) {
            providers.start(1, 2);
            try (JsonClient one = JsonClient.loggedOn(providers.jsonPort(0), ANN, providers.signer(ANN));
                JsonClient two = JsonClient.loggedOn(providers.jsonPort(1), ANN, providers.signer(ANN))) {
                final List<String> responses = new ArrayList<>();
                // In the second round, the engine has forgotten each id by the time it is repeated.
                for (int first = 0; first < 2 * ORDERS; first += 100) {
                    for (int i = first; i < first + 100; i++) {
                        final String order = JsonClient.request("1", "order.place", "symbol=BTCUSDT&side=BUY&type=LIMIT"
                            + "&timeInForce=IOC&price=1&quantity=1&recvWindow=60000&newClientOrderId=" + i % ORDERS
                            + "&timestamp=" + System.currentTimeMillis());
                        one.send(order, true);
                        two.send(order, true);
                    }
                    IntStream.range(0, 100).forEach(i -> Collections.addAll(responses, one.receive(), two.receive()));
                }
                responses.removeIf(each -> each.contains("Duplicate order sent."));
                assertThat(responses).hasSize(ORDERS).allMatch(each -> each.contains("\"status\":200"));
            }
        } finally {
            workspace.removeMemory();
        }
    }
}
