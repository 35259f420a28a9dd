package io.everbook.testkit.flow;

import io.everbook.api.TradingSession;
import io.everbook.client.ClientConfig;

/** Opens a session's client. */
@FunctionalInterface
public interface SessionOpener {
    /**
     * Opens a client, which connects and logs on while it is polled.
     *
     * @param config the config of the client, not concluded.
     */
    TradingSession open(ClientConfig config);
}
