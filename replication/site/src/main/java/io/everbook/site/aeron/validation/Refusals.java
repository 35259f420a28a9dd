package io.everbook.site.aeron.validation;

import java.util.function.Consumer;

/**
 * Counts refusals and logs one each time the count has grown sixteenfold, so that a flood produces at most 16 lines.
 * Used by one thread.
 */
public final class Refusals {
    private final String what;
    private final Consumer<String> messages;
    private volatile long count;

    /**
     * Creates a count of 0.
     *
     * @param what     is refused, in the plural.
     * @param messages takes the lines.
     */
    public Refusals(final String what, final Consumer<String> messages) {
        this.what = what;
        this.messages = messages;
    }

    /**
     * Counts one more.
     *
     * @param why it was refused.
     */
    public void add(final Object why) {
        add(why, null);
    }

    /**
     * Counts one more.
     *
     * @param why    it was refused.
     * @param source that it came from; null: not known.
     */
    public void add(final Object why, final Object source) {
        final long now = count + 1;
        count = now;
        if (Long.bitCount(now) == 1 && Long.numberOfTrailingZeros(now) % Integer.BYTES == 0) {
            messages.accept(now + " " + what + " refused so far, the last one"
                + (source == null ? "" : " from " + PlainText.of(source)) + ": " + PlainText.of(why));
        }
    }

    /** How many there were; any thread may ask. */
    public long count() {
        return count;
    }
}
