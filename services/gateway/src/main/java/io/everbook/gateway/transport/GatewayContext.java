package io.everbook.gateway.transport;

import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.upstream.RequestCorrelator;
import io.netty.channel.Channel;

import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The parts of a gateway that its protocol servers share.
 *
 * @param notReady supplies the reason why customers cannot be served, or null while the gateway is ready.
 * @param messages receives warnings for the operator.
 */
public record GatewayContext(ExchangeView exchange, RequestCorrelator correlator, CustomerAuthenticator customers,
    Supplier<String> notReady, Consumer<String> messages, RequestMetrics metrics) {
    /** {@return the IP address from which a connection comes, as a trusted proxy states it if there is one} */
    public static String address(final Channel channel) {
        return Source.of(channel).address();
    }
}
