package io.everbook.gateway.transport;

import io.everbook.gateway.state.ExchangeViewListener;
import io.netty.channel.Channel;

/** Serves one protocol on one port. It is used only by the gateway's thread. */
public interface ProtocolServer extends ExchangeViewListener {
    /** The reason that customers and health checks are given during a drain. */
    String DRAINING = "the gateway is shutting down";

    /** Installs the handlers of a new connection. */
    void accept(Channel channel);

    /** Sends the output of the last duty cycle, and returns the amount of work done. */
    int flush();

    /** Runs the timers. It is called ten times per second. */
    void tick(long nowNs);

    /** Makes the health check fail from now on. Customers are still served. */
    default void announceDrain() {
    }

    /** Ends each connection after its requests in flight. It is called repeatedly, and returns true when done. */
    default boolean drain() {
        return true;
    }

    /** Closes every connection because the gateway cannot serve them. */
    void disconnect(String reason);
}
