package io.everbook.engine.rules;

import io.everbook.api.Command;
import io.everbook.engine.reference.ClientId;
import io.everbook.engine.reference.CommandBytes;
import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.stream.Stream;

import static io.everbook.engine.reference.Exchange.OPERATOR;

/**
 * Runs a class of rule tests on each engine, and builds their common commands. Sessions 21 and 22 belong to one
 * participant, and 31 to another.
 */
@ParameterizedClass
@EnumSource(Scenario.Engine.class)
abstract class Scenario {
    Exchange exchange;

    @Parameter
    private Engine engine;

    /** The production engine is restored from snapshots as it runs. */
    enum Engine { PRODUCTION, REFERENCE }

    Exchange exchange(final Limits limits) {
        return engine == Engine.REFERENCE ? Exchange.ofReference(limits) : Exchange.ofRestoredEngine(limits);
    }

    @BeforeEach
    void open() {
        exchange = exchange(Limits.ORDINARY);
    }

    final List<String> send(final int session, final Command<?> command) {
        return exchange.send(session, command);
    }

    final List<String> send(final int session, final Special order) {
        return exchange.send(session, order.command);
    }

    final List<String> send(final int session, final CommandBytes command) {
        return exchange.send(session, command);
    }

    /** Plain limit orders. */
    final List<String> buys(final int session, final int clientId, final long quantity, final long price) {
        return send(session, plain(clientId, Side.BUY, quantity, price));
    }

    final List<String> sells(final int session, final int clientId, final long quantity, final long price) {
        return send(session, plain(clientId, Side.SELL, quantity, price));
    }

    private static CommandBytes plain(final int clientId, final Side side, final long quantity, final long price) {
        return CommandBytes.of(CommandBytes.NEW_ORDER, 0, Exchange.INSTRUMENT, 0).put(48, new ClientId(0, clientId))
            .putI64(64, price).putI64(72, quantity).putU8(80, side.value()).putU8(81, 2).putU8(82, 1);
    }

    final List<String> rules(final Market market) {
        return send(OPERATOR, market.command);
    }

    final List<String> state(final InstrumentState... states) {
        return Stream.of(states).map(exchange::state).reduce((before, last) -> last).orElseThrow();
    }

    /** Lets time pass, and does nothing else. */
    final List<String> time(final long timeNs) {
        return exchange.at(timeNs).raw(0, CommandBytes.of(CommandBytes.TIME_ADVANCED, 0, 0, 0).array());
    }

    /** Trades one lot at a price between strangers, so that it is the last price. */
    final void trade(final long price) {
        sells(31, 9_001, 20, price);
        buys(31, 9_002, 20, price);
    }
}
