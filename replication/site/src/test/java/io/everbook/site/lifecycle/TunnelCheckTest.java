package io.everbook.site.lifecycle;

import io.everbook.api.EverbookException;
import io.everbook.logging.Log;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.state.SiteReporter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class TunnelCheckTest {
    private static final String WARNS = "WARN ";

    @TempDir
    private Path directory;
    private final Map<String, String> routes = new HashMap<>();
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @BeforeEach
    void plug() throws IOException {
        plug("wg0", "uevent", "DEVTYPE=wireguard\nINTERFACE=wg0\n");
        plug("tun0", "tun_flags", "0x1001\n");
        plug("ipsec0", "type", "65534\n");
        plug("eth0", "type", "1\n");
    }

    @Test
    void shouldNameTheTunnelsInOneLine() throws IOException {
        for (final String tunnel : new String[] {"wg0", "tun0", "ipsec0"}) {
            said.reset();
            routes.put("10.9.0.2", "wg0");
            routes.put("10.9.0.3", tunnel);
            run(ownAddress());
            assertThat(said.toString().lines()).singleElement().asString().contains(tunnel)
                .startsWith("SITE a member=0 role=STARTING reaches the other sites through the tunnel ");
        }
    }

    @Test
    void shouldWarnOfTheSiteThatIsReachedOpenly() throws IOException {
        routes.put("10.9.0.2", "wg0");
        routes.put("10.9.0.3", "eth0");
        run(ownAddress());
        assertThat(said.toString().lines()).singleElement().asString()
            .startsWith(WARNS).contains("c is reached through eth0, which is not a tunnel");
    }

    @Test
    void shouldWarnWhereNoRouteLeads() throws IOException {
        run(ownAddress());
        assertThat(said.toString().lines()).singleElement().asString()
            .startsWith(WARNS).contains("there is no route to b at 10.9.0.2:9001");
    }

    @Test
    void shouldSayNothingOnLoopback() {
        run("127.0.0.1");
        assertThat(said.toString()).isEmpty();
    }

    /** The address is one of those kept for documentation. */
    @Test
    void shouldNotStartWithoutItsAddress() {
        assertThatThrownBy(() -> run("192.0.2.77")).isInstanceOf(EverbookException.class)
            .hasMessageContaining("does not have the address 192.0.2.77 that cluster.members assigns to a");
    }

    private void run(final String own) {
        final PrintStream out = new PrintStream(said, true);
        final SiteConfig config = new SiteConfig().name("a").member(0).members(
            SiteMember.parseAll("a=0@" + own + ":9000; b=1@10.9.0.2:9000; c=2@10.9.0.3:9000"));
        new TunnelCheck(directory, peer -> routes.get(peer.getAddress().getHostAddress()))
            .run(config, new SiteReporter(config.name(), config.member(), Log.to(out), () -> { }), Log.to(out));
    }

    private static String ownAddress() throws IOException {
        final String address = NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses)
            .filter(each -> each instanceof Inet4Address && !each.isLoopbackAddress())
            .map(InetAddress::getHostAddress).findFirst().orElse(null);
        assumeTrue(address != null, "this machine has no address but loopback's");
        return address;
    }

    private void plug(final String name, final String file, final String text) throws IOException {
        Files.writeString(Files.createDirectories(directory.resolve(name)).resolve(file), text);
    }
}
