package io.everbook.embedded;

import io.everbook.api.Command;
import io.everbook.api.NewOrder;
import io.everbook.api.RaiseLimits;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.protocol.Reason;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class RaisedLimitsTest {
    @TempDir
    Path directory;

    private long orders;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldOpenWithTheSettingsThatItBeganWithAndKeepTheLimitsInForce(final boolean fromSnapshot) {
        try (EmbeddedExchange exchange = open(1)) {
            OrderFlow.definitions().forEach(definition -> send(exchange, Genesis.OPERATOR_SESSION, definition));
            assertThat(twoOrders(exchange)).containsExactly(Reason.NONE, Reason.TOO_MANY);
            assertThat(send(exchange, Genesis.OPERATOR_SESSION, new RaiseLimits().maxOrders(4))).isEqualTo(Reason.NONE);
            assertThat(twoOrders(exchange)).containsOnly(Reason.NONE);
            if (fromSnapshot) {
                assertThat(exchange.call(EmbeddedExchange::snapshot).join().join()).exists();
            }
        }

        assertThatThrownBy(() -> open(4)).hasMessageContaining("submit the command RaiseLimits");
        try (EmbeddedExchange exchange = open(1)) {
            assertThat(twoOrders(exchange)).containsExactly(Reason.NONE, Reason.TOO_MANY);
        }
    }

    private EmbeddedExchange open(final int maxOrders) {
        return EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory)
            .engine(EngineConfig.builder().maxOrders(maxOrders).conclude()).conclude());
    }

    private List<Reason> twoOrders(final EmbeddedExchange exchange) {
        return Stream.of(++orders, ++orders).map(id -> send(exchange, OrderFlow.FIRST_SESSION,
            new NewOrder().instrument(1).clientOrderId(1, id).limit(100).quantity(1))).toList();
    }

    private static Reason send(final EmbeddedExchange exchange, final int session, final Command<?> command) {
        return exchange.submitter(session).submit(command).join().reason();
    }
}
