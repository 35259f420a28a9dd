package io.everbook.cli.serve;

import io.everbook.api.NewOrder;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.site.SiteBeginning;
import io.everbook.site.SiteConfig;
import io.everbook.testing.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class SandboxPerpetualTest {
    @Test
    void shouldFillAnOrderAtOnceAtEachStartAndNeedTheExtensionOnSites(@TempDir final Path directory) {
        final EngineConfig engine =
            EngineConfig.ofCanonical("maxOrders=64\nrisk=SPOT\nextensions=PERPETUALS").amongSites();
        final int fixPort = FreePorts.reserve(2) + 1;
        for (int start = 1; start <= 2; start++) {
            try (SandboxExchange served = new SandboxExchange(directory, engine,
                SandboxMarket.gatewayConfig(directory.resolve("gateway"), fixPort, 0), System.err::println)) {
                final List<String> lines = new ArrayList<>();
                if (start == 1) {
                    assertThat(DemonstrationPrices.start(served, lines::add)).isFalse();
                    served.addTrader(2);
                    served.addTrader(4);
                    SandboxPerpetual.define(served, 4);
                }
                DemonstrationPrices.start(served, lines::add);
                SandboxPerpetual.quote(served, 4);
                served.exchange().submitter(2)
                    .submit(new NewOrder().instrument(SandboxPerpetual.ID).limit(5_005_000).quantity(100_000)).join();

                assertThat(lines).singleElement().asString().contains("BTCUSDT-PERP: DEMONSTRATION prices");
                assertThat(served.exchange().call(open -> open.position(2, SandboxPerpetual.ID)).join())
                    .isEqualTo(start * 100_000L);
            }
        }
        assertThatThrownBy(() -> SiteBeginning.prepare(
            new SiteConfig().engine(EngineConfig.ofCanonical("maxOrders=64\nrisk=SPOT")), directory))
            .hasMessageEndingWith("engine.extensions=PERPETUALS");
    }
}
