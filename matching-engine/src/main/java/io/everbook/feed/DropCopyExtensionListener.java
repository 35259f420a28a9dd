package io.everbook.feed;

import io.everbook.protocol.ExtensionEventDecoder;

/**
 * A drop copy listener that also subscribes to the events that extensions publish for accounts (EXT-2). They arrive
 * among the execution reports, exactly once and in execution id order.
 */
public interface DropCopyExtensionListener extends DropCopyListener {
    /**
     * Called once for each event. Do not skip an event that has {@code duplicate} set: a subscription to one session
     * receives only that session's copy.
     *
     * @param event the event, which is valid only during the call.
     */
    void onExtensionEvent(ExtensionEventDecoder event);
}
