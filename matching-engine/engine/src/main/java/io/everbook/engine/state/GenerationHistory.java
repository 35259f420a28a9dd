package io.everbook.engine.state;

import io.everbook.api.Epoch;
import io.everbook.engine.session.Session;
import io.everbook.engine.session.Sessions;
import io.everbook.engine.table.Words;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The state of generation changes: the designated standby, the target of a planned migration, and each session's
 * progress at the end of recent generations.
 */
public final class GenerationHistory {
    /** The value that means no site. */
    public static final int NO_SITE = -1;
    private static final int ENDS_KEPT = 8;

    private final Deque<End> ends = new ArrayDeque<>();
    private int designatedStandby = NO_SITE;
    private long namedAt;
    private int next;
    private int nextMembers;

    /** The end of a generation: each session's last kept command and event number, by session slot. */
    public record End(int generation, long sequence, long[] numbers) {
        /** {@return the last kept command number, or 0 if the session was defined later} */
        public long lastCommand(final Session session) {
            return 2 * session.slot() < numbers.length ? numbers[2 * session.slot()] : 0;
        }

        /** {@return the last kept event number, or 0 if the session was defined later} */
        public long lastEvent(final Session session) {
            return 2 * session.slot() < numbers.length ? numbers[2 * session.slot() + 1] : 0;
        }
    }

    /** {@return the standby with the right to be promoted} */
    public int designatedStandby() {
        return designatedStandby;
    }

    /** {@return the sequence at which the promotion right was assigned, or 0 if no site holds it} */
    public long namedAt() {
        return namedAt;
    }

    /** Assigns the promotion right to a site. */
    public void name(final int site, final long sequence) {
        designatedStandby = site;
        namedAt = sequence;
    }

    /** {@return the generation that this one has handed over to; 0: none} */
    public int next() {
        return next;
    }

    /** {@return the members of the next generation, as a bit set} */
    public int nextMembers() {
        return nextMembers;
    }

    /** Sets the target of a planned migration. */
    public void planMigration(final int generation, final int members) {
        next = generation;
        nextMembers = members;
    }

    /** Stores the sessions' numbers as of a generation's last record, excluding the events of due work since then. */
    public void end(
        final int generation, final long sequence, final Sessions sessions, final Consumer<IntConsumer> eventsSince) {
        final long[] numbers = new long[2 * sessions.count()];
        for (int slot = 0; slot < sessions.count(); slot++) {
            numbers[2 * slot] = sessions.at(slot).lastCommandNumber();
            numbers[2 * slot + 1] = sessions.at(slot).lastEventNumber();
        }
        eventsSince.accept(session -> numbers[2 * sessions.find(session).slot() + 1]--);
        if (ends.size() == ENDS_KEPT) {
            ends.removeFirst();
        }
        ends.add(new End(generation, sequence, numbers));
        planMigration(0, 0);
    }

    /** Whether any generation has ended. */
    public boolean hasEnds() {
        return !ends.isEmpty();
    }

    /** {@return the end of a generation, or null if it is unknown or no longer kept} */
    public End endOf(final int generation) {
        for (final End end : ends) {
            if (end.generation == generation) {
                return end;
            }
        }
        return null;
    }

    /** Whether it is as at the beginning. */
    public boolean isEmpty() {
        return !hasEnds() && designatedStandby == NO_SITE && next == 0;
    }

    /** Writes the complete state. */
    public void write(final LongConsumer out) {
        write(out, designatedStandby, namedAt, next, nextMembers, ends.size());
        for (final End end : ends) {
            write(out, end.generation, end.sequence, end.numbers.length / 2);
            write(out, end.numbers);
        }
    }

    private static void write(final LongConsumer out, final long... words) {
        for (final long word : words) {
            out.accept(word);
        }
    }

    /** Reads what {@link #write(LongConsumer)} wrote, given the number of sessions. */
    public void read(final LongSupplier in, final int sessions) {
        name(Words.within("the designated standby", in, NO_SITE, Epoch.SITES - 1), in.getAsLong());
        next = (int) in.getAsLong();
        nextMembers = (int) in.getAsLong();
        for (int left = Words.within("the ends of generations", in, 0, ENDS_KEPT); left > 0; left--) {
            ends.add(new End((int) in.getAsLong(), in.getAsLong(),
                new long[2 * Words.within("the sessions at the end of a generation", in, 0, sessions)]));
            Arrays.setAll(ends.getLast().numbers, place -> in.getAsLong());
        }
    }
}
