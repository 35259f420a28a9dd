package io.everbook.site.generation;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Where a site stands among the generations, as its threads tell each other.
 */
public final class GenerationState {
    private final Queue<Decree> decrees = new ConcurrentLinkedQueue<>();
    private final Queue<AdminRequest.Taken> orders = new ConcurrentLinkedQueue<>();
    private volatile Generation generation = Generation.FIRST;
    private volatile Generation next;
    private volatile Heir heir = new Heir(false, -1, 0);
    private volatile Duty duty = Duty.VOTES;

    /** What a site does in its generation. */
    public enum Duty {
        VOTES, FOLLOWS, SUPERSEDED
    }

    /** Who has the right to be promoted, -1 if nobody, since which sequence; and whether the rules know of it. */
    public record Heir(boolean isInForce, int site, long namedAt) {
    }

    /** {@return the one in the site's file} */
    public Generation generation() {
        return generation;
    }

    /** {@return a later one that the site has yet to turn to; null: there is none} */
    public Generation next() {
        return next;
    }

    /** Whether the site is to decide nothing more in its generation. */
    public boolean isEnding() {
        return next != null;
    }

    /** Whether a standby may take the record behind a sequence: word of a planned move may overtake the last ones. */
    public boolean goesOnBehind(final long sequence) {
        final Generation later = next;
        return later == null || later.isMoveFrom(generation) && sequence < later.sequence();
    }

    /** Takes word of a generation, which counts if it is later than all that are known. */
    public synchronized void hear(final Generation heard) {
        if (heard.number() > (next == null ? generation : next).number()) {
            next = heard;
        }
    }

    /** The site has turned to a generation; what it had to say in the one before is void. */
    public synchronized void adopt(final Generation adopted) {
        decrees.clear();
        generation = adopted;
        next = next == adopted ? null : next;
    }

    /** {@return what the site does} */
    public Duty duty() {
        return duty;
    }

    /** Sets that. */
    public void duty(final Duty now) {
        duty = now;
    }

    /** {@return as of the last record applied} */
    public Heir heir() {
        return heir;
    }

    /** Sets that. */
    public void heir(final Heir now) {
        heir = now;
    }

    /** {@return those that aren't in the log yet} */
    public Queue<Decree> decrees() {
        return decrees;
    }

    /** {@return those that nobody has looked at yet} */
    public Queue<AdminRequest.Taken> orders() {
        return orders;
    }

    /** Whether clients are let in. */
    public boolean isOpen() {
        return !isEnding() && decrees.stream().noneMatch(Decree::comesFirst);
    }

    /** Whether the site's records are of use to somebody who knows of that generation. */
    public boolean serves(final int known) {
        return duty != Duty.SUPERSEDED && !isEnding() && generation.number() >= known;
    }
}
