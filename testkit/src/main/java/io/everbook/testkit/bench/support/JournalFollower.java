package io.everbook.testkit.bench.support;

import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A process that tails a journal and verifies every record, which is the minimum work of any reader. It exits when its
 * standard input closes.
 * <pre>
 * READING sequence=n      printed once it has reached the end of what was there
 * READ sequence=n         printed for every line on its standard input: how far it has come
 * </pre>
 */
public final class JournalFollower {
    /** The pause lets records accumulate, because waking for each record would take CPU time from the sites. */
    private static final int IDLE_NS = 500_000;
    private static volatile long read;

    private JournalFollower() {
    }

    /**
     * Follows a journal.
     *
     * @throws IOException if standard input fails.
     */
    public static void main(final String[] args) throws IOException {
        final Thread follower = new Thread(() -> follow(Path.of(args[0])), "follower");
        follower.setDaemon(true);
        follower.start();
        for (int next = System.in.read(); next >= 0; next = System.in.read()) {
            if (next == '\n') {
                print("READ");
            }
        }
    }

    private static void follow(final Path directory) {
        final IdleStrategy idle = new SleepingIdleStrategy(IDLE_NS);
        final RecordView record = new RecordView();
        try (JournalReader reader = JournalReader.open(directory)) {
            reader.seek(reader.lastSequence() + 1);
            read = reader.lastSequence();
            print("READING");
            while (!Thread.interrupted()) {
                final boolean found = reader.next(record);
                if (found) {
                    read = record.sequence();
                }
                idle.idle(found ? 1 : 0);
            }
        }
    }

    private static void print(final String word) {
        System.out.println(word + " sequence=" + read);
        System.out.flush();
    }
}
