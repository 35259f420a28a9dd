package io.everbook.testkit.verify.gateway;

import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.gateway.sandbox.FuturesFixture;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import io.everbook.testing.Tools;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;

import static org.assertj.core.api.Assertions.assertThat;

/** Shows ccxt what {@code serve} does not offer within a test: funding, a liquidation and a lack of margin. */
@Tag(Suite.SYSTEM)
class CcxtLiquidationTest extends FuturesFixture {
    private static final String READY = "'leverage':2";

    private final MasterKey master = MasterKey.generate();

    @Override
    protected GatewayConfig gatewayConfig() {
        return super.gatewayConfig().hmacMasterKeys(List.of(master.text()));
    }

    @Test
    void shouldLetCcxtReadFundingAndLiquidations() throws Exception {
        Tools.assumeInstalled("node", "npm");
        final Path script = NodeLibraries.install().resolve("ccxt-futures.mjs");
        final NewKey key = master.newKey(ANN, "hmac");
        served.administer(SandboxMarket.key(ANN, "hmac", key));
        Files.writeString(directory.resolve("2.hmac"), key.own());
        final FutureTask<String> output = new FutureTask<>(() -> Tools.run("node", script.toString(),
            Integer.toString(served.gateway().jsonPort()), directory.toString(), "HMAC", "history"));
        new Thread(output, "ccxt").start();
        // The script sets this leverage once its streams are open.
        await(() -> output.isDone() ? READY : futures(ANN, "GET v1/symbolConfig"), READY);
        payFundingAndLiquidate();

        assertThat(output.get()).contains("DONE");
    }
}
