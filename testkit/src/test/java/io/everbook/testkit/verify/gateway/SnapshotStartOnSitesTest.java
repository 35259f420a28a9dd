package io.everbook.testkit.verify.gateway;

import io.everbook.embedded.SnapshotFile;
import io.everbook.gateway.Gateway;
import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.HistorySettings;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.testing.Suite;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Tag(Suite.SYSTEM)
class SnapshotStartOnSitesTest {
    private static final int TRADER = SandboxMarket.FIRST_TRADER;

    @Test
    void shouldKnowOpenOrdersButNotGuessSequenceNumbers(@TempDir final Path directory) {
        final Workspace workspace = new Workspace("late", directory);
        try (Providers providers = new Providers(workspace, RunComponents.siteJava(), List.of("aws"))) {
            providers.start(1, 0);
            try (Gateway first = Gateway.launch(GatewayConfig.load(providers.gatewayFile(0)));
                FixClient trader = connect(first).logOn(providers.signer(TRADER), "")) {
                assertThat(trader.receive()).contains("|35=A|");
                assertThat(trader.send("D", FixClient.order("old", 2, "50000")).receive()).contains("|150=0|");
            }
            providers.administer(SandboxMarket.trader(TRADER + 1));
            assertThat(providers.rig().snapshot(providers.rig().leader())).isTrue();
            Waiting.until(() -> !SnapshotFile.list(workspace.journal("aws").resolveSibling("snapshots")).isEmpty(),
                60_000, () -> "the snapshot");

            try (Gateway late = Gateway.launch(GatewayConfig.load(providers.gatewayFile(1))
                .history(new HistorySettings("jdbc:sqlite:" + directory.resolve("history.db")).startAtSnapshot(true)));
                FixClient resuming = connect(late);
                FixClient resetting = connect(late)) {
                assertThatThrownBy(resuming.next(3).logOn(providers.signer(TRADER), "")::receive)
                    .hasMessageContaining("closed the connection");
                assertThat(resetting.logOn(providers.signer(TRADER), "|141=Y").receive()).contains("|35=A|");
                assertThat(resetting.send("H", "11=old|55=BTC/USDT|54=2").receive()).contains("|150=I|", "|39=0|");
            }
        } finally {
            workspace.removeMemory();
        }
    }

    private static FixClient connect(final Gateway gateway) {
        gateway.awaitReady();
        return new FixClient(SocketClient.connect(gateway.fixPort()), TRADER, FixTrader.ORDER_ENTRY);
    }
}
