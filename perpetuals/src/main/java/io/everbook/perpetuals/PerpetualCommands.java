package io.everbook.perpetuals;

import io.everbook.api.EverbookException;
import io.everbook.api.ExtensionCommand;
import io.everbook.api.extension.Role;
import io.everbook.perpetuals.wire.CommandType;

/** Creates the commands of perpetuals, on any thread. Account 0 stands for the session's default account. */
public final class PerpetualCommands {
    /** The number of price sources. */
    public static final int MAX_SOURCES = CommandType.SOURCES;
    /** The maximum number of entries in one {@link #setPrices} command. */
    public static final int MAX_PRICE_ENTRIES = CommandType.PRICE_ENTRIES;

    private PerpetualCommands() {
    }

    /**
     * Turns an instrument that has had no orders into a perpetual.
     *
     * @param instrument the instrument id.
     * @param settings its settings.
     * @return a command for the role SYSTEM.
     */
    public static ExtensionCommand definePerpetual(final int instrument, final PerpetualSettings settings) {
        return create(CommandType.DEFINE_PERPETUAL).instrument(instrument).values(settings.encode());
    }

    /**
     * Replaces all settings of a perpetual.
     *
     * @param instrument the instrument id.
     * @param settings the new settings.
     * @return a command for the role MARKET_OPS.
     */
    public static ExtensionCommand changePerpetual(final int instrument, final PerpetualSettings settings) {
        return create(CommandType.CHANGE_PERPETUAL).instrument(instrument).values(settings.encode());
    }

    /**
     * Reports the prices of one source. Unusable entries are ignored (rule PRC-1).
     *
     * @param source the source, from 0 to 7.
     * @param entries 1 to {@link #MAX_PRICE_ENTRIES} entries.
     * @return a command for the role PRICES.
     */
    public static ExtensionCommand setPrices(final int source, final PriceEntry... entries) {
        if (source < 0 || source >= MAX_SOURCES) {
            throw new EverbookException("source must be from 0 to " + (MAX_SOURCES - 1) + ", but is " + source);
        }
        if (entries.length < 1 || entries.length > MAX_PRICE_ENTRIES) {
            throw new EverbookException(
                "a command must have from 1 to " + MAX_PRICE_ENTRIES + " price entries, but has " + entries.length);
        }
        final ExtensionCommand command = create(CommandType.SET_PRICES).values(source, entries.length);
        for (int i = 0; i < entries.length; i++) {
            final int first = CommandType.priceEntryIndex(i);
            command.value(first, entries[i].instrument())
                .value(first + 1, entries[i].index())
                .value(first + 2, entries[i].mark())
                .value(first + 3, entries[i].observedNs());
        }
        return command;
    }

    /**
     * Sets an account's leverage in an instrument.
     *
     * @param account the account id.
     * @param instrument the instrument id.
     * @param leverage the leverage, from 1.
     * @return a command for the role TRADER.
     */
    public static ExtensionCommand setLeverage(final int account, final int instrument, final int leverage) {
        return create(CommandType.SET_LEVERAGE).account(account).instrument(instrument).values(leverage);
    }

    /**
     * Sets the margin mode of an account that has no position or order in the instrument.
     *
     * @param account the account id.
     * @param instrument the instrument id.
     * @param mode the mode.
     * @return a command for the role TRADER.
     */
    public static ExtensionCommand setMarginMode(final int account, final int instrument, final MarginMode mode) {
        return create(CommandType.SET_MARGIN_MODE).account(account).instrument(instrument).values(mode.ordinal());
    }

    /**
     * Moves money between an account's available balance and an isolated wallet.
     *
     * @param account the account id.
     * @param instrument the instrument id.
     * @param amount the amount to add to the isolated wallet, or a negative amount to take out.
     * @return a command for the role TRADER.
     */
    public static ExtensionCommand moveMargin(final int account, final int instrument, final long amount) {
        return create(CommandType.MOVE_MARGIN).account(account).instrument(instrument).values(amount);
    }

    /**
     * Ends the pause of liquidations early (rule PAU-1).
     *
     * @param instrument the instrument id.
     * @return a command for the role MARKET_OPS.
     */
    public static ExtensionCommand endPause(final int instrument) {
        return create(CommandType.END_PAUSE).instrument(instrument);
    }

    /**
     * Allows withdrawals that rule ADL-5 would suspend.
     *
     * @param asset the id of the settlement asset.
     * @param allowed true to override the rule until this command is sent with false.
     * @return a command for the role MARKET_OPS.
     */
    public static ExtensionCommand overrideWithdrawals(final int asset, final boolean allowed) {
        return create(CommandType.OVERRIDE_WITHDRAWALS).values(asset, allowed ? 1 : 0);
    }

    /**
     * Ends trading permanently and closes all positions over the following records. The instrument must be HALTED,
     * CANCEL_ONLY or CLOSED.
     *
     * @param instrument the instrument id.
     * @param price the settlement price.
     * @return a command for the role MARKET_OPS.
     */
    public static ExtensionCommand settleFinally(final int instrument, final long price) {
        return create(CommandType.SETTLE_FINALLY).instrument(instrument).values(price);
    }

    private static ExtensionCommand create(final CommandType type) {
        return type.role() == Role.SYSTEM || type.role() == Role.MARKET_OPS
            ? ExtensionCommand.administrative(Perpetuals.ID, type.code())
            : ExtensionCommand.of(Perpetuals.ID, type.code());
    }
}
