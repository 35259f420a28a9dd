package io.everbook.perpetuals.market;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.perpetuals.state.Field;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.wire.Setting;

/** Suspends liquidations after an outage or a long gap in prices (PAU-1). */
final class Pauses {
    private static final long MAX_GAP_MS = 60_000;
    private static final long CHANNEL_POLL_MS = 1_000;

    private final Store store;

    Pauses(final Store store) {
        this.store = store;
    }

    /** Begins or ends the pause if its time has come. */
    void catchUp(final Market market) {
        final long nowMs = store.nowMs();
        if (!market.isPriced() || !market.is(Field.MATCHING)) {
            market.set(Field.ACTIVE_SINCE_MS, nowMs);
        }
        if (nowMs >= gapMs(market)) {
            market.set(Field.WATCHES_GAP, false);
            begin(market);
        }
        if (nowMs >= graceEndMs(market) && !store.host().awaitsChannels()) {
            end(market);
        }
        if (market.positions() == 0) {
            store.awaitSweep(market, false);
        }
    }

    /** Returns when {@link #catchUp} may next have something to do. */
    long nextMs(final Market market) {
        final long endMs = graceEndMs(market);
        final boolean polls = endMs <= store.nowMs() && store.host().awaitsChannels();
        return Math.min(gapMs(market), polls ? store.nowMs() + CHANNEL_POLL_MS : endMs);
    }

    void begin(final Market market) {
        market.set(Field.PAUSED, true);
        market.set(Field.SWEEP_SAW_PAUSE, true);
        market.set(Field.BASIS, 0);
        market.set(Field.BASIS_LOW, 0);
        market.set(Field.UPDATE_DUE, true);
    }

    void end(final Market market) {
        market.set(Field.PAUSED, false);
        market.set(Field.UPDATE_DUE, true);
        market.requestSweep();
    }

    private static long gapMs(final Market market) {
        return market.is(Field.WATCHES_GAP) && !market.hasEnded()
            ? market.get(Field.PRICED_UNTIL_MS) + MAX_GAP_MS + 1
            : ExtensionHost.NEVER;
    }

    private static long graceEndMs(final Market market) {
        return market.is(Field.PAUSED) && market.isActive()
            ? market.get(Field.ACTIVE_SINCE_MS) + market.get(Setting.GRACE_MS)
            : ExtensionHost.NEVER;
    }
}
