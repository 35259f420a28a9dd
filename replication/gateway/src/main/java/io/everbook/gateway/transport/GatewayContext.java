package io.everbook.gateway.transport;

import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.upstream.RequestCorrelator;
import io.netty.channel.Channel;

import java.net.InetSocketAddress;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What a door reaches of its gateway.
 *
 * @param obstacle why customers aren't served at the moment; null while they are.
 * @param messages for the operator.
 */
public record GatewayContext(ExchangeView venue, RequestCorrelator desk, CustomerAuthenticator customers,
    Supplier<String> obstacle, Consumer<String> messages) {
    /** {@return the IP address from which a connection comes} */
    public static String address(final Channel channel) {
        return ((InetSocketAddress) channel.remoteAddress()).getAddress().getHostAddress();
    }
}
