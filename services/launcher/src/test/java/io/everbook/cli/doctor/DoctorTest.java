package io.everbook.cli.doctor;

import io.everbook.site.SiteConfig;
import io.everbook.site.generation.Generation;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import static org.assertj.core.api.Assertions.assertThat;

/** Each planted fault is found with its cure, and nothing else is. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "it examines a Linux host")
class DoctorTest {
    private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(700);

    /** One site before its start, with a peer; a fault changes a field. */
    private static final class Setup extends Machine {
        private final int port = FreePorts.reserve(30);
        private final Map<String, Long> kernel = new HashMap<>(Map.of(
            "sys/net/core/rmem_max", 1L << 21, "sys/net/core/wmem_max", 1L << 21, "meminfo", 1L << 22));
        private final Path home = Path.of("target", "doctor-" + port).toAbsolutePath();
        private String host = "127.0.0.1";
        private String more = "";
        private String mode = "rw-------";
        private FarDoctor.Way way = FarDoctor.Way.SOUND;
        private Speed speed = new Speed(1_000_000, 1L << 30);
        private List<String> flags = List.of();
        private long disk = 1L << 40;
        private long memory = 1L << 40;
        private int takenPort;
        private boolean isLocked;

        Findings examine() throws IOException {
            final SiteConfig peers = SiteConfig.load(write("far", ""));
            final Path file = Files.setPosixFilePermissions(write("own", more), PosixFilePermissions.fromString(mode));
            Files.writeString(Files.createDirectories(home.resolve("site")).resolve("site.lock"),
                isLocked ? Long.toString(ProcessHandle.current().pid()) : "");
            final FarDoctor far = new FarDoctor(peers.members().get(1), peers, way);
            final DatagramSocket other = new DatagramSocket(takenPort, InetAddress.getLoopbackAddress());
            try (far; other) {
                return DoctorCommand.examine(file, this, WAIT_NS);
            }
        }

        Path write(final String name, final String lines) throws IOException {
            return Files.writeString(Files.createDirectories(home).resolve(name), """
                site.name=alpha
                site.member=0
                site.dir=%s
                site.aeronDir=/dev/shm/everbook-doctor
                cluster.members=alpha=0@%s:%d;beta=1@127.0.0.1:%d
                cluster.secret=doctors
                auth.1=%s
                """.formatted(home.resolve("site"), host, port, port + 10, "0".repeat(64)).lines()
                .filter(line -> !lines.startsWith(line.substring(0, line.indexOf('=') + 1)))
                .collect(Collectors.joining("\n", "", "\n" + lines.replace("HOME", home.toString()))));
        }

        @Override
        long kernel(final String file, final String line) {
            return kernel.get(file);
        }

        @Override
        long freeBytes(final Path directory) {
            return directory.startsWith("/dev/shm") ? memory : disk;
        }

        @Override
        boolean hasCompiler() {
            return false;
        }

        @Override
        List<String> missingFlags() {
            return flags;
        }

        @Override
        Speed speed(final Path directory) throws IOException {
            super.speed(directory);
            return speed;
        }
    }

    private record Fault(String check, String cure, Consumer<Setup> plant) {
    }

    private static final List<Fault> FAULTS = List.of(
        new Fault("address", "bring up the tunnel", it -> it.host = "192.0.2.1"),
        new Fault("ports", "ss -ulpn", it -> it.takenPort = it.port + 2),
        new Fault("site", "read its log", it -> it.isLocked = true),
        new Fault("reach", "start that site", it -> it.way = new FarDoctor.Way(0, 0, 0, 0)),
        new Fault("firewall", "everbook network", it -> it.way = new FarDoctor.Way(5, 2_000, 0, 0)),
        new Fault("mtu", "site.logMtu=1344", it -> it.way = new FarDoctor.Way(6, 1_352, 0, 0)),
        new Fault("mtu", "ip link set", it -> it.way = new FarDoctor.Way(6, 1_000, 0, 0)),
        new Fault("round-trip", "timers.profile=AUTO", it -> {
            it.more = "timers.profile=LAN";
            it.way = new FarDoctor.Way(6, 2_000, 30, 0);
        }),
        new Fault("clock", "chrony", it -> it.way = new FarDoctor.Way(6, 2_000, 0, -300)),
        new Fault("settings", "files identical", it -> it.more = "cluster.secret=another"),
        new Fault("settings", "files identical", it -> it.more = "cluster.members=alpha=0@127.0.0.1:"
            + (it.port + 1) + ";beta=1@127.0.0.1:" + (it.port + 10)),
        new Fault("receive-buffer", "sysctl -w net.core.rmem_max=2097152",
            it -> it.kernel.put("sys/net/core/rmem_max", 212_992L)),
        new Fault("send-buffer", "sysctl -w net.core.wmem_max=2097152",
            it -> it.kernel.put("sys/net/core/wmem_max", 212_992L)),
        new Fault("memory", "1024 MiB", it -> it.kernel.put("meminfo", 500_000L)),
        new Fault("jdk", "JVM flags: --add-opens=x", it -> it.flags = List.of("--add-opens=x")),
        new Fault("policies", "install the plug-in", it -> it.more = "engine.laterFees=ABSENT"),
        new Fault("compiler", "install a JDK", it -> it.more = "readers=outcomes"),
        new Fault("secret", "chmod o-r", it -> it.mode = "rw-r--r--"),
        new Fault("driver-directory", "site.aeronDir=/dev/shm/", it -> it.more = "site.aeronDir=HOME/aeron"),
        new Fault("driver-space", "--shm-size", it -> it.memory = 64 << 20),
        new Fault("directory", "on a disk", it -> it.more = "site.dir=/dev/shm/everbook-doctor-site"),
        new Fault("directory", "install -d", it -> it.more = "site.dir=HOME/far/site"),
        new Fault("sync", "local SSD", it -> it.speed = new Machine.Speed(80_000_000, 1L << 30)),
        new Fault("disk-speed", "local SSD", it -> it.speed = new Machine.Speed(1_000_000, 1L << 20)),
        new Fault("space", "journal archive", it -> it.disk = 1 << 20));

    /** Side by side, since each waits for its peer. */
    @Test
    @Tag(Suite.MEDIUM)
    void shouldFindEachFaultAloneAndNameItsCure() throws InterruptedException, ExecutionException {
        final ExecutorService doctors = Executors.newFixedThreadPool(5);
        final List<Future<Findings>> found = FAULTS.stream().map(fault -> doctors.submit(() -> {
            final Setup setup = new Setup();
            fault.plant().accept(setup);
            return setup.examine();
        })).toList();
        doctors.shutdown();
        for (int i = 0; i < FAULTS.size(); i++) {
            final Fault fault = FAULTS.get(i);
            assertThat(found.get(i).get().wrong()).as(fault.check()).singleElement().satisfies(finding -> {
                assertThat(finding.check()).isEqualTo(fault.check());
                assertThat(finding.cure()).contains(fault.cure());
            });
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldFindNothingWhereTwoDoctorsMeet() throws IOException {
        final Setup setup = new Setup();
        final Path own = setup.write("own", "");
        final Path far = Files.writeString(setup.home.resolve("far"), Files.readString(own)
            .replace("site.name=alpha", "site.name=beta").replace("site.member=0", "site.member=1"));
        for (final Path file : List.of(own, far)) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
        final CompletableFuture<Findings> there =
            CompletableFuture.supplyAsync(() -> DoctorCommand.examine(far, setup, 3 * WAIT_NS), Suite.NEW_THREAD);

        assertThat(List.of(DoctorCommand.examine(own, setup, 3 * WAIT_NS), there.join())).allSatisfy(findings -> {
            assertThat(findings.wrong()).isEmpty();
            assertThat(findings.all()).extracting(Findings.Finding::check).contains("firewall", "clock", "settings");
        });
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldGoByTheMembersThatReplacedThoseOfItsFile() throws IOException {
        final Setup setup = new Setup();
        final String beta = ";beta=1@127.0.0.1:" + (setup.port + 10);
        final String alpha = "alpha=0@127.0.0.1:" + setup.port;
        final Path site = Files.createDirectories(setup.home.resolve("site"));
        Files.writeString(site.resolve("sites"), "2 " + alpha + beta);
        Generation.planned(33, 0b11, 1, 1).write(site);
        setup.more = "cluster.members=" + alpha + ";gone=2@127.0.0.1:" + (setup.port + 20);
        try {
            final Findings findings = setup.examine();

            assertThat(findings.wrong()).isEmpty();
            assertThat(findings.all()).extracting(Findings.Finding::found).contains("beta has the same settings");
        } finally {
            IoUtil.delete(site.toFile(), false);
        }
    }

    @Test
    void shouldReadTheRealKernel() {
        assertThat(new Machine().kernel("meminfo", "MemAvailable:")).isPositive();
        assertThat(new Machine().kernel("sys/kernel/pid_max", "")).isGreaterThan(300);
        assertThat(new Machine().kernel("no-such-file", "")).isEqualTo(-1);
    }
}
