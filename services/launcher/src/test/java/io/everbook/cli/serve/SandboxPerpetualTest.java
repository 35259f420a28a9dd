package io.everbook.cli.serve;

import io.everbook.api.NewOrder;
import io.everbook.embedded.JournalReplay;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.ExtensionPages;
import io.everbook.engine.MatchingEngine;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.testing.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class SandboxPerpetualTest {
    @Test
    void shouldFillAnOrderAtOnceAtEachStartAndContinueWithoutTheSetting(@TempDir final Path directory) {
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
        // Sites that begin with a sandbox need no setting for its perpetual, and nor do standbys and gateways.
        final EngineConfig plain = EngineConfig.ofCanonical("maxOrders=64\nrisk=SPOT").amongSites()
            .beginningWith(MatchingEngine.LOGIC_VERSION);
        try (JournalReader reader = JournalReader.open(directory.resolve("journal"))) {
            final MatchingEngine replica = MatchingEngine.forLog(plain);
            final JournalReplay replay = new JournalReplay(replica, reader, sequence -> false);
            while (replica.sequence() < reader.lastSequence()) {
                assertThat(replay.next(new RecordView())).isTrue();
            }
            assertThat(replica.position(2, SandboxPerpetual.ID)).isEqualTo(200_000);
            assertThat(new ExtensionPages(replica).factory("PERPETUALS").id()).isEqualTo(1);
        }
    }
}
