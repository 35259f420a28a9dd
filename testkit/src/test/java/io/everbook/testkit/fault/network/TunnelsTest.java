package io.everbook.testkit.fault.network;

import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class TunnelsTest {
    private static final String PORT = "9000";
    private VirtualNetwork network;
    private HostProcess echo;
    private HostProcess probe;

    @BeforeEach
    void create() {
        final String reason =
            VirtualNetwork.unavailable() == null ? Tunnels.unavailable() : VirtualNetwork.unavailable();
        assumeTrue(reason == null, reason);
        network = VirtualNetwork.create(List.of("a", "b"), 1);
        echo = new HostProcess(network, "b", EchoMain.class, network.address("b"), PORT);
        probe = new HostProcess(network, "a", ProbeMain.class, network.address("a"), network.address("b"), PORT);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(probe, echo, network);
    }

    @Test
    void shouldCarryWhatHostsTellEachOtherUntilTheyAreCutAndAfterNewKeys() {
        final Tunnels tunnels = network.faults().tunnels();
        assertThat(probe.ping(10)).hasSize(10);
        tunnels.raise();
        assertThat(probe.ping(10)).hasSize(10);

        final ActiveLinkFault cut = tunnels.cut("a", "b");
        assertThat(probe.ping(10)).as("through a tunnel that is gone").isEmpty();
        cut.close();
        assertThat(probe.ping(10)).hasSize(10);

        tunnels.changeKey("a");
        assertThat(probe.ping(10)).hasSize(10);
    }
}
