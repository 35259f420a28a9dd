package io.everbook.testkit.bench.engine;

import io.everbook.api.EverbookException;
import picocli.CommandLine.Option;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the order flows of the benchmarks by name. It also declares the option {@code --data}. */
public final class FlowFiles {
    /** The end of the name of a file with the orders of a real market. */
    public static final String MARKET_SUFFIX = "-orders.csv.gz";
    /** The name of the generated flow that trades often. */
    public static final String TRADING = "trading";

    private static final Path BESIDE_THE_CHECKOUT = Path.of("../shared/data");
    private static final Pattern GENERATED =
        Pattern.compile(TRADING + "|wide|(resting|levels|instruments)-[1-9]\\d{0,6}");

    @Option(names = "--data", paramLabel = "DIR",
        description = "Directory of the recorded flows (default: the environment variable EVERBOOK_DATA). Its file"
            + " flow/trading.csv.gz, if there is one, replaces the generated flow trading.")
    private Path data = Optional.ofNullable(System.getenv("EVERBOOK_DATA")).map(Path::of).orElse(null);

    /** Creates a finder for the directory that {@code EVERBOOK_DATA} names. */
    public FlowFiles() {
    }

    /**
     * Finds a flow.
     *
     * @return the file of a recorded flow, or the name of a generated one.
     * @throws EverbookException if the file is missing.
     */
    public String find(final String flow) {
        if (isMissing(flow)) {
            throw new EverbookException(whyMissing(flow) + ", or use the generated flow '" + TRADING + "'");
        }
        return isGenerated(flow) ? flow : file(flow).toString();
    }

    boolean isMissing(final String flow) {
        return !isGenerated(flow) && !Files.isReadable(file(flow));
    }

    String whyMissing(final String flow) {
        return "there is no recorded flow " + file(flow).toAbsolutePath().normalize()
            + "; set the directory with --data or EVERBOOK_DATA";
    }

    private boolean isGenerated(final String flow) {
        final boolean isReplaced = TRADING.equals(flow) && data != null && Files.isReadable(file(flow));
        return GENERATED.matcher(flow).matches() && !isReplaced;
    }

    private Path file(final String flow) {
        return (data == null ? BESIDE_THE_CHECKOUT : data)
            .resolve("goog".equals(flow) ? "goog-2012-06-21" + MARKET_SUFFIX : "flow/" + flow + ".csv.gz");
    }
}
