package io.everbook.testkit.verify.cascade;

import io.everbook.api.Command;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PriceEntry;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Three price sources that report five times a second. During the cascade, each round moves the mark. */
final class PriceScript {
    private static final int SOURCES = 3;
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int SWING = 20;

    private long price = CascadeMarket.PRICE_BEFORE;
    private boolean isMoving;
    private long nextNs;
    private long moves;

    /** Lets the price fall in the next round. */
    void fall() {
        isMoving = true;
    }

    /** Holds the price, so that no further sweep is requested. */
    void hold() {
        isMoving = false;
    }

    /** Reports a round of prices if one is due at this time since the Unix epoch. */
    void poll(final long nowNs, final Consumer<Command<?>> feed) {
        if (nowNs >= nextNs) {
            nextNs = nowNs + INTERVAL_NS;
            price = isMoving ? CascadeMarket.PRICE_AFTER - moves++ % SWING : price;
            for (int source = 0; source < SOURCES; source++) {
                feed.accept(
                    PerpetualCommands.setPrices(source, new PriceEntry(CascadeMarket.PERPETUAL, price, 0, nowNs)));
            }
        }
    }
}
