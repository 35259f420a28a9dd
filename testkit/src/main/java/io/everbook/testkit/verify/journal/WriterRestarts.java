package io.everbook.testkit.verify.journal;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs successive child processes on one directory and reads the output of each until it exits. Whenever a child opens
 * the journal, the journal is compared with the commands that earlier children acknowledged. Not thread-safe.
 */
final class WriterRestarts {
    private static final String SPACE = " ";
    private static final String ACK = "ACK";
    private static final Ear NO_LISTENER = (child, line) -> {
    };

    private final long seed;
    private final Path directory;
    private final ChildLog log;
    private final CrashTally tally;
    private final Acknowledged acknowledged = new Acknowledged();
    private final List<Opening> openings = new ArrayList<>();
    private long lost;
    private long unacknowledged;
    private long lastSequence;
    private String stopped;
    private boolean isDone;

    WriterRestarts(final long seed, final Path directory, final Path log, final CrashTally tally) {
        this.seed = seed;
        this.directory = directory;
        this.log = new ChildLog(log);
        this.tally = tally;
    }

    /**
     * The time to open an exchange.
     *
     * @param tookMs the total time.
     * @param journalMs the time until the journal was open.
     * @param stalledMs the part of that time in which the process received no CPU time.
     */
    record Opening(long tookMs, long journalMs, long stalledMs) {
    }

    /** Receives the output lines of a child that this class does not handle. */
    @FunctionalInterface
    interface Ear {
        void onLine(ExchangeChild child, String line);
    }

    /** Returns a listener that runs an action once, after a given number of acknowledgements. */
    static Ear after(final long acknowledgements, final Runnable action) {
        final long[] left = {acknowledgements};
        return (child, line) -> {
            if (line.startsWith(ACK) && left[0]-- == 0) {
                action.run();
            }
        };
    }

    /**
     * Runs a child until it has acknowledged enough commands or reached its stop point, then injects a fault and reads
     * the remaining output.
     *
     * @param when describes the situation in failure messages.
     * @param beside receives the output before the fault.
     * @param wanted the number of acknowledgements before the fault.
     * @return true if the fault was injected, false if the child exited first.
     */
    boolean live(
        final List<String> command, final String when, final Ear beside, final long wanted,
        final Consumer<ExchangeChild> strike) {
        final long[] left = {wanted};
        live(command, when, (child, line) -> {
            if (left[0] > 0) {
                beside.onLine(child, line);
            }
            left[0] -= line.startsWith(ACK) ? 1 : 0;
            if (left[0] == 0 || left[0] > 0 && line.startsWith("AT")) {
                left[0] = -1;
                strike.accept(child);
            }
        });
        return left[0] < 0;
    }

    /** Runs a child in the same way, without an additional listener. */
    boolean live(
        final List<String> command, final String when, final long wanted, final Consumer<ExchangeChild> strike) {
        return live(command, when, NO_LISTENER, wanted, strike);
    }

    /** Runs a child until it exits. */
    void live(final List<String> command, final String when) {
        live(command, when, NO_LISTENER);
    }

    /** Runs a child until it exits. */
    void live(final List<String> command, final String when, final Ear ear) {
        stopped = null;
        isDone = false;
        log.begin();
        try (ExchangeChild child = ExchangeChild.start(command, log.file())) {
            for (String line = child.line(); line != null; line = child.line()) {
                heed(line, when);
                ear.onLine(child, line);
            }
            stopped = child.isTooOld() ? "the process was killed after a timeout" : stopped;
        }
    }

    private void heed(final String line, final String when) {
        final String[] words = line.split(SPACE);
        switch (words[0]) {
            case "OPEN" -> {
                openings.add(new Opening(
                    Long.parseLong(words[3]), Long.parseLong(words[4]), Long.parseLong(words[5])));
                opened(Long.parseLong(words[1]), Long.parseLong(words[2]), when);
            }
            case ACK ->
                acknowledged.add(Integer.parseInt(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3]));
            case "STOPPED" -> stopped = line.substring(words[0].length()).strip();
            case "DONE" -> isDone = true;
            default -> {
            }
        }
    }

    private void opened(final long sequence, final long fullHash, final String when) {
        final JournalAudit audit = new JournalAudit(seed, tally, acknowledged);
        lost += audit.check(directory.resolve("journal"), sequence, fullHash, when);
        unacknowledged = audit.unacknowledged();
        lastSequence = sequence;
    }

    /** Acknowledged commands that were not in the journal at an opening. */
    long lost() {
        return lost;
    }

    long acknowledgedCount() {
        return acknowledged.count();
    }

    /** Returns the number of unacknowledged commands in the journal when it was last opened. */
    long unacknowledged() {
        return unacknowledged;
    }

    long lastSequence() {
        return lastSequence;
    }

    List<Opening> openings() {
        return openings;
    }

    /** Returns the reason that the last child gave for stopping, or null if it did not stop. */
    String stopped() {
        return stopped;
    }

    /** Returns the reason why the last child exited, as far as it is known. */
    String lastWords() {
        return stopped == null ? log.lastWords() : stopped;
    }

    /** Returns whether the last child completed its work. */
    boolean isDone() {
        return isDone;
    }
}
