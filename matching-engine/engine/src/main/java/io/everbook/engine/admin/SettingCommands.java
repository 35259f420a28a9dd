package io.everbook.engine.admin;

import io.everbook.api.internal.Feature;
import io.everbook.api.internal.NamedFields;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.KeyedSetting;
import io.everbook.engine.book.OrderLimits;
import io.everbook.engine.book.Settings;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.engine.trade.ClosingOnly;
import io.everbook.protocol.ChangeSettingDecoder;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SetOrderLimitsDecoder;

/** Changes the keyed settings (SET-1), one at a time or with SetOrderLimits (SIZ-2 to SIZ-5, ICE-3, STP-5). */
public final class SettingCommands {
    private final EngineState state;
    private final Settings settings;
    private final BulkCancellations bulkCancels;
    private final AccessPublisher publisher;
    private final ChangeSettingDecoder change = new ChangeSettingDecoder();
    private final SetOrderLimitsDecoder orderLimits = new SetOrderLimitsDecoder();

    public SettingCommands(
        final EngineState state, final BulkCancellations bulkCancels, final AccessPublisher publisher) {
        this.state = state;
        this.bulkCancels = bulkCancels;
        this.publisher = publisher;
        settings = state.settings();
    }

    /** Changes a setting. A lower limit cancels no order. */
    public Reason change(final IncomingCommand command) {
        change.wrap(command.buffer(), command.bodyOffset(), ChangeSettingDecoder.BLOCK_LENGTH, command.version());
        final KeyedSetting setting = KeyedSetting.of(change.keyRaw());
        final Instrument instrument = state.instruments().find(command.instrument());
        final int account = state.accounts().keyOf(change.account());
        if (instrument == null && command.instrument() != 0) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        if (account == Accounts.NONE && change.account() != 0) {
            return Reason.UNKNOWN_ACCOUNT;
        }
        if (setting == null || change.value() < 0 || change.value() > setting.max()) {
            return Reason.INVALID_FIELD;
        }
        if (!setting.appliesTo(instrument != null, account != Accounts.NONE)
            || instrument != null && setting == KeyedSetting.CLOSING_ONLY && change.value() == ClosingOnly.EXEMPT) {
            return Reason.INVALID_COMBINATION;
        }

        if (instrument == null) {
            settings.set(setting, account, change.value());
        } else {
            settings.set(setting, instrument, change.value());
        }
        publisher.accepted(command);
        if (setting == KeyedSetting.CLOSING_ONLY) {
            cancelOpeningOrders(instrument, account);
        }
        return Reason.NONE;
    }

    private void cancelOpeningOrders(final Instrument instrument, final int account) {
        if (instrument == null) {
            bulkCancels.sweepAccount(account, EndReason.WRONG_STATE);
        } else if (change.value() != 0) {
            bulkCancels.sweep(instrument, EndReason.WRONG_STATE);
        }
        bulkCancels.notifyOwners();
    }

    /** Replaces the order limit options of an instrument, and those of its count limits that are not 0. */
    public Reason setOrderLimits(final IncomingCommand command) {
        orderLimits.wrap(command.buffer(), command.bodyOffset(), SetOrderLimitsDecoder.BLOCK_LENGTH, command.version());
        final Instrument instrument = state.instruments().find(command.instrument());
        if (instrument == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        final boolean hasCounts = state.has(Feature.ORDER_COUNT_LIMITS);
        final long given = hasCounts ? NamedFields.maxIcebergParts(orderLimits) : 0;
        final long parts = given == Character.MAX_VALUE ? KeyedSetting.MAX_ICEBERG_PARTS.max() : given;
        final long parked = hasCounts ? NamedFields.maxParkedOrders(orderLimits) : 0;
        if (orderLimits.options().getRaw() > OrderLimits.ALL || parts > KeyedSetting.MAX_ICEBERG_PARTS.max()
            || parked < 0) {
            return Reason.INVALID_FIELD;
        }

        settings.set(KeyedSetting.ORDER_LIMITS, instrument, orderLimits.options().getRaw());
        if (parts != 0) {
            settings.set(KeyedSetting.MAX_ICEBERG_PARTS, instrument, parts);
        }
        if (parked != 0) {
            settings.set(KeyedSetting.MAX_PARKED_ORDERS, instrument, parked);
        }
        publisher.accepted(command);
        return Reason.NONE;
    }
}
