package io.everbook.exchange;

import io.everbook.api.Trade;
import io.everbook.api.TradeStore;

import java.util.ArrayList;
import java.util.List;

/** A trade store in memory, which can fail before or after it commits. */
final class MemoryStore implements TradeStore {
    private final List<Trade> trades = new ArrayList<>();
    private final List<Trade.Correction> corrections = new ArrayList<>();
    private String position = "";
    private boolean isDown;
    private boolean losesNextResponse;

    @Override
    public synchronized String position() {
        if (isDown) {
            throw new IllegalStateException("the database is down");
        }
        return position;
    }

    @Override
    public synchronized boolean store(final Batch batch) {
        if (!position().equals(batch.from())) {
            return false;
        }
        position = batch.to();
        trades.removeIf(trade -> batch.voidsRecords() && trade.sequence() > batch.lastKept());
        trades.addAll(batch.trades());
        corrections.addAll(batch.corrections());
        if (losesNextResponse && !batch.trades().isEmpty()) {
            losesNextResponse = false;
            Thread.currentThread().interrupt();
            throw new NoClassDefFoundError("a class of the driver");
        }
        return true;
    }

    synchronized List<Trade> trades() {
        return List.copyOf(trades);
    }

    synchronized List<Trade.Correction> corrections() {
        return List.copyOf(corrections);
    }

    synchronized void down(final boolean down) {
        isDown = down;
    }

    synchronized void loseNextResponse() {
        losesNextResponse = true;
    }
}
