package io.everbook.testkit.bench.support;

import io.everbook.cli.support.Report;
import io.everbook.journal.Platform;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Describes the machine, the JDK and the commit, which every benchmark report includes. */
public final class Machine {
    private static final Path CPU_INFO = Platform.proc("cpuinfo");
    private static final String UNKNOWN = "unknown";

    private Machine() {
    }

    /** Adds the fields {@code machine}, {@code jdk} and {@code commit} to a report. */
    public static void describe(final Report report) {
        final Map<String, String> facts = facts();
        facts.forEach(report::field);
        report.line("%s; %s; commit %s", facts.values().toArray());
    }

    /** {@return the fields of {@link #describe}, by name} */
    public static Map<String, String> facts() {
        final Map<String, String> facts = new LinkedHashMap<>();
        facts.put("machine", Runtime.getRuntime().availableProcessors() + " × " + processor() + ", "
            + System.getProperty("os.name") + ' ' + System.getProperty("os.version"));
        facts.put("jdk", System.getProperty("java.vm.vendor") + ' ' + Runtime.version());
        facts.put("commit", commit());
        return facts;
    }

    private static String processor() {
        return Platform.lines(CPU_INFO).stream().filter(line -> line.startsWith("model name")).findFirst()
            .map(line -> line.substring(line.indexOf(':') + 1).trim()).orElse(System.getProperty("os.arch"));
    }

    private static String commit() {
        try {
            final Path classes =
                Path.of(Machine.class.getProtectionDomain().getCodeSource().getLocation().getPath()).getParent();
            final Process git = new ProcessBuilder("git", "-C", classes.toString(), "describe", "--always", "--dirty")
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
            final String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).trim();
            return git.waitFor() == 0 ? output : UNKNOWN;
        } catch (final IOException e) {
            return UNKNOWN;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return UNKNOWN;
        }
    }
}
