package io.everbook.gateway.transport;

import io.everbook.gateway.state.ExchangeViewListener;
import io.netty.channel.Channel;

/**
 * One protocol on one port. The gateway's thread alone.
 */
public interface ProtocolServer extends ExchangeViewListener {
    /** Gives a new connection its handlers. */
    void accept(Channel channel);

    /** Sends what the last duty cycle has brought; tells how much it did. */
    int flush();

    /** Does what goes by time; called ten times a second. */
    void tick(long nowNs);

    /** Ends every connection, since the gateway can't serve them. */
    void dismiss(String reason);
}
