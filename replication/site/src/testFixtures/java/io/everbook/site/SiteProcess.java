package io.everbook.site;

import io.everbook.testing.Suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A site in a process of its own, with the flags of this process; its output is kept in files.
 */
public final class SiteProcess {
    private final Process process;
    private final Path out;
    private final Path err;

    private SiteProcess(final Process process, final Path out, final Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    /**
     * Starts one.
     *
     * @param logs where its output goes.
     * @param name of its files, unique for every start.
     * @param args of {@link TestSiteMain}.
     * @return the process.
     */
    public static SiteProcess start(final Path logs, final String name, final List<String> args) {
        return start(TestSiteMain.class, logs, name, args);
    }

    /**
     * Starts another program the same way.
     *
     * @param main to run.
     * @param logs where its output goes.
     * @param name of its files, unique for every start.
     * @param args of it.
     * @return the process.
     */
    public static SiteProcess start(
        final Class<?> main, final Path logs, final String name, final List<String> args) {
        final List<String> words = new ArrayList<>(SharedClasses.flags());
        words.add(main.getName());
        words.addAll(args);
        return java(logs, name, words);
    }

    static SiteProcess java(final Path logs, final String name, final List<String> words) {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // Most of these processes end before the optimising compiler pays off, and up to five share a small machine.
        // Unlike the launcher, they keep Agrona's bounds checks, which find missing validation.
        command.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:CompileThresholdScaling=3"));
        command.addAll(Suite.SITE_GC_FLAGS);
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(arg -> arg.startsWith("--") || arg.startsWith("-Dchronicle") || arg.startsWith("-Dagrona"))
            .forEach(command::add);
        command.addAll(words);
        try {
            Files.createDirectories(logs);
            final Path out = logs.resolve(name + ".out");
            final Path err = logs.resolve(name + ".err");
            return new SiteProcess(new ProcessBuilder(command)
                .redirectOutput(out.toFile()).redirectError(err.toFile()).start(), out, err);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * Kills it, as kill -9 does, and waits until it is gone.
     */
    public void kill() {
        process.destroyForcibly();
        awaitExit(10);
    }

    /**
     * Sends it a signal.
     *
     * @param name such as STOP or CONT.
     */
    public void signal(final String name) {
        try {
            new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start().waitFor();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Its memory that no file stands behind: heap, stacks and buffers.
     *
     * @return bytes.
     */
    public long privateBytes() {
        return read(Path.of("/proc", Long.toString(process.pid()), "status")).lines()
            .filter(line -> line.startsWith("RssAnon:"))
            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10).sum();
    }

    /**
     * Asks it to end, as SIGTERM does.
     */
    public void terminate() {
        process.destroy();
    }

    /**
     * Waits for its end.
     *
     * @param seconds at most.
     * @return the exit status.
     */
    public int awaitExit(final long seconds) {
        try {
            if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
                throw new AssertionError("process " + process.pid() + " still runs after " + seconds + " s: " + tail());
            }
            return process.exitValue();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new AssertionError(ex);
        }
    }

    /**
     * Whether it runs.
     *
     * @return true if so.
     */
    public boolean isAlive() {
        return process.isAlive();
    }

    long pid() {
        return process.pid();
    }

    /**
     * Its standard output so far.
     *
     * @return the text.
     */
    public String out() {
        return read(out);
    }

    /**
     * Its error output so far.
     *
     * @return the text.
     */
    public String err() {
        return read(err);
    }

    /**
     * The newest role it told.
     *
     * @return such as LEADER; empty before the first.
     */
    public String role() {
        String role = "";
        for (final String line : out().split("\n")) {
            final int at = line.indexOf(" role=");
            if (line.startsWith("SITE ") && at > 0) {
                role = line.substring(at + " role=".length()).split(" ")[0];
            }
        }
        return role;
    }

    /**
     * Whether it has led or followed since its start.
     *
     * @return true if so.
     */
    public boolean isReady() {
        return out().contains("READY ");
    }

    /**
     * What it said, for a failed assertion.
     *
     * @return the end of both outputs.
     */
    public String tail() {
        return end(out()) + "\n--- " + err + "\n" + end(err());
    }

    private static String end(final String text) {
        return text.substring(Math.max(0, text.length() - 4_000));
    }

    private static String read(final Path file) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
