package io.everbook.testkit.bench.engine;

import io.everbook.cli.support.OptionRange;
import io.everbook.cli.support.Report;
import io.everbook.testkit.process.BuildOutput;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.concurrent.Callable;

/**
 * Implements {@code everbook bench pipeline}. It checks the options and passes them to a child process, because only
 * the benchmarks' jar contains exchange-core.
 */
@Command(
    name = "pipeline",
    description = "Compare the embedded exchange with exchange-core's whole pipeline, both with risk checks and a"
        + " journal. Exits with 1 if their trades differ.")
public final class PipelineBenchCommand implements Callable<Integer> {
    private static final String MAIN = "io.everbook.jmh.pipeline.PipelineBenchmark";

    @Spec
    private CommandSpec spec;

    /** Declares {@code --json}. The child process writes the report. */
    @Mixin
    private Report report;

    @Mixin
    private PipelineOptions options;

    public PipelineBenchCommand() {
    }

    @Override
    public Integer call() {
        OptionRange.positive(spec, "--rounds");
        OptionRange.positive(spec, "--latency-seconds");
        OptionRange.within(spec, 200_000, 100_000_000, "--commands");
        OptionRange.within(spec, 0, 100_000_000, "--rate");
        OptionRange.within(spec, 0, 2_000_000, "--resting");
        options.source();
        final List<String> arguments = spec.root().commandLine().getParseResult().expandedArgs();
        return BuildOutput.BENCHMARKS.run(MAIN, arguments.subList(arguments.indexOf(spec.name()) + 1, arguments.size()),
            spec.commandLine().getOut()::println, EngineBenchmark.FLAGS.toArray(String[]::new));
    }
}
