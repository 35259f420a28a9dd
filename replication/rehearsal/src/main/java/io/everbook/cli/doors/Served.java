package io.everbook.cli.doors;

import io.everbook.api.Command;
import io.everbook.cli.operate.NewKey;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.Submitter;
import io.everbook.gateway.Gateway;
import io.everbook.gateway.GatewayConfig;
import org.agrona.CloseHelper;

import java.nio.file.Path;

/**
 * An embedded exchange to practise on, with a gateway.
 */
final class Served implements AutoCloseable {
    private final EmbeddedExchange exchange;
    private final Gateway gateway;
    private final Submitter operator;

    Served(final Path directory, final GatewayConfig doors) {
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).engine(Practice.engine())
            .messages(message -> System.err.println("WARN " + message)).conclude());
        Gateway started = null;
        try {
            final boolean isNew = exchange.book(1) == null;
            started = Gateway.launch(doors.messages(message -> { }), exchange);
            gateway = started;
            operator = exchange.submitter(Practice.OPERATOR);
            if (isNew) {
                Practice.market().forEach(this::administer);
            }
            gateway.awaitReady();
            doors.messages(message -> System.err.println("WARN " + message));
        } catch (final RuntimeException ex) {
            CloseHelper.quietCloseAll(started, exchange);
            throw ex;
        }
    }

    EmbeddedExchange exchange() {
        return exchange;
    }

    Gateway gateway() {
        return gateway;
    }

    void administer(final Command<?> command) {
        Practice.require(command, operator.submit(command).join().reason());
    }

    /** Gives the key by which the new trader signs. */
    Signer addTrader(final int id) {
        final NewKey key = NewKey.pair();
        Practice.trader(id).forEach(this::administer);
        administer(Practice.key(id, Practice.KEY, key));
        return new Signer(key);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(gateway, exchange);
    }
}
