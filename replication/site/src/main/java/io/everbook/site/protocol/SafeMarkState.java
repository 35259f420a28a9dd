package io.everbook.site.protocol;

import io.everbook.engine.MatchingEngine;
import io.everbook.engine.MoneyView;
import io.everbook.protocol.SafetyLevel;

/**
 * The engine's safe mark and what waits for it. The thread that applies records writes it without allocating, and the
 * state machine reads it. The values may come from different records, which can only delay or repeat a mark.
 */
final class SafeMarkState {
    private MoneyView money;
    private volatile SafetyLevel level = SafetyLevel.STANDBY;
    private volatile boolean hasChannels;
    private volatile long sequence;
    private volatile long intervalNs;
    private volatile long awaited;
    private volatile long awaitedAfterInterval;

    void onEngine(final MatchingEngine engine) {
        money = engine.money();
        hasChannels = !money.channels().isEmpty();
        onRecord();
    }

    void onRecord() {
        final long now = money.awaitedSequence(0);
        final long later = money.awaitedSequence(Long.MAX_VALUE);
        if (now != awaited || later != awaitedAfterInterval || sequence != money.safeSequence()
            || level != money.safetyLevel() || intervalNs != money.markIntervalNs()) {
            level = money.safetyLevel();
            sequence = money.safeSequence();
            intervalNs = money.markIntervalNs();
            awaited = now;
            awaitedAfterInterval = later;
        }
    }

    boolean hasChannels() {
        return hasChannels;
    }

    SafetyLevel level() {
        return level;
    }

    long sequence() {
        return sequence;
    }

    /** The lowest sequence that waits for a mark, or 0, given the time since the mark last advanced. */
    long awaited(final long elapsedNs) {
        return elapsedNs >= intervalNs ? awaitedAfterInterval : awaited;
    }
}
