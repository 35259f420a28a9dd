package io.everbook.perpetuals.market;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.state.Field;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.TableId;
import io.everbook.perpetuals.state.Timer;
import io.everbook.perpetuals.wire.Setting;

import static io.everbook.perpetuals.math.Exact.MILLION;

/** Holds back an index that moves too fast, until the sources have insisted on it for long enough (PRC-6). */
final class SpeedLimit {
    private static final long STEP_MS = 10_000;
    private static final long MAINTENANCE_RATES = 50;
    private static final long MIN_LIMIT = MILLION / 10;
    private static final long MAX_LIMIT = 4 * MILLION;
    /** Keeps the doubled limit within 63 bits. */
    private static final long MAX_DOUBLINGS = 40;

    private static final int ANCHOR = 0;
    /** When the anchor was set, or when the index was first held back. */
    private static final int SINCE_MS = 1;
    private static final int HELD = 2;

    private final Exact exact = new Exact();
    private final Store store;
    private final Table table;

    SpeedLimit(final Store store) {
        this.store = store;
        table = TableId.SPEED_LIMITS.open(store.host(), HELD + 1);
    }

    /** Returns whether the index may move to a price now. If not, it sets the timer for the next attempt. */
    boolean admits(final Market market, final long price) {
        if (!market.hasSafeguards() || !market.is(Field.INDEX)) {
            return true;
        }
        final int row = table.findOrAdd(market.id());
        final boolean wasHeld = table.get(row, HELD) != 0;
        final long steps = (store.nowMs() - table.get(row, SINCE_MS)) / STEP_MS;
        if (!wasHeld && (steps > 0 || table.get(row, ANCHOR) == 0)) {
            restart(row, market.get(Field.INDEX), false);
        }
        final long anchor = table.get(row, ANCHOR);
        final long limit = limit(market) << (wasHeld ? Math.min(steps, MAX_DOUBLINGS) : 0);
        if (exact.isProductAtLeast(Math.min(anchor, price), MILLION + limit, Math.max(anchor, price), MILLION)) {
            if (wasHeld) {
                restart(row, price, false);
                Timer.INDEX.setMs(store.host(), market.id(), ExtensionHost.NEVER);
            }
            return true;
        }
        if (!wasHeld) {
            restart(row, anchor, true);
        }
        Timer.INDEX.setMs(store.host(), market.id(), table.get(row, SINCE_MS) + (wasHeld ? steps + 1 : 1) * STEP_MS);
        return false;
    }

    private static long limit(final Market market) {
        final long rate = Setting.rate(market.setting(Setting.termsIndex(0)));
        return Math.max(MIN_LIMIT, Math.min(MAX_LIMIT, MAINTENANCE_RATES * rate));
    }

    private void restart(final int row, final long anchor, final boolean isHeld) {
        table.set(row, ANCHOR, anchor);
        table.set(row, SINCE_MS, store.nowMs());
        table.set(row, HELD, isHeld ? 1 : 0);
    }
}
