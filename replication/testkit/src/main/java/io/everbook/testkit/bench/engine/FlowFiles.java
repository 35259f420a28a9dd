package io.everbook.testkit.bench.engine;

import io.everbook.api.EverbookException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Finds the order flows of the benchmarks by name.
 */
public final class FlowFiles {
    /** The end of the name of a file with the orders of a real market. */
    public static final String MARKET_SUFFIX = "-orders.csv.gz";

    private static final Pattern GENERATED = Pattern.compile("wide|(resting|levels|instruments)-[1-9]\\d{0,6}");

    private FlowFiles() {
    }

    /**
     * Finds a flow in the directory that {@code EVERBOOK_DATA} names.
     *
     * @param flow the name of the flow.
     * @return the file of a recorded flow, or the name of a generated one.
     * @throws EverbookException if the file is missing.
     */
    public static String find(final String flow) {
        return find(Path.of(System.getenv().getOrDefault("EVERBOOK_DATA", "../shared/data")), flow);
    }

    static String find(final Path data, final String flow) {
        if (GENERATED.matcher(flow).matches()) {
            return flow;
        }
        final Path file =
            data.resolve("goog".equals(flow) ? "goog-2012-06-21" + MARKET_SUFFIX : "flow/" + flow + ".csv.gz");
        if (!Files.isReadable(file)) {
            throw new EverbookException("there is no recorded flow " + file.toAbsolutePath().normalize()
                + "; set the directory with --data or EVERBOOK_DATA, or use the generated flow 'wide'");
        }
        return file.toString();
    }
}
