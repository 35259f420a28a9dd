package io.everbook.cli.tunnel;

import io.everbook.cli.Everbook;
import io.everbook.cli.support.SystemCommand;
import io.everbook.site.Deadline;
import io.everbook.site.Participants;
import io.everbook.site.TestCluster;
import io.everbook.testing.Suite;
import io.everbook.testing.Tools;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Sites that are known by host names, and an office behind a router that masquerades with random ports. Each is in a
 * network namespace, and the sites have no route to the office. Names come from a file, not from DNS.
 */
@Tag(Suite.SYSTEM)
class CloudAddressesTest {
    private static final String PREFIX = "everbook-" + ProcessHandle.current().pid() + "-0-";
    private static final List<String> HOSTS = List.of(PREFIX + "s0", PREFIX + "s1", PREFIX + "s2");
    private static final String ROUTER = PREFIX + "router";
    private static final String OFFICE = PREFIX + "office";
    private static final String PRIVATE = "192.168.50.2";
    private static final int SECONDS = 90;

    private final List<Process> started = new ArrayList<>();
    private final List<String> namespaces = new ArrayList<>();
    private final String[] addresses = {"10.77.0.1", "10.77.0.2", "10.77.0.3"};
    private String members;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private record Run(Process process, Path log) {
        String said() {
            try {
                return Files.readString(log);
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
        }

        void await(final String text) {
            Deadline.await(SECONDS, () -> text + " in " + log + ": " + said(), () -> said().contains(text));
        }

        boolean isLedBy(final String ids) {
            return said().matches("(?s).*leader=[" + ids + "] [^\n]*\n");
        }

        void awaitLeader(final String ids) {
            Deadline.await(SECONDS, () -> "a leader among " + ids + " in " + log, () -> isLedBy(ids));
        }

        void kill() {
            process.destroyForcibly().onExit().join();
        }
    }

    @BeforeEach
    void connect() throws IOException {
        assumeTrue(SystemCommand.isRoot(), "network namespaces need root");
        Tools.assumeInstalled("ip", "nft", "nsenter");
        for (final String namespace : List.of(HOSTS.get(0), HOSTS.get(1), HOSTS.get(2), ROUTER, OFFICE)) {
            SystemCommand.run("ip", "netns", "add", namespace);
            namespaces.add(namespace);
        }
        ip(ROUTER, "link add wan type bridge", "addr add 10.77.0.254/24 dev wan",
            "link add lan type veth peer name eth0 netns " + OFFICE, "addr add 192.168.50.1/24 dev lan",
            "link set wan up", "link set lan up");
        for (int i = 0; i < HOSTS.size(); i++) {
            ip(ROUTER, "link add s" + i + " type veth peer name eth0 netns " + HOSTS.get(i),
                "link set s" + i + " master wan up");
            ip(HOSTS.get(i), "link set lo up", "link set eth0 up", "addr add " + addresses[i] + "/24 dev eth0");
        }
        ip(OFFICE, "link set lo up", "link set eth0 up", "addr add " + PRIVATE + "/24 dev eth0",
            "route add 10.77.0.0/24 via 192.168.50.1");
        SystemCommand.feed("table ip nat {\nchain out {\ntype nat hook postrouting priority 100\n"
                + "iifname lan masquerade random\n}\n}\n",
            "nsenter", "--net=/run/netns/" + ROUTER, "sh", "-c", "echo 1 > /proc/sys/net/ipv4/ip_forward; nft -f -");
        Files.writeString(directory.resolve("key"), "1:" + TestCluster.PRIVATE_KEY);
    }

    @AfterEach
    void remove() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
        namespaces.forEach(namespace -> SystemCommand.run("ip", "netns", "del", namespace));
    }

