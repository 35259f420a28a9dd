package io.everbook.testkit.measure;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.journal.JournalCompare;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Workspace;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Compares the sites' journals in a separate process that does not have the engine on its class path. */
public final class JournalComparison {
    private static final String NAME = "journal-comparison";
    private static final long TIMEOUT_MS = 30_000;
    private final Workspace workspace;

    /** Prepares the comparison. */
    public JournalComparison(final Workspace workspace) {
        this.workspace = workspace;
    }

    /**
     * Compares the journals. A killed site may have additional records after the last common one, such as a site report
     * that was committed just before the kill.
     *
     * @param upTo the sequence that every journal must reach.
     * @return a description of the difference, or null if the common records are equal.
     */
    public String difference(final List<String> sites, final long upTo) {
        final List<String> output = new CopyOnWriteArrayList<>();
        final String classPath = new EngineFreeClassPath(workspace.configuration("class-path")).make();
        final ChildProcess process = ChildProcess.start(NAME, new JavaCommand().classPath(classPath).of(
            JournalCompare.class.getName(),
            sites.stream().map(site -> workspace.journal(site).toString()).toArray(String[]::new)),
            workspace.logs(), output::add);
        final boolean ended = process.awaitExit(TIMEOUT_MS);
        process.close();
        if (!ended) {
            return "the comparison timed out";
        }
        return process.exitCode() == 0 || isPrefix(output, upTo)
            ? null : "exit code " + process.exitCode() + " " + output + ", see " + workspace.logs();
    }

    private static boolean isPrefix(final List<String> output, final long upTo) {
        if (output.isEmpty() || !output.get(output.size() - 1).startsWith("{")) {
            return false;
        }
        final JsonObject result = JsonParser.parseString(output.get(output.size() - 1)).getAsJsonObject();
        return result.get("prefixEqual").getAsBoolean() && result.get("records").getAsLong() >= upTo;
    }
}
