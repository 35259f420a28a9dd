package io.everbook.jmh.engine;

import io.everbook.api.EverbookException;
import io.everbook.jmh.Defaults;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Messages a second of a recorded flow or a wide book: the engine's own books beside those of its peers, all called
 * directly, and the engine as sites run it.
 */
public class Orders extends Defaults {
    /** A recorded flow has some more. */
    private static final int MESSAGES = 400_000;
    private static final String FRONT_DOOR = "front-door";

    /** Who takes the messages. */
    @Param({"core", FRONT_DOOR, "exchange-core", "exchange-core-door", "parity"})
    private String engine;

    /** A recorded flow, from the folder that {@code EVERBOOK_DATA} names; or one that is made here. */
    @Param({"wide", "normal"})
    private String flow;

    private Flow messages;
    private BenchmarkedEngine contender;

    /**
     * Creates it.
     */
    public Orders() {
    }

    /**
     * Plays the flow once, so that whoever sends it knows the exchange's answers.
     */
    @Setup(Level.Trial)
    public void rehearse() {
        messages = Flows.of("wide".equals(flow) ? flow : recorded().toString());
        contender = FRONT_DOOR.equals(engine)
            ? new FullCommandPath(messages, false)
            : EngineKind.of(engine).enter(messages);
        contender.rehearse();
        contender.begin();
    }

    private Path recorded() {
        final String data = System.getenv().getOrDefault("EVERBOOK_DATA", "../shared/data");
        final Path file = Path.of(data, "flow", flow + ".csv.gz");
        if (!Files.isReadable(file)) {
            throw new EverbookException("there is no recorded flow " + file.toAbsolutePath().normalize()
                + "; name the folder of the flows in EVERBOOK_DATA, or run -p flow=wide");
        }
        return file;
    }

    /**
     * Empties the books, and fills them as far as the flow begins with.
     */
    @Setup(Level.Invocation)
    public void begin() {
        contender.beginAgain(messages.unmeasured() + MESSAGES);
        play(0, messages.unmeasured());
    }

    /**
     * Takes the messages.
     */
    @Benchmark
    @OperationsPerInvocation(MESSAGES)
    public void messages() {
        play(messages.unmeasured(), messages.unmeasured() + MESSAGES);
    }

    private void play(final int from, final int to) {
        for (int message = from; message < to; message++) {
            contender.applyAgain(message);
        }
    }
}
