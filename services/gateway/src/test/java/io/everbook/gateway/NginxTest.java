package io.everbook.gateway;

import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.site.access.NewKey;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import io.everbook.testing.Tools;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Runs nginx with the manual's configuration, in which only addresses and paths are replaced. */
@Tag(Suite.SYSTEM)
class NginxTest extends ProxyRig {
    private static final Path NGINX = Path.of("/usr/sbin/nginx");
    private static final Path STREAM_MODULE = Path.of("/usr/lib/nginx/modules/ngx_stream_module.so");
    private static final String PROXY = "127.0.0.1";
    private static final String INSIDE = "127.0.0.2";
    private static final String OUTSIDE = "127.0.0.3";

    /** The first port of a reservation is taken for TCP. */
    private final int port = FreePorts.reserve(2) + 1;
    private Path certificate;
    private Path key;
    private int trader;
    private Process nginx;

    @BeforeEach
    void createKeys() {
        Tools.assumeInstalled("openssl");
        certificate = directory.resolve("certificate.pem");
        key = directory.resolve("key.pem");
        Tools.run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj",
            "/CN=gateway", "-keyout", key.toString(), "-out", certificate.toString());
        trader = restrictedTo(INSIDE);
    }

    @AfterEach
    void stopNginx() {
        if (nginx != null) {
            nginx.destroyForcibly().onExit().join();
        }
    }

    @Test
    void shouldSeeTheAddressesOfHttpAndWebSocketCustomers() throws IOException {
        start(manual("nginx", "http {").replace("http {", Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
            .map(kind -> kind + "_temp_path temp;").collect(Collectors.joining(" ", "http { access_log off; ", ""))));

        assertThat(ask(http(connect(INSIDE)), testOrder(trader) + "Origin: https://www.example.com\r\n"))
            .startsWith("200").contains("access-control-allow-origin");
        assertThat(ask(http(connect(OUTSIDE)), testOrder(trader) + from(INSIDE))).startsWith("401");
        assertThat(logOn(http(connect(INSIDE)), trader, "")).isEqualTo("200");
        assertThat(logOn(http(connect(OUTSIDE)), trader, from(INSIDE))).isEqualTo("401");
    }

    @Test
    void shouldSeeTheAddressesOfFixCustomers() throws IOException {
        assumeTrue(Files.exists(STREAM_MODULE), STREAM_MODULE + " is not installed");
        start("load_module " + STREAM_MODULE + ";\n" + manual("nginx", "stream {"));

        expect(logOnByFix(connect(INSIDE)), "35=A");
        expectEnd(logOnByFix(connect(OUTSIDE)), "not authorised");
    }

    @Test
    void shouldReadTheHeaderBeforeTlsThatTheProxyPassesThrough() throws IOException {
        restart(gatewayConfig().tls(certificate, key).loadBalancer(trusting().fixProxyProtocol(true)));
        final Socket socket = SocketClient.connect(served.gateway().fixPort());
        socket.getOutputStream().write(("PROXY TCP4 " + INSIDE + ' ' + PROXY + " 1 2\r\n").getBytes(UTF_8));

        expect(logOnByFix(secure(socket)), "35=A");
    }

    private FixClient logOnByFix(final Socket socket) {
        return closedLater(new FixClient(socket, trader, "EVERBOOK")).logOn(signers.get(trader), "|141=Y");
    }

    private static String manual(final String language, final String start) throws IOException {
        final String page =
            Files.readString(Path.of(System.getProperty("everbook.root"), "docs/operate/load-balancer.md"));
        final int from = page.indexOf(start, page.indexOf("```" + language));
        return page.substring(from, page.indexOf("```", from)).replaceAll("\\d+(\\.\\d+){3}", PROXY);
    }

    private void start(final String section) throws IOException {
        assumeTrue(Files.isExecutable(NGINX), NGINX + " is not installed");
        final Path credentials = Files.writeString(directory.resolve("gateway.key"), "1:" + NewKey.pair().own());
        final GatewayConfig config = GatewayConfig.load(Files.write(directory.resolve("gateway.properties"), List.of(
            "gateway.dir=" + directory.resolve("gateway"), "gateway.host=127.0.0.1",
            "fix.listen=127.0.0.1:" + reserveFixPort(),
            "json.listen=127.0.0.1:0", "gateway.credentialsFile=" + credentials, "cluster.members=a=0@127.0.0.1:9000",
            manual("properties", "proxy.trusted"))));
        SandboxMarket.SYMBOLS.forEach(config::symbol);
        restart(config);
        final Path file = Files.writeString(directory.resolve("nginx.conf"), section
            .replace(":9880;", ":" + served.gateway().fixPort() + ';')
            .replace(":9881;", ":" + served.gateway().jsonPort() + ';')
            .replaceAll("listen \\d+", "listen " + PROXY + ':' + port).replace("/etc/nginx", directory.toString())
            + "daemon off; master_process off; pid nginx.pid; error_log stderr; events { }");
        final Path log = directory.resolve("nginx.log");
        nginx = new ProcessBuilder(NGINX.toString(), "-p", directory.toString(), "-c", file.toString())
            .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        // nginx writes this file after it has opened its ports.
        await(() -> Files.exists(directory.resolve("nginx.pid")) || !nginx.isAlive());
        assertThat(nginx.isAlive()).as(Files.readString(log)).isTrue();
    }

    private Socket connect(final String source) throws IOException {
        return secure(new Socket(PROXY, port, InetAddress.getByName(source), 0));
    }

    private Socket secure(final Socket socket) throws IOException {
        return ((JdkSslContext) SslContextBuilder.forClient().trustManager(certificate.toFile()).build()).context()
            .getSocketFactory().createSocket(socket, PROXY, socket.getPort(), true);
    }
}
