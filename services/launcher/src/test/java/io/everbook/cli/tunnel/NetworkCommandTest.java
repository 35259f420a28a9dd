package io.everbook.cli.tunnel;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.cli.Everbook;
import io.everbook.cli.support.SystemCommand;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class NetworkCommandTest {
    private static final String[] KEYS = {
        "hSDwCYkwp1R0i33ctD73Wg2/Og0mOBr066SpjqqbTmo=", "3p7bfXt9wbTTW2HC7OQ1Nz+DQ8hbeGdNrfx+FG+IK08=",
        "5jfMDRSFCXCjoYs/rU21/UJDf9AeGfgcHgFBhZdFi3c=", "lSFjO3dAQbCGWTCbN5HS5+3FAXQnsoOd0Dk3uMIn1Ec="};
    private static final String MEMBERS = "a=0@10.9.0.1:9000; b=1@10.9.0.2:9010; c=2@10.9.0.3:9000";
    private static final List<String> ENDPOINTS = List.of(
        "--endpoint", "a=198.51.100.1:51820", "--endpoint", "b=203.0.113.2:443", "--endpoint", "c=192.0.2.3:51820");
    private static final List<String> PUBLIC_KEYS =
        List.of("--key", "a=" + KEYS[0], "--key", "b=" + KEYS[1], "--key", "c=" + KEYS[2]);

    @TempDir
    private Path directory;
    private Path config;
    private String said;

    @BeforeEach
    void configure() throws IOException {
        config = configure(MEMBERS);
    }

    @Test
    void shouldSizeEachInterfaceForTheDatagramsOfItsHost() throws IOException {
        Files.writeString(config, Files.readString(config) + "\nsite.logMtu=8192\nsite.clientMtu=1200\n");
        final Path to = directory.resolve("net");

        assertThat(run(ENDPOINTS, List.of("--client", "desk=10.9.0.9", "--to", to.toString()))).as(said).isZero();

        assertThat(Files.readAllLines(to.resolve("a/everbook.conf"))).contains("MTU = 8220");
        assertThat(Files.readAllLines(to.resolve("desk/everbook.conf"))).contains("MTU = 1212");
    }

    @Test
    void shouldNotMakeTheStartOfTheTunnelWaitForAName() {
        assertThat(run(PUBLIC_KEYS, List.of("--site", "a", "--endpoint", "a=198.51.100.1:51820", "--endpoint",
            "b=b.example.com:443", "--endpoint", "c=[2001:db8::3]:51820"))).as(said).isZero();

        assertThat(said.lines().filter(line -> line.startsWith("Endpoint")))
            .containsExactly("Endpoint = [2001:db8::3]:51820");
        assertThat(said).contains("# Endpoint of " + KEYS[1] + ": b.example.com:443", "endpoint \"$name\" &");
    }

    @Test
    void shouldAdmitASiteThatTheConfigurationDoesNotListYet() {
        assertThat(run(ENDPOINTS, PUBLIC_KEYS, List.of("--members", MEMBERS + "; d=3@10.9.0.4:9020", "--site", "a",
            "--endpoint", "d=192.0.2.4:51820", "--key", "d=" + KEYS[3]))).as(said).isZero();

        assertThat(said).contains("AllowedIPs = 10.9.0.4/32", "saddr { 10.9.0.2, 10.9.0.3, 10.9.0.4 }", "9020, 9025");
    }

    @Test
    void shouldWriteWhatEachMachineNeedsAndNoSecret() throws IOException {
        final Path to = directory.resolve("net");

        assertThat(run(ENDPOINTS, PUBLIC_KEYS, List.of("--client", "desk=10.9.0.9", "--key", "desk=" + KEYS[3],
            "--allow", "10.20.0.0/16", "--to", to.toString()))).as(said).isZero();

        assertThat(to.resolve("b/everbook.conf")).hasContent("""
            # WireGuard configuration of b. The private key is in /etc/wireguard/everbook.key.
            # After a change, restart wg-quick@everbook. A reload would remove the key from the interface.
            [Interface]
            Address = 10.9.0.2/32
            # Fits site.logMtu and site.clientMtu. The network must carry 60 bytes more, or 80 over IPv6.
            MTU = 1404
            ListenPort = 443
            PreUp = nft -f /etc/wireguard/%%i.nft
            PostUp = wg set %%i private-key /etc/wireguard/%%i.key

            # a
            [Peer]
            PublicKey = %s
            Endpoint = 198.51.100.1:51820
            AllowedIPs = 10.9.0.1/32

            # c
            [Peer]
            PublicKey = %s
            Endpoint = 192.0.2.3:51820
            AllowedIPs = 10.9.0.3/32

            # desk
            [Peer]
            PublicKey = %s
            AllowedIPs = 10.9.0.9/32
            """.formatted(KEYS[0], KEYS[2], KEYS[3]));
        assertThat(to.resolve("b/everbook.nft")).hasContent("""
            # Filters UDP traffic to b. Loading this file again replaces the table.
            table inet everbook
            delete table inet everbook
            table inet everbook {
                chain input {
                    type filter hook input priority filter; policy accept;
                    iifname != "lo" ip daddr 10.9.0.2 meta l4proto udp jump site
                }
                chain site {
                    ct state established,related accept
                    iifname "everbook" ip saddr { 10.9.0.1, 10.9.0.3 } accept
                    iifname "everbook" udp dport { 7001, 7002, 9000, 9005, 9010, 9015 } accept
                    ip saddr { 10.20.0.0/16 } udp dport { 7001, 7002, 9000, 9005, 9010, 9015 } accept
                    counter drop
                }
            }
            """);
        assertThat(Files.readString(to.resolve("desk/everbook.conf")))
            .contains("\n# a\n", "\n# b\n", "\n# c\n").doesNotContain("ListenPort", "nft");
        assertThat(files(to)).containsExactly("a/everbook.conf", "a/everbook.nft", "b/everbook.conf", "b/everbook.nft",
            "c/everbook.conf", "c/everbook.nft", "desk/everbook.conf");
    }

    @Test
    @Tag(Suite.SYSTEM)
    void shouldBeUnderstoodByTheToolsThatReadIt() throws IOException {
        assumeTrue(SystemCommand.exists("nft") && SystemCommand.exists("wg-quick") && SystemCommand.isRoot(),
            "not held against nft and wg-quick: install nftables and wireguard-tools, and be root");
        final Path six = directory.resolve("six");
        final Path four = directory.resolve("four");
        assertThat(run(ENDPOINTS, List.of("--to", four.toString(), "--allow", "10.20.0.0/16"))).as(said).isZero();
        config = configure("a=0@[fd00::1]:9000; b=1@[fd00::2]:9000; c=2@[fd00::3]:9000");
        assertThat(run(ENDPOINTS, List.of("--to", six.toString(), "--allow", "fd01::/64"))).as(said).isZero();

        for (final Path root : List.of(four, six)) {
            SystemCommand.run("nft", "-c", "-f", root.resolve("a/everbook.nft").toString());
            assertThat(SystemCommand.run("wg-quick", "strip", root.resolve("a/everbook.conf").toString()))
                .contains("ListenPort = 51820", "AllowedIPs").doesNotContain("PostUp", "Address");
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldMakeKeysOnceAndKeepThemToTheirOwner() throws IOException {
        final Path to = directory.resolve("net");
        assertThat(run(ENDPOINTS, List.of("--to", to.toString()))).as(said).isZero();
        final Path key = to.resolve("a/everbook.key");
        final String made = Files.readString(key);
        assertThat(said).doesNotContain(made.strip());
        assertThat(Files.readString(to.resolve("b/everbook.conf"))).contains(TunnelKey.publicOf(made.strip()));
        for (final Path file : List.of(key, to.resolve("a/everbook.conf"), to.resolve("a/everbook.nft"))) {
            assertThat(permissions(file)).isEqualTo("rw-------");
        }
        assertThat(permissions(to)).isEqualTo("rwx------");
        assertThat(permissions(to.resolve("a"))).isEqualTo("rwx------");

        assertThat(run(ENDPOINTS, List.of("--to", to.toString(), "--client", "desk=10.9.0.9"))).as(said).isZero();
        assertThat(key).hasContent(made);
        assertThat(Files.readString(to.resolve("a/everbook.conf"))).contains("# desk");

        assertThat(run(ENDPOINTS, PUBLIC_KEYS, List.of("--to", to.toString()))).isEqualTo(2);
        assertThat(said).contains("does not match --key a");
        assertThat(key).hasContent(made);
    }

    @Test
    void shouldLeaveAConfigurationAloneThatHoldsAPrivateKey() throws IOException {
        final Path own = Files.createDirectories(directory.resolve("net/c")).resolve("everbook.conf");
        Files.writeString(own, "[Interface]\nPrivateKey = " + KEYS[3] + "\n");

        assertThat(run(ENDPOINTS, List.of("--to", directory.resolve("net").toString()))).isEqualTo(2);

        assertThat(said).contains("holds a private key and was not overwritten");
        assertThat(files(directory.resolve("net"))).containsExactly("c/everbook.conf");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldPrintOneSitesFilesForPeopleAndForPrograms() {
        assertThat(run(ENDPOINTS, PUBLIC_KEYS, List.of("--site", "a"))).as(said).isZero();
        assertThat(said).contains("### a: /etc/wireguard/everbook.conf", "table inet everbook").doesNotContain("### b");

        assertThat(run(ENDPOINTS, PUBLIC_KEYS, List.of("--site", "a", "--json"))).as(said).isZero();
        final JsonObject host =
            JsonParser.parseString(said).getAsJsonObject().getAsJsonArray("hosts").get(0).getAsJsonObject();
        assertThat(host.get("address").getAsString()).isEqualTo("10.9.0.1");
        assertThat(host.get("wireguard").getAsString()).contains("[Peer]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--site d            | --site: unknown name d; expected one of [a, b, c]",
        "--endpoint d=1.2.3.4:5 | --endpoint: unknown name d; expected one of [a, b, c]",
        "--endpoint a=one..example:5 | has neither an IP address nor a host name",
        "--endpoint a=10.9.0.1:5 | cluster.members uses the public address of a",
        "--client d=10.9.0.2 | d shares the address 10.9.0.2",
        "--client ../d=10.9.0.9 | '../d' is not a valid directory name",
        "--client d=desk     | --client d: 'desk' is not a valid IP address",
        "--client d=fd00::9  | addresses in the tunnel must be all IPv4 or all IPv6",
        "--allow 10.0.0.0/33 | '10.0.0.0/33' is not a valid network",
        "--client d=10.9.0.9 | no key for d: pass --key d=PUBLICKEY"})
    @Tag(Suite.MEDIUM)
    void shouldNameWhatIsWrong(final String options, final String message) {
        assertThat(run(ENDPOINTS, PUBLIC_KEYS, List.of(options.split(" ")))).isEqualTo(2);
        assertThat(said).contains(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "a=0@127.0.0.1:9000; b=1@10.9.0.2:9000 | at the loopback address",
        "a=0@10.9.0.1:9000; b=1@b.example:9000 | the name belongs in --endpoint",
        "a=0@10.9.0.1:9000; b=1@10.9.0.1:9010  | b shares the address",
        "0,a,1.2.3.4:1,10.9.0.1:2,10.9.0.1:3,10.9.0.1:4,10.9.0.1:5,10.9.0.1:6 | at several addresses"})
    @Tag(Suite.MEDIUM)
    void shouldNameMembersThatNoTunnelCanHave(final String members, final String message) throws IOException {
        config = configure(members);
        assertThat(run(ENDPOINTS, PUBLIC_KEYS)).isEqualTo(2);
        assertThat(said).contains(message);
    }

    @Test
    void shouldAskForAMissingEndpoint() {
        assertThat(run(ENDPOINTS.subList(0, 4), PUBLIC_KEYS)).isEqualTo(2);
        assertThat(said).contains("pass --endpoint c=ADDRESS:PORT");
    }

    private Path configure(final String members) throws IOException {
        final String self = members.contains("[") ? "[fd00::1]" : "10.9.0.1";
        return Files.writeString(directory.resolve("a.properties"), """
            site.name=a
            site.dir=%s
            site.aeronDir=unused
            cluster.members=%s
            cluster.secret=shared
            auth.1=%s
            readers.live=%s:7001
            readers.requests=%s:7002
            """.formatted(directory.resolve("site"), members, "0".repeat(64), self, self));
    }

    @SafeVarargs
    private int run(final List<String>... options) {
        final List<String> args = new ArrayList<>(List.of("network", "--config", config.toString()));
        for (final List<String> some : options) {
            args.addAll(some);
        }
        final StringWriter text = new StringWriter();
        final PrintWriter writer = new PrintWriter(text, true);
        final int exitCode =
            Everbook.commandLine().setOut(writer).setErr(writer).execute(args.toArray(String[]::new));
        said = text.toString();
        return exitCode;
    }

    private static List<String> files(final Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile).map(file -> root.relativize(file).toString()).sorted().toList();
        }
    }

    private static String permissions(final Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
