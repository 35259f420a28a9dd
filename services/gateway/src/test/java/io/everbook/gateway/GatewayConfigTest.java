package io.everbook.gateway;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class GatewayConfigTest {
    private static final String LINES = "gateway.dir=d\ngateway.host=127.0.0.1\nfix.listen=0.0.0.0:9880\n"
        + "symbol.1=BTC/USDT\ncluster.members=0,a,1.0.0.1:1,1.0.0.1:2,1.0.0.1:3,1.0.0.1:4,1.0.0.1:5,1.0.0.1:6\n";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "gateway.mtu=9000; gateway.mtu=9000 must be from 1200 to 8192",
        "fix.port=1; unknown keys: [fix.port]", "symbol.2=btc; expected BASE/QUOTE", "symbol.2=BTCU/SDT; the same name",
        "proxy.trusted=10.0.0.1, nginx; proxy.trusted has 'nginx'", "proxy.trusted=0.0.0.0/0; prefix length above 0",
        "proxy.trusted=10.0.0.0/33; has '10.0.0.0/33'", "json.proxyProtocol=true; addresses in proxy.trusted",
        "json.corsOrigins=example.com; such as https://", "gateway.drainDelaySeconds=5000; must be from 0 to 3600",
        "json.listen=localhost:80; not a valid IP address", "json.weight=many; 'many' is not an integer",
        "history.user=u; history.url is required",
        "tls.key=k; tls.certificate is required", "engine.maxOrder=3; not a setting of the engine"})
    void shouldNameWhatIsWrongWithAFile(final String line, final String cause) throws IOException {
        final Path key = Files.writeString(directory.resolve("key"), "1:ed25519:" + "0".repeat(64) + "\r\n");
        final Path file = directory.resolve("gateway.properties");
        Files.writeString(file, "\uFEFF" + (LINES + "gateway.credentialsFile = " + key + " \n").replace("\n", "\r\n"));
        assertThat(GatewayConfig.load(file).fix.getPort()).isEqualTo(9880);

        Files.writeString(file, line, StandardOpenOption.APPEND);
        assertThatThrownBy(() -> GatewayConfig.load(file)).hasMessageContaining(cause);
    }
}
