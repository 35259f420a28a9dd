package io.everbook.gateway.transport;

import io.everbook.gateway.state.ExchangeViewListener;
import io.netty.channel.Channel;

/**
 * Serves one protocol on one port. It is used only by the gateway's thread.
 */
public interface ProtocolServer extends ExchangeViewListener {
    /** Installs the handlers of a new connection. */
    void accept(Channel channel);

    /** Sends the output of the last duty cycle, and returns the amount of work done. */
    int flush();

    /** Runs the timers. It is called ten times per second. */
    void tick(long nowNs);

    /** Closes every connection because the gateway cannot serve them. */
    void disconnect(String reason);
}
