package io.everbook.perpetuals;

import io.everbook.perpetuals.wire.EventType;
import io.everbook.protocol.ExtensionEventDecoder;

import java.util.Arrays;
import java.util.function.IntToLongFunction;

/**
 * Decodes the events of perpetuals, on any thread. A reader of all sessions' events should skip those that are marked
 * as duplicates.
 */
public final class PerpetualEvents {
    private PerpetualEvents() {
    }

    /**
     * Decodes an event.
     *
     * @param event an event of any extension.
     * @return the event, or null if it is another extension's or of an unknown type.
     */
    public static PerpetualEvent decode(final ExtensionEventDecoder event) {
        return event.extension() == Perpetuals.ID
            ? decode(event.eventType(), event.account(), event.instrument(), event::values)
            : null;
    }

    /**
     * Decodes an event of perpetuals from its fields, such as those in market data.
     *
     * @param type the event type.
     * @param account the account id.
     * @param instrument the instrument id.
     * @param values the values by index.
     * @return the event, or null if its type is unknown.
     */
    public static PerpetualEvent decode(
        final int type, final int account, final int instrument, final IntToLongFunction values) {
        final long[] v = new long[ExtensionEventDecoder.valuesLength()];
        Arrays.setAll(v, values);
        return switch (type) {
            case EventType.POSITION_CHANGED -> new PerpetualEvent.PositionChanged(
                account, instrument, v[0], v[1], v[2], v[3], PositionCause.values()[(int) v[4]], v[5], v[6], v[7], v[8],
                MarginMode.values()[(int) v[9]], v[10], v[11]);
            case EventType.FUNDING_SETTLED -> new PerpetualEvent.FundingSettled(
                account, instrument, v[0], v[1], v[2], v[3], v[4]);
            case EventType.LIQUIDATION_STARTED -> new PerpetualEvent.LiquidationStarted(
                account, instrument, v[0], v[1], v[2]);
            case EventType.INSURANCE_SETTLED -> new PerpetualEvent.InsuranceSettled(
                account, instrument, v[0], v[1], v[2]);
            case EventType.DELEVERAGED -> new PerpetualEvent.Deleveraged(
                account, instrument, v[0], v[1], v[2], v[3] != 0);
            case EventType.MARGIN_SETTINGS_CHANGED -> new PerpetualEvent.MarginSettingsChanged(
                account, instrument, (int) v[0], MarginMode.values()[(int) v[1]]);
            case EventType.MARKET_UPDATED -> new PerpetualEvent.MarketUpdated(
                instrument, v[0], v[1], v[2] != 0, v[3] != 0, v[4], v[5], v[6], v[7], v[8]);
            case EventType.FUNDING_RATE_FIXED -> new PerpetualEvent.FundingRateFixed(
                instrument, v[0], v[1], v[2], v[3], v[4], v[5], v[6]);
            case EventType.LIQUIDATION_TRADED -> new PerpetualEvent.LiquidationTraded(
                instrument, v[0], v[1], v[2], v[3] != 0);
            case EventType.FINALLY_SETTLED -> new PerpetualEvent.FinallySettled(instrument, v[0]);
            default -> null;
        };
    }

    /**
     * Decodes an event and passes it to a listener.
     *
     * @param event an event of any extension.
     * @param listener the listener.
     * @return false if the event is another extension's or of an unknown type.
     */
    public static boolean dispatch(final ExtensionEventDecoder event, final PerpetualListener listener) {
        final PerpetualEvent decoded = decode(event);
        if (decoded instanceof PerpetualEvent.PositionChanged typed) {
            listener.onPositionChanged(typed);
        } else if (decoded instanceof PerpetualEvent.FundingSettled typed) {
            listener.onFundingSettled(typed);
        } else if (decoded instanceof PerpetualEvent.LiquidationStarted typed) {
            listener.onLiquidationStarted(typed);
        } else if (decoded instanceof PerpetualEvent.InsuranceSettled typed) {
            listener.onInsuranceSettled(typed);
        } else if (decoded instanceof PerpetualEvent.Deleveraged typed) {
            listener.onDeleveraged(typed);
        } else if (decoded instanceof PerpetualEvent.MarginSettingsChanged typed) {
            listener.onMarginSettingsChanged(typed);
        } else if (decoded instanceof PerpetualEvent.MarketUpdated typed) {
            listener.onMarketUpdated(typed);
        } else if (decoded instanceof PerpetualEvent.FundingRateFixed typed) {
            listener.onFundingRateFixed(typed);
        } else if (decoded instanceof PerpetualEvent.LiquidationTraded typed) {
            listener.onLiquidationTraded(typed);
        } else if (decoded instanceof PerpetualEvent.FinallySettled typed) {
            listener.onFinallySettled(typed);
        }
        return decoded != null;
    }
}
