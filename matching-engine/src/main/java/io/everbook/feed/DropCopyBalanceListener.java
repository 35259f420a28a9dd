package io.everbook.feed;

import io.everbook.protocol.BalanceChangedDecoder;

/**
 * A drop copy listener that also subscribes to balance changes outside trading (STM-3). They arrive among the execution
 * reports, exactly once and in execution id order.
 */
public interface DropCopyBalanceListener extends DropCopyListener {
    /**
     * Called once for each change. Do not skip an event that has {@code duplicate} set: a subscription to one session
     * receives only that session's copy.
     *
     * @param change the event, which is valid only during the call. Its header holds the execution id.
     */
    void onBalanceChanged(BalanceChangedDecoder change);
}
