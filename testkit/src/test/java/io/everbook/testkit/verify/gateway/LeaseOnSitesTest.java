package io.everbook.testkit.verify.gateway;

import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.testing.Suite;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.Workspace;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static io.everbook.gateway.sandbox.GatewayFixture.expect;

/** Cancel-on-disconnect and a lasting drop copy through the failures of a leader and of a gateway. */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class LeaseOnSitesTest {
    private static final int LEAVES = SandboxMarket.FIRST_TRADER;
    private static final int MOVES = LEAVES + 1;
    private static final int STAYS = LEAVES + 2;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;
    private final List<FixClient> lines = new ArrayList<>();
    private Workspace workspace;
    private Providers providers;

    @AfterEach
    void stop() {
        CloseHelper.closeAll(lines);
        CloseHelper.closeAll(providers, workspace::removeMemory);
    }

    @Test
    void shouldCancelOnlyForAbsentClientsAndContinueTheDropCopy() {
        workspace = new Workspace("lease", directory);
        providers = new Providers(workspace, RunComponents.siteJava());
        providers.start(3, 2);
        final FixClient copy = logOn(0, SandboxMarket.OPERATOR, 1, "|141=Y");
        final FixClient moves = withOrder(MOVES, copy);
        withOrder(STAYS, copy);
        final FixClient leaves = withOrder(LEAVES, copy);

        providers.rig().leader().kill();
        expect(copy.send("1", "112=failover"), "35=0|34=5");
        expect(moves.send("1", "112=failover"), "35=0|34=3");
        leaves.close();
        expect(copy, "34=6|150=4|448=" + LEAVES);

        providers.killGateway(0);
        final FixClient moved = logOn(1, MOVES, 4, "|9013=6000");
        final FixClient continued = logOn(1, SandboxMarket.OPERATOR, 3, "");
        expect(continued, "34=8|150=4|448=" + STAYS);
        expect(continued.send("2", "7=6|16=6"), "34=6|43=Y|150=4|448=" + LEAVES);
        expect(moved.send("1", "112=alive"), "35=0|34=5");
    }

    private FixClient withOrder(final int trader, final FixClient copy) {
        final FixClient line = logOn(0, trader, 1, "|9013=6000");
        expect(line.send("D", FixClient.order("resting", 1, "100")), "150=0");
        expect(copy, "150=0|448=" + trader);
        return line;
    }

    private FixClient logOn(final int gateway, final int sender, final int number, final String more) {
        final FixClient line = new FixClient(
            SocketClient.connect(providers.fixPort(gateway)), sender,
            sender == SandboxMarket.OPERATOR ? "EVERBOOK-DC" : "EVERBOOK");
        lines.add(line);
        expect(line.next(number).logOn(providers.signer(sender), more), "35=A");
        return line;
    }
}
