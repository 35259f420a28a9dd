package io.everbook.perpetuals.state;

import io.everbook.protocol.Side;

/** Converts between sides and the signs of sizes. */
public final class Sides {
    private Sides() {
    }

    /** Returns 1 for a buy and -1 for a sale. */
    public static int sign(final Side side) {
        return side == Side.BUY ? 1 : -1;
    }

    /** Returns the other side. */
    public static Side opposite(final Side side) {
        return side == Side.BUY ? Side.SELL : Side.BUY;
    }

    /** Returns whether a fill of some signed lots only makes a position smaller. */
    public static boolean reduces(final long size, final long lots) {
        return (size ^ lots) < 0 && Math.abs(lots) <= Math.abs(size);
    }
}
