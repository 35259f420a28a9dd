package io.everbook.jmh.engine;

import java.util.LinkedHashMap;
import java.util.Map;

/** Summarises the trades and rejections of an exchange without allocating. One thread writes it. */
public final class Tally {
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private long trades;
    private long volume;
    private long rejections;
    private long hash;

    /** Creates an empty tally. */
    public Tally() {
    }

    /**
     * Adds a trade. The hash depends on every argument and on the order of the trades.
     *
     * @param maker the sender's id of the resting order.
     * @param taker the sender's id of the incoming order.
     */
    public void traded(final long price, final long quantity, final long maker, final long taker) {
        trades++;
        volume += quantity;
        hash = (((hash * MULTIPLIER + price) * MULTIPLIER + quantity) * MULTIPLIER + maker) * MULTIPLIER + taker;
    }

    /** Counts a rejected command. */
    public void rejected() {
        rejections++;
    }

    /** {@return the counts and the hash, by name} */
    public Map<String, Object> summary() {
        final Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("trades", trades);
        summary.put("volume", volume);
        summary.put("rejections", rejections);
        summary.put("tradesHash", Long.toHexString(hash));
        return summary;
    }
}