    @Test
    void shouldServeCommandsFeedsAndAClientBehindNat() throws Exception {
        members = "s0=0@s0.test:9000";
        publishNames(1);
        final Run site = site(0, "readers=market-data,drop-copy", "readers.live=s0.test:9010",
            "readers.requests=s0.test:9011");
        site.await("READY ");

        final Run client = client();
        client.await("leader=0");
        client.kill();
        assertThat(inOffice("status", "--members", members, "--host", PRIVATE, "--credentials-file", key()))
            .contains("LEADER");
        inOffice("show", "instruments", "--members", members, "--host", PRIVATE, "--credentials-file", key());
        inOffice("market-data", "--live", "s0.test:9010", "--requests", "s0.test:9011", "--address", PRIVATE,
            "--seconds", "5");
        assertThat(site.said()).doesNotContain("ERROR");
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldFindAMemberAtItsNewAddressAndKeepAClientBehindNatThroughElections() throws Exception {
        members = "s0=0@s0.test:9000; s1=1@s1.test:9000; s2=2@s2.test:9000";
        publishNames(2);
        final Run[] sites = {site(0), site(1), null};
        sites[0].await("cannot resolve the host name s2.test");
        publishNames(3);
        sites[2] = site(2);
        Stream.of(sites).forEach(site -> site.await("READY "));
        final Run client = client();
        client.await("leader=");
        switchTo(0, client);

        sites[0].kill();
        client.awaitLeader("12");
        ip(HOSTS.get(0), "addr del " + addresses[0] + "/24 dev eth0", "addr add 10.77.0.11/24 dev eth0");
        addresses[0] = "10.77.0.11";
        publishNames(3);
        site(0).await("READY ");
        inOffice("status", "--config", config(0), "--host", PRIVATE, "--wait", "60");
        switchTo(0, client);
        assertThat(client.said()).as("a new leader has taken over the connection").containsPattern("changes=[1-9]");

        switchTo(1, client);
        publishNames(0);
        sites[2].await("stays in use");
        sites[1].kill();
        client.awaitLeader("02");
    }

    private void switchTo(final int site, final Run client) throws Exception {
        if (!client.isLedBy(Integer.toString(site))) {
            inOffice("switchover", "--config", config(0), "--host", PRIVATE, "--to", "s" + site);
        }
        client.awaitLeader(Integer.toString(site));
    }

    private void publishNames(final int count) throws IOException {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < count; i++) {
            text.append(addresses[i]).append(" s").append(i).append(".test\n");
        }
        Files.move(Files.writeString(directory.resolve("hosts.new"), text), directory.resolve("hosts"),
            StandardCopyOption.ATOMIC_MOVE);
    }

    private Run site(final int id, final String... more) throws IOException {
        final List<String> lines = new ArrayList<>(List.of("site.name=s" + id, "site.member=" + id, "site.warmUp=0",
            "site.dir=" + directory.resolve("s" + id), "site.aeronDir=" + directory.resolve("aeron" + id),
            "cluster.members=" + members, "cluster.secret=between sites", "cluster.leaders=ANY",
            "auth.1=" + Participants.digest(TestCluster.OPERATOR_SECRET) + "," + TestCluster.PUBLIC_KEY));
        lines.addAll(List.of(more));
        Files.write(Path.of(config(id)), lines);
        return start(HOSTS.get(id), Everbook.class, "site", "--config", config(id));
    }

    private String config(final int id) {
        return directory.resolve("s" + id + ".properties").toString();
    }

    private String key() {
        return directory.resolve("key").toString();
    }

    private Run client() throws IOException {
        return start(OFFICE, SteadyClient.class, members, PRIVATE, directory.resolve("aeron-client").toString());
    }

    private String inOffice(final String... command) throws IOException, InterruptedException {
        final Run run = start(OFFICE, Everbook.class, command);
        assertThat(run.process().waitFor(SECONDS, TimeUnit.SECONDS)).as(run::said).isTrue();
        assertThat(run.process().exitValue()).as(run::said).isZero();
        return run.said();
    }

    private Run start(final String namespace, final Class<?> main, final String... args) throws IOException {
        final List<String> command = new ArrayList<>(List.of("nsenter", "--net=/run/netns/" + namespace,
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
            "-XX:TieredStopAtLevel=1", "-Djdk.net.hosts.file=" + directory.resolve("hosts")));
        command.addAll(Suite.SITE_GC_FLAGS);
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(arg -> arg.startsWith("--") || arg.startsWith("-Dchronicle")).forEach(command::add);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(args));
        final Path log = directory.resolve(started.size() + ".log");
        final Process process =
            new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        started.add(process);
        return new Run(process, log);
    }

    private static void ip(final String namespace, final String... lines) {
        SystemCommand.feed(String.join("\n", lines) + "\n", "ip", "-n", namespace, "-batch", "-");
    }
}
