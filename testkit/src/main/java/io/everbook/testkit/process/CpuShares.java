package io.everbook.testkit.process;

import io.everbook.api.EverbookException;
import io.everbook.journal.Platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives each simulated host an equal share of the CPUs, so that a noisy neighbour slows down only its own host. Each
 * host gets a control group (version 1 or 2) named {@code everbook-PID-HOST}, with eight times the weight of other work
 * on the machine. Without control groups, hosts compete as ordinary processes; see {@link #unavailable}. Thread-safe.
 */
public final class CpuShares implements AutoCloseable {
    private static final List<Path> VERSION_1 =
        List.of(Platform.sys("fs/cgroup/cpu"), Platform.sys("fs/cgroup/cpu,cpuacct"));
    private static final Path VERSION_2 = Platform.sys("fs/cgroup");
    private static final Map<String, String> WEIGHTS = Map.of("cpu.shares", "8192", "cpu.weight", "800");
    private static final int PERIOD_US = 10_000;
    private static final Pattern NAME = Pattern.compile("everbook-(\\d+)-.*");
    private static final String MEMBERS = "cgroup.procs";
    private static final String JOIN = "echo $$ > \"$0\" && exec \"$@\"";
    private final String prefix = "everbook-" + ProcessHandle.current().pid() + "-";
    private final Path parent;

    /** Removes the control groups that dead processes left behind. */
    public CpuShares() {
        this(true);
    }

    /**
     * Creates the shares, or an instance that does nothing.
     *
     * @param isWanted false to let hosts compete as ordinary processes.
     */
    public CpuShares(final boolean isWanted) {
        parent = isWanted ? parent() : null;
        if (parent != null) {
            remove(CpuShares::isLeftover);
        }
    }

    /** {@return why this host cannot provide equal shares, or null if it can} */
    public static String unavailable() {
        return parent() != null ? null
            : "this process cannot create a CPU control group under " + VERSION_2;
    }

    /**
     * The command line that runs a command within a host's share, under the same process id.
     *
     * @param command and its arguments.
     * @return the command line; without control groups the command alone.
     */
    public List<String> inside(final String host, final List<String> command) {
        if (parent == null) {
            return command;
        }
        final List<String> line =
            new ArrayList<>(List.of("sh", "-c", JOIN, group(host).resolve(MEMBERS).toString()));
        line.addAll(command);
        return line;
    }

    /** Moves this process into a host's share. */
    public void join(final String host) {
        if (parent != null) {
            write(group(host).resolve(MEMBERS), Long.toString(ProcessHandle.current().pid()));
        }
    }

    /**
     * Limits a host to half of the CPUs. With only a share, it could take all idle CPU time and then delay the other
     * hosts, which a separate machine cannot do.
     */
    public void confine(final String host) {
        limit(host, Math.max(1, Runtime.getRuntime().availableProcessors() / 2) * PERIOD_US);
    }

    /** Removes the limit that {@link #confine} set. */
    public void release(final String host) {
        limit(host, 0);
    }

    /** {@return the same hosts, which run their commands within their shares} */
    public Hosts on(final Hosts hosts) {
        return new SharedHosts(hosts, this);
    }

    private void limit(final String host, final int quotaUs) {
        if (parent == null) {
            return;
        }
        final Path group = group(host);
        if (Files.exists(group.resolve("cpu.max"))) {
            write(group.resolve("cpu.max"), (quotaUs > 0 ? quotaUs : "max") + " " + PERIOD_US);
        } else if (Files.exists(group.resolve("cpu.cfs_quota_us"))) {
            write(group.resolve("cpu.cfs_period_us"), Integer.toString(PERIOD_US));
            write(group.resolve("cpu.cfs_quota_us"), Integer.toString(quotaUs > 0 ? quotaUs : -1));
        }
    }

    /** Removes the control groups. Stop all other processes inside them first. Idempotent. */
    @Override
    public void close() {
        if (parent != null) {
            write(parent.resolve(MEMBERS), Long.toString(ProcessHandle.current().pid()));
            remove(name -> name.startsWith(prefix));
        }
    }

    private void remove(final Predicate<String> names) {
        try (Stream<Path> groups = Files.list(parent)) {
            groups.filter(group -> names.test(group.getFileName().toString())).forEach(CpuShares::remove);
        } catch (final IOException e) {
            throw new EverbookException("cannot list " + parent, e);
        }
    }

    private static boolean isLeftover(final String name) {
        final Matcher matcher = NAME.matcher(name);
        return matcher.matches() && ProcessHandle.of(Long.parseLong(matcher.group(1))).isEmpty();
    }

    private Path group(final String host) {
        final Path group = parent.resolve(prefix + host);
        if (group.toFile().mkdir()) {
            WEIGHTS.forEach((file, weight) -> {
                if (Files.exists(group.resolve(file))) {
                    write(group.resolve(file), weight);
                }
            });
        }
        return group;
    }

    private static void write(final Path file, final String text) {
        try {
            Files.writeString(file, text, StandardOpenOption.WRITE);
        } catch (final IOException e) {
            throw new EverbookException("cannot write " + text + " to " + file, e);
        }
    }

    private static Path parent() {
        return Stream.concat(VERSION_1.stream(), Stream.of(VERSION_2)).filter(CpuShares::sharesProcessors)
            .findFirst().orElse(null);
    }

    /** Whether a group that is made there has a weight of its own. */
    private static boolean sharesProcessors(final Path parent) {
        final Path probe = parent.resolve("everbook-probe-" + ProcessHandle.current().pid());
        try {
            Files.createDirectory(probe);
            return WEIGHTS.keySet().stream().anyMatch(file -> Files.exists(probe.resolve(file)));
        } catch (final IOException e) {
            return false;
        } finally {
            remove(probe);
        }
    }

    /** Fails while a process is inside still, which does no harm. */
    private static boolean remove(final Path group) {
        return group.toFile().delete();
    }

    private record SharedHosts(Hosts network, CpuShares shares) implements Hosts {
        @Override
        public String address(final String name) {
            return network.address(name);
        }

        @Override
        public String attackerAddress(final String name) {
            return network.attackerAddress(name);
        }

        @Override
        public List<String> inside(final String name, final List<String> command) {
            return shares.inside(name, network.inside(name, command));
        }
    }
}
