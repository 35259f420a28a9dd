package io.everbook.jmh.pipeline;

import exchange.core2.core.common.CoreWaitStrategy;
import exchange.core2.core.common.config.ExchangeConfiguration;
import exchange.core2.core.common.config.InitialStateConfiguration;
import exchange.core2.core.common.config.OrdersProcessingConfiguration;
import exchange.core2.core.common.config.PerformanceConfiguration;
import exchange.core2.core.common.config.SerializationConfiguration;
import exchange.core2.core.processors.journaling.DiskSerializationProcessor;
import exchange.core2.core.processors.journaling.DiskSerializationProcessorConfiguration;
import io.everbook.api.EverbookException;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A configuration of exchange-core. It has one matching engine and one risk engine, as in that project's own benchmarks
 * of a single instrument.
 *
 * @param waiting how the threads wait for each other.
 * @param ring the capacity of the ring buffer, in commands.
 * @param group the most commands before the risk engine waits for the matching engine and settles their trades.
 * @param cpus where the threads run.
 */
record PeerSetting(CoreWaitStrategy waiting, int ring, int group, Cpus cpus) {
    /** The sizes of exchange-core's {@code PerfThroughputJournaling}, without a core for each thread. */
    static final PeerSetting STANDARD = new PeerSetting(CoreWaitStrategy.YIELDING, 32_768, 1_536, Cpus.ALL);

    private static final Pattern FORMAT =
        Pattern.compile("(BUSY_SPIN|YIELDING|BLOCKING):(\\d{4,7}):([1-9]\\d{0,6}):(ALL|ONE|PINNED)");
    /** Five stages and the sender. */
    private static final int THREADS = 6;
    private static final int LATENCY_GROUP = 256;

    enum Cpus {
        /** The operating system schedules the threads. */
        ALL,
        /** All threads and the sender share one CPU, so that no other CPU spins while it has no work. */
        ONE,
        /** Each stage has its own CPU. */
        PINNED
    }

    /**
     * Returns the settings that are worth trying on a machine. The pinned ones are those of the authors. With fewer
     * CPUs than threads, large groups are much faster, because the risk engine spins at the end of each group.
     */
    static List<PeerSetting> candidates(final int processors) {
        return Stream.of("YIELDING:262144:65536:ONE", "YIELDING:262144:65536:ALL", "YIELDING:65536:16384:ONE",
                "YIELDING:65536:16384:ALL", "BLOCKING:262144:65536:ALL", STANDARD.toString(),
                "BUSY_SPIN:32768:1536:PINNED", "BUSY_SPIN:32768:256:PINNED")
            .map(PeerSetting::parse).filter(setting -> setting.cpus != Cpus.PINNED || processors >= THREADS).toList();
    }

    static PeerSetting parse(final String text) {
        final Matcher parts = FORMAT.matcher(text);
        if (parts.matches()) {
            final int ring = Integer.parseInt(parts.group(2));
            final int group = Integer.parseInt(parts.group(3));
            if (Integer.bitCount(ring) == 1 && ring >= 1_024 && group <= ring / 4) {
                return new PeerSetting(
                    CoreWaitStrategy.valueOf(parts.group(1)), ring, group, Cpus.valueOf(parts.group(4)));
            }
        }
        throw new EverbookException("--peer must be WAIT:RING:GROUP:CPUS, not " + text + "; WAIT is BUSY_SPIN, YIELDING"
            + " or BLOCKING, RING is a power of two from 1024 to 8388608, GROUP is from 1 to a quarter of RING, and"
            + " CPUS is ALL, ONE or PINNED");
    }

    ExchangeConfiguration configuration(final Path directory) {
        final var performance = group <= LATENCY_GROUP
            ? PerformanceConfiguration.latencyPerformanceBuilder()
            : PerformanceConfiguration.throughputPerformanceBuilder();
        if (cpus != Cpus.PINNED) {
            performance.threadFactory(Thread::new);
        }
        return ExchangeConfiguration.defaultBuilder()
            .performanceCfg(performance.waitStrategy(waiting).ringBufferSize(ring).msgsInGroupLimit(group)
                .matchingEnginesNum(1).riskEnginesNum(1).build())
            .ordersProcessingCfg(new OrdersProcessingConfiguration(
                OrdersProcessingConfiguration.RiskProcessingMode.FULL_PER_CURRENCY,
                OrdersProcessingConfiguration.MarginTradingMode.MARGIN_TRADING_DISABLED))
            .initStateCfg(InitialStateConfiguration.cleanStartJournaling("bench"))
            .serializationCfg(new SerializationConfiguration(
                true, exchange -> new DiskSerializationProcessor(exchange, journal(directory))))
            .build();
    }

    private static DiskSerializationProcessorConfiguration journal(final Path directory) {
        final var defaults = DiskSerializationProcessorConfiguration.createDefaultConfig();
        return new DiskSerializationProcessorConfiguration(
            directory.toString(), defaults.getSnapshotLz4CompressorFactory(), defaults.getJournalFileMaxSize(),
            defaults.getJournalBufferSize(), defaults.getJournalBatchCompressThreshold(),
            defaults.getJournalLz4CompressorFactory());
    }

    @Override
    public String toString() {
        return waiting + ":" + ring + ":" + group + ":" + cpus;
    }
}
