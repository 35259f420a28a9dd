package io.everbook.testkit.bench.scale;

import io.everbook.api.EverbookException;
import io.everbook.protocol.Side;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Workspace;

import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Builds an exchange of 20,000 instruments, 5 million funded accounts and 10 million resting orders, and measures its
 * memory and snapshot. A second process restarts the exchange from that snapshot. Both print lines {@code key=number}.
 */
final class LargeVenue {
    static final String NAME = "venue";

    private static final String BUILD = "build";
    private static final int MB = 1_000_000;

    private final Path directory;
    private final int instruments;
    private final int accounts;
    private final int orders;

    private LargeVenue(final Path directory, final double scale) {
        this.directory = directory;
        instruments = (int) Math.ceil(20_000 * scale);
        accounts = (int) Math.ceil(5_000_000 * scale);
        orders = (int) Math.ceil(10_000_000 * scale);
    }

    /** Runs both processes, and passes on each value as it is measured. */
    static void measure(final Workspace workspace, final double scale, final BiConsumer<String, Long> values)
        throws IOException {
        final JavaCommand java =
            new JavaCommand().flag("-XX:+UseSerialGC").flag("-Xmn32m").flag("-XX:MaxRAMPercentage=75");
        for (final String step : List.of(BUILD, "restart")) {
            final List<String> command =
                java.of(LargeVenue.class.getName(), step, workspace.site(NAME).toString(), Double.toString(scale));
            try (ChildProcess child = ChildProcess.start(step, command, workspace.logs(), line -> read(line, values))) {
                if (!child.awaitExit(TimeUnit.HOURS.toMillis(1)) || child.exitCode() != 0) {
                    throw new EverbookException("the venue's " + step + " did not finish: "
                        + Files.readString(workspace.logs().resolve(step + ".err")).strip());
                }
            }
        }
    }

    private static void read(final String line, final BiConsumer<String, Long> values) {
        if (line.matches("\\w+=-?\\d+")) {
            values.accept(line.split("=")[0], Long.valueOf(line.split("=")[1]));
        }
    }

    public static void main(final String[] args) throws IOException {
        ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> Runtime.getRuntime().halt(1));
        final LargeVenue venue = new LargeVenue(Path.of(args[1]), Double.parseDouble(args[2]));
        if (BUILD.equals(args[0])) {
            venue.build();
        } else {
            venue.restart();
        }
    }

    private ScaleExchange open() {
        return new ScaleExchange(directory, ScaleExchange.limits().spotRisk().maxAccounts(accounts).conclude());
    }

    private void build() throws IOException {
        try (ScaleExchange exchange = open()) {
            exchange.begin();
            stage(exchange, "instruments", instruments, exchange::list);
            stage(exchange, "accounts", accounts,
                i -> exchange.deposit(exchange.newAccount(), ScaleExchange.QUOTE_ASSET));
            stage(exchange, "orders", orders, i -> exchange.send(exchange.order(Side.BUY, 1)
                .instrument(1 + (int) exchange.random(instruments)).account(1 + (int) exchange.random(accounts))
                .limit(10_000 - exchange.random(200))));
            print("memoryMb", usedBytes() / MB);
            print("longestRecordCpuMs", (long) Math.ceil(ScaleResult.ms(exchange.timer().longestCpuNs())));
            print("longestRecordSequence", exchange.timer().longestSequence());
            print("longestRecordWallMs", TimeUnit.NANOSECONDS.toMillis(exchange.timer().longestWallNs()));
            print("largestRecordBytes", exchange.largestRecordBytes());
            print("hash", exchange.exchange().businessHash());
            final long startNs = System.nanoTime();
            print("snapshotBytes", Files.size(exchange.exchange().snapshot().join()));
            print("snapshotMs", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
            print("memoryWithSnapshotEngineMb", usedBytes() / MB);
        }
    }

    private void restart() {
        final long startNs = System.nanoTime();
        try (ScaleExchange exchange = open()) {
            print("restartMs", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
            print("memoryAfterRestartMb", usedBytes() / MB);
            print("hashAfterRestart", exchange.exchange().businessHash());
        }
    }

    private static void stage(final ScaleExchange exchange, final String name, final int count, final IntConsumer add) {
        final long before = usedBytes();
        exchange.timer().start();
        IntStream.rangeClosed(1, count).forEach(add);
        print(name, count);
        print(name + "Mb", (usedBytes() - before) / MB);
    }

    /** Live heap and direct buffers. The journal's mapped files are page cache, and are not counted. */
    private static long usedBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()
            + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> "direct".equals(pool.getName())).mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
    }

    private static void print(final String key, final long value) {
        System.out.println(key + '=' + value);
    }
}
