package io.everbook.gateway.json;

import io.everbook.gateway.state.Decision;
import io.everbook.protocol.BalanceChange;

/** Encodes the events of a user stream. It is called on the gateway's thread, while the stream has subscribers. */
public interface UserPublisher {
    /** Called after a record has been applied. */
    void onDecision(Decision decision);

    /** Called when a subscriber's balance changes outside trading, with the amount of the engine's event. */
    void onBalance(int account, int asset, BalanceChange change, long amount, long timeNs);

    /** Called about ten times a second, with the time of a monotonic clock. */
    void tick(long nowNs);
}
