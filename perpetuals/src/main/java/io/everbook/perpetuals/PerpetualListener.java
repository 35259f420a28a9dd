package io.everbook.perpetuals;

/** Receives events on the thread that calls {@link PerpetualEvents#dispatch}. Events may be kept. */
public interface PerpetualListener {
    /**
     * Handles {@link PerpetualEvent.PositionChanged}.
     *
     * @param event the event.
     */
    default void onPositionChanged(final PerpetualEvent.PositionChanged event) {
    }

    /**
     * Handles {@link PerpetualEvent.FundingSettled}.
     *
     * @param event the event.
     */
    default void onFundingSettled(final PerpetualEvent.FundingSettled event) {
    }

    /**
     * Handles {@link PerpetualEvent.LiquidationStarted}.
     *
     * @param event the event.
     */
    default void onLiquidationStarted(final PerpetualEvent.LiquidationStarted event) {
    }

    /**
     * Handles {@link PerpetualEvent.InsuranceSettled}.
     *
     * @param event the event.
     */
    default void onInsuranceSettled(final PerpetualEvent.InsuranceSettled event) {
    }

    /**
     * Handles {@link PerpetualEvent.Deleveraged}.
     *
     * @param event the event.
     */
    default void onDeleveraged(final PerpetualEvent.Deleveraged event) {
    }

    /**
     * Handles {@link PerpetualEvent.MarginSettingsChanged}.
     *
     * @param event the event.
     */
    default void onMarginSettingsChanged(final PerpetualEvent.MarginSettingsChanged event) {
    }

    /**
     * Handles {@link PerpetualEvent.MarketUpdated}.
     *
     * @param event the event.
     */
    default void onMarketUpdated(final PerpetualEvent.MarketUpdated event) {
    }

    /**
     * Handles {@link PerpetualEvent.FundingRateFixed}.
     *
     * @param event the event.
     */
    default void onFundingRateFixed(final PerpetualEvent.FundingRateFixed event) {
    }

    /**
     * Handles {@link PerpetualEvent.LiquidationTraded}.
     *
     * @param event the event.
     */
    default void onLiquidationTraded(final PerpetualEvent.LiquidationTraded event) {
    }

    /**
     * Handles {@link PerpetualEvent.FinallySettled}.
     *
     * @param event the event.
     */
    default void onFinallySettled(final PerpetualEvent.FinallySettled event) {
    }
}
