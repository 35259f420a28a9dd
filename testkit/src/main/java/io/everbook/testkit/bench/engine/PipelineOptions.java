package io.everbook.testkit.bench.engine;

import io.everbook.api.Durability;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.List;

/** The options of {@code bench pipeline}, which the command and its child process share. */
public final class PipelineOptions {
    /** Bounds the memory and the journal of a latency round at a high rate. */
    private static final int MAX_LATENCY_COMMANDS = 20_000_000;

    @Option(names = "--flow", paramLabel = "NAME", defaultValue = FlowFiles.TRADING,
        description = "Flow to run: trading, goog, or another flow of 'bench engine' for one book (default:"
            + " ${DEFAULT-VALUE}).")
    private String flow;

    @Mixin
    private FlowFiles files;

    @Option(names = "--dir", paramLabel = "DIR", defaultValue = "${sys:java.io.tmpdir}",
        description = "Directory on the disk to measure, for temporary journals (default: the temporary directory).")
    private Path directory;

    @Option(names = "--durability", paramLabel = "LEVEL", defaultValue = "PROCESS",
        description = "PROCESS: neither exchange waits for the disk. DISK: both sync their journals before they"
            + " respond. Default: ${DEFAULT-VALUE}.")
    private Durability durability;

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "5",
        description = "Number of measured rounds (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--commands", paramLabel = "N", defaultValue = "1000000",
        description = "Commands in a round of throughput; exchange-core's round of latency has a tenth as many"
            + " (default: ${DEFAULT-VALUE}).")
    private int commands;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "100000",
        description = "Commands per second at which latency is measured, or 0 to skip that (default:"
            + " ${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--latency-seconds", paramLabel = "N", defaultValue = "60",
        description = "Duration of each latency run of Everbook and of the idle loop, which is split over the rounds."
            + " A round ends after 20 million commands at the latest (default: ${DEFAULT-VALUE}).")
    private int latencySeconds;

    @Option(names = "--resting", paramLabel = "N", defaultValue = "0",
        description = "Measure Everbook's latency only as a venue with this many further resting orders, also in the"
            + " other build.")
    private int resting;

    @Option(names = "--against", paramLabel = "JAR",
        description = "Also measure single calls of another build's everbook.jar, and report the ratios to it.")
    private Path against;

    @Option(names = "--peer", split = ",", paramLabel = "SETTING",
        description = "Settings of exchange-core to try, each as WAIT:RING:GROUP:CPUS, for example"
            + " 'YIELDING:32768:1536:ALL'. Default: a selection for this machine.")
    private List<String> peer;

    @Option(names = "--alone", description = "Measure only Everbook, for example under a profiler.")
    private boolean alone;

    public PipelineOptions() {
    }

    /** {@return the name of the flow} */
    public String flow() {
        return flow;
    }

    /** {@return the file of a recorded flow, or the name of a generated one} */
    public String source() {
        return files.find(flow);
    }

    /** {@return the directory in which the journals' directories are created} */
    public Path directory() {
        return directory;
    }

    /** {@return how durable a command is on both sides when its response arrives} */
    public Durability durability() {
        return durability;
    }

    /** {@return the number of measured rounds} */
    public int rounds() {
        return rounds;
    }

    /** {@return the number of commands in a round of throughput} */
    public int commands() {
        return commands;
    }

    /** {@return the commands per second in a round of latency, or 0 if there are no such rounds} */
    public int rate() {
        return rate;
    }

    /** {@return the duration of one latency run of Everbook, over all rounds} */
    public int latencySeconds() {
        return latencySeconds;
    }

    /** {@return the number of commands in one of Everbook's rounds of latency} */
    public int latencyCommands() {
        return (int) Math.max(1, Math.min((long) rate * latencySeconds / rounds, MAX_LATENCY_COMMANDS));
    }

    /** {@return the further resting orders of the venue whose latency is measured, or 0 for the usual variants} */
    public int resting() {
        return resting;
    }

    /** {@return the everbook.jar of another build to compare with, or null} */
    public Path against() {
        return against;
    }

    /** {@return the settings of exchange-core to try, or an empty list for the default selection} */
    public List<String> peer() {
        return peer == null ? List.of() : peer;
    }

    /** {@return whether only Everbook is measured} */
    public boolean alone() {
        return alone;
    }
}
