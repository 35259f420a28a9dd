package io.everbook.testkit.verify.client;

import io.everbook.api.EverbookException;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.verify.check.RunChecks;

import java.nio.file.Path;
import java.util.List;

/**
 * A client in a separate process, which may use the library of another build. It counts its own results, because its
 * session is not part of the checked history.
 */
public final class ClientProcess implements AutoCloseable {
    /** The client's session, which belongs to the first trading participant. */
    static final int SESSION = RunChecks.GUEST_SESSION;
    static final int INSTRUMENT = 4_000;

    private static final long END_MS = 20_000;

    private final ChildProcess process;
    private volatile String output = "";

    /**
     * The client's counts.
     *
     * @param sent the orders sent.
     * @param accepted the orders accepted with consecutive numbers.
     * @param strays the responses that were duplicates, out of order or rejects.
     * @param library the jar from which the client was loaded.
     */
    public record Result(long sent, long accepted, long strays, Path library) {
        /** {@return whether it traded, and every order was accepted once} */
        public boolean isSound() {
            return sent > 0 && accepted == sent && strays == 0;
        }
    }

    ClientProcess(final List<String> command, final Path logs) {
        process = ChildProcess.start("guest", command, logs, line -> output = line);
    }

    /** {@return whether one of its orders has been accepted} */
    public boolean hasTraded() {
        return !output.isEmpty();
    }

    /** {@return the client's counts, once all its orders have a response} */
    public Result end() {
        process.writeLine("end");
        final String[] words = process.awaitExit(END_MS) ? output.split(" ", 4) : new String[0];
        if (words.length < 4) {
            throw new EverbookException("the client process exited without printing its counts; its output was '"
                + output + "'");
        }
        return new Result(Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]),
            Path.of(words[3]));
    }

    @Override
    public void close() {
        process.kill();
    }
}
