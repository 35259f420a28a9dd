package io.everbook.perpetuals;

import java.util.List;

/**
 * Reads the state of perpetuals. Use it only on the engine's thread, between commands. The results are immutable
 * copies. Get it from {@link Perpetuals#view} for each use, because a restore replaces the extension's instance.
 */
public interface PerpetualsView {
    /** {@return the perpetuals that have not been removed, by instrument id} */
    List<MarketStatus> markets();

    /** {@return whether a sweep, a liquidation or final settlement is under way in any instrument} */
    boolean isSweepPending();

    /**
     * Checks an instrument, without allocating.
     *
     * @param instrument the instrument id.
     * @return whether it has been defined as a perpetual.
     */
    boolean isPerpetual(int instrument);

    /**
     * Reads a perpetual, which may have been removed.
     *
     * @param instrument the instrument id.
     * @return its state, or null if it is not a perpetual.
     */
    MarketStatus market(int instrument);

    /**
     * Reads what the insurance fund has paid for a perpetual, and what it can still pay.
     *
     * @param instrument the instrument id.
     * @return the amounts, or null if the instrument is not a perpetual or this view does not have them.
     */
    default FundStatus fund(final int instrument) {
        return null;
    }

    /**
     * Reads an account's position and margin settings.
     *
     * @param account the account id.
     * @param instrument the instrument id.
     * @return the state, with size 0 if there is no position, or null if the instrument is not a perpetual.
     */
    PositionStatus position(int account, int instrument);

    /**
     * Finds a position's place in the queue for auto-deleveraging. It reads at most 1,024 other positions.
     *
     * @param account the account id.
     * @param instrument the instrument id.
     * @return the place, or null without a position.
     */
    default QueuePlace queuePlace(final int account, final int instrument) {
        return null;
    }

    /**
     * Lists an account's open positions.
     *
     * @param account the account id.
     * @return the positions, by instrument id.
     */
    List<PositionStatus> positions(int account);

    /**
     * Reads the gains that an account cannot take out while the asset has a deficit (rule ADL-5).
     *
     * @param account the account id.
     * @param asset the id of the settlement asset.
     * @return the amount, which {@link UnitStatus#withdrawable()} already excludes.
     */
    default long heldGain(final int account, final int asset) {
        return 0;
    }

    /**
     * Reads an account's cross unit.
     *
     * @param account the account id.
     * @param asset the id of the settlement asset.
     * @return the unit, which may be empty.
     */
    UnitStatus crossUnit(int account, int asset);

    /**
     * Reads the cross or isolated unit that backs an account's trading in an instrument.
     *
     * @param account the account id.
     * @param instrument the instrument id.
     * @return the unit, or null if the instrument is not a perpetual.
     */
    UnitStatus unit(int account, int instrument);

    /**
     * Lists an account's units.
     *
     * @param account the account id.
     * @return its cross unit in each settlement asset, then its isolated units that are in use.
     */
    List<UnitStatus> units(int account);

    /**
     * Lists the accounts with a position. The time taken grows with their number.
     *
     * @param instrument the instrument id.
     * @return the account ids, in the order of a sweep.
     */
    int[] holders(int instrument);
}
