package io.everbook.engine.admin;

import io.everbook.engine.risk.Assets;

/**
 * How instruments count one asset. A unit is a number of decimals or, for an instrument without a scale,
 * {@link #QUANTITIES} or {@link #NOTIONALS}. Derived from the instruments; absent from hash and snapshot.
 */
final class AssetUses {
    /** The unit of a base asset without a scale. */
    static final int QUANTITIES = Assets.MAX_DECIMALS + 1;
    /** The unit of a quote asset without a scale: prices times quantities. */
    static final int NOTIONALS = QUANTITIES + 1;

    private final int[] listed = new int[NOTIONALS + 1];
    private long removedUnits;
    private int removedSlot;
    private int removedDecimals = Assets.UNDEFINED;

    void count(final int unit, final int change) {
        listed[unit] += change;
    }

    void removed(final int unit, final int slot) {
        removedUnits |= 1L << unit;
        if (unit < QUANTITIES && slot >= removedSlot) {
            removedSlot = slot;
            removedDecimals = unit;
        }
    }

    boolean isListed() {
        return isListedIn(QUANTITIES) || isListedIn(NOTIONALS) || hasOtherDecimalsThan(QUANTITIES);
    }

    boolean isListedIn(final int unit) {
        return listed[unit] > 0;
    }

    boolean wasListedIn(final int unit) {
        return (removedUnits & 1L << unit) != 0;
    }

    boolean hasOtherDecimalsThan(final int unit) {
        for (int decimals = 0; decimals < QUANTITIES; decimals++) {
            if (decimals != unit && isListedIn(decimals)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the decimals of the listed instruments, or else those of the removed one that was defined last. */
    int decimals() {
        for (int decimals = 0; decimals < QUANTITIES; decimals++) {
            if (isListedIn(decimals)) {
                return decimals;
            }
        }
        return removedDecimals;
    }

    boolean hasOutlivedAScale() {
        return removedDecimals != Assets.UNDEFINED;
    }
}
