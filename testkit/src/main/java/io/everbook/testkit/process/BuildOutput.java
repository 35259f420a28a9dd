package io.everbook.testkit.process;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Build output that is not shipped in a jar: components with injected bugs, the reference engine, and the benchmarks
 * with the libraries that they compare against. Commands that need these classes run them in a child process.
 */
public enum BuildOutput {
    ENGINE("../../matching-engine/engine/target/test-classes"),
    /** The test classes of the test kit, with this launcher's commands. */
    REPLICATION("../../testkit/target/test-classes"),
    BENCHMARKS("../../jmh/target/benchmarks.jar");

    private final List<String> besideTheJar;

    BuildOutput(final String... besideTheJar) {
        this.besideTheJar = List.of(besideTheJar);
    }

    /**
     * Runs one of these classes in a child process that inherits standard input and output.
     *
     * @param arguments the program arguments.
     * @return the exit code.
     */
    public int run(final String main, final List<String> arguments) {
        try {
            return exitCode(builder(main, arguments).inheritIO().start());
        } catch (final IOException e) {
            throw new EverbookException("cannot start " + main + ": " + e.getMessage(), e);
        }
    }

    /**
     * Runs one of these classes in a child process and waits for it to exit.
     *
     * @param arguments the program arguments.
     * @param onLine receives each line of standard output.
     * @param flags additional JVM options.
     */
    public int run(
        final String main, final List<String> arguments, final Consumer<String> onLine, final String... flags) {
        try {
            final Process process =
                builder(main, arguments, flags).redirectError(ProcessBuilder.Redirect.INHERIT).start();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(process)));
            process.inputReader(StandardCharsets.UTF_8).lines().forEach(onLine);
            return waitFor(process);
        } catch (final IOException e) {
            throw new EverbookException("cannot start " + main + ": " + e.getMessage(), e);
        }
    }

    /** Returns the locations relative to the directory of the jar. */
    List<String> locations() {
        return besideTheJar;
    }

    private ProcessBuilder builder(final String main, final List<String> arguments, final String... flags) {
        final JavaCommand java = addTo(new JavaCommand())
            .flag("-Deverbook.terminal=" + Boolean.getBoolean("everbook.terminal"));
        List.of(flags).forEach(java::flag);
        return new ProcessBuilder(java.of(main, arguments.toArray(String[]::new)));
    }

    private static int exitCode(final Process process) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(process)));
        return waitFor(process);
    }

    private static int waitFor(final Process process) {
        try {
            return process.waitFor();
        } catch (final InterruptedException e) {
            end(process);
            return ExitCode.NOT_ABLE;
        }
    }

    private static void end(final Process process) {
        process.destroy();
        try {
            process.waitFor(10, TimeUnit.SECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Puts these classes first on a class path. They come from the build that produced this process's jar.
     *
     * @param java the command line.
     * @return the same command line.
     * @throws EverbookException if the build is not there.
     */
    public JavaCommand addTo(final JavaCommand java) {
        final Path jar = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of).filter(Files::isRegularFile).findFirst().orElse(Path.of("none")).toAbsolutePath();
        for (final String directory : besideTheJar) {
            final Path classes = jar.resolveSibling(directory).normalize();
            if (!Files.exists(classes)) {
                throw new EverbookException("no classes at " + classes + "; build with mvn package first");
            }
            java.classPathFirst(classes);
        }
        return java;
    }
}
