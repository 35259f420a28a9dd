package io.everbook.gateway.fix;

import io.everbook.api.ChangeLogicVersion;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.MEDIUM)
class CancelOnDisconnectTest extends GatewayFixture {
    @Test
    void shouldRenewAllIdleSessionsTogetherAndCancelOnlyForTheOneThatLeft() {
        IntStream.range(10, 20).forEach(id -> signers.put(id, served.addTrader(id)));
        final FixClient copy = dropCopy();
        final List<FixClient> idle = IntStream.range(10, 20).mapToObj(id -> withOrder(id, 2_000)).toList();
        final FixClient leaving = withOrder(ANN, 2_500);
        expect(copy, "150=0");
        final long before = sequence();

        leaving.close();

        expect(copy, "150=4|58=DEAD_MANS_SWITCH");
        assertThat(sequence() - before).as("records during five renewal intervals").isLessThan(25);
        idle.forEach(line -> expect(line.send("1", "112=ping"), "35=0|34=3"));
    }

    @Test
    void shouldCancelWhenTheGatewayHangsAndProtectTheNextOrderToo() {
        final FixClient ann = withOrder(ANN, 1_000);
        served.exchange().call(exchange ->
            new CompletableFuture<>().completeOnTimeout(0, 1_300, TimeUnit.MILLISECONDS).join()).join();
        expect(ann, "150=4|58=DEAD_MANS_SWITCH");

        final FixClient copy = dropCopy();
        expect(ann.send("D", FixClient.order("next", 1, "100")), "150=0");
        ann.close();
        expect(copy, "11=next|150=0");
        expect(copy, "11=next|150=4");
    }

    @Test
    void shouldRenewEachSwitchBeforeLogicVersion7() {
        final Path older = directory.resolve("older");
        final EngineConfig engine = SandboxMarket.engine().beginningWith(6);
        try (EmbeddedExchange exchange =
            EmbeddedExchange.open(EmbeddedConfig.builder().directory(older).engine(engine).conclude())) {
            SandboxMarket.market().stream().filter(command -> !(command instanceof ChangeLogicVersion))
                .forEach(command -> exchange.submitter(SandboxMarket.OPERATOR).submit(command).join());
        }
        served.close();
        served = new SandboxExchange(
            older, engine, SandboxMarket.gatewayConfig(older.resolve("gateway"), 0, 0), GatewayFixture::warn);
        IntStream.of(ANN, BOB).forEach(id -> signers.put(id, served.addTrader(id)));
        expectEnd(line(ANN, "EVERBOOK-DC").logOn(signers.get(ANN), ""), "set ResetSeqNumFlag");
        final FixClient copy = dropCopy();
        final FixClient bob = withOrder(BOB, 1_500);

        withOrder(ANN, 1_500).close();

        expect(copy, "150=0");
        expect(copy, "150=4");
        expect(bob.send("1", "112=ping"), "35=0|34=3");
    }

    private FixClient dropCopy() {
        final FixClient copy = line(ANN, "EVERBOOK-DC").logOn(signers.get(ANN), "|141=Y");
        expect(copy, "35=A");
        return copy;
    }

    private FixClient withOrder(final int trader, final int graceMs) {
        final FixClient line = line(trader, "EVERBOOK").logOn(signers.get(trader), "|9013=" + graceMs);
        expect(line, "35=A");
        expect(line.send("D", FixClient.order("resting", 1, "100")), "150=0");
        return line;
    }

    private long sequence() {
        return served.exchange().call(EmbeddedExchange::sequence).join();
    }
}
