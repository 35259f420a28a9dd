package io.everbook.gateway.state;

import io.everbook.api.AmendSpecialOrder;
import io.everbook.api.Command;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.EngineStart;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** An order built from the engine's state has the terms of the one that was followed through its records. */
class SnapshotOrdersTest {
    private static final int TRADER = 2;
    private static final long QUANTITY = 100_000;
    private static final String NAME = "a name that is kept only as a digest";

    @Test
    void shouldHaveAllTermsThatTheEngineHolds(@TempDir final Path directory) {
        final ExchangeView venue = follow(directory, Stream.of(
            new NewOrder().instrument(1).clientOrderId("plain").limit(10_000).quantity(QUANTITY).postOnly(true),
            special("iceberg").limit(9_000).iceberg(SandboxMarket.LOT).goodTill(Long.MAX_VALUE / 2)
                .selfTradePrevention(SelfTradePrevention.CANCEL_BOTH),
            special("peg").pegged(PegPrice.PRIMARY, -5).following().pegLimit(20_000),
            special("trailing").trailingLimit(50, 20_000),
            special("stop").stop(12_000),
            new AmendSpecialOrder().instrument(1).clientOrderId("stop").orderType(OrderType.STOP_LIMIT).price(13_000)
                .timeInForce(TimeInForce.DAY),
            new NewOrderList().instrument(1).oto(
                new OrderLeg().clientOrderId("first").side(Side.BUY).limit(8_000).quantity(QUANTITY),
                new OrderLeg().clientOrderId("second").side(Side.SELL).limit(15_000).quantity(QUANTITY))));
        final List<Order> built = new ArrayList<>();

        venue.view().forEachOrder(
            live -> built.add(SnapshotOrders.of(venue.view(), venue.symbols().of(1), live, null)));

        assertThat(built).hasSize(7).usingRecursiveFieldByFieldElementComparatorIgnoringFields("enteredNs", "changedNs")
            .containsExactlyElementsOf(venue.orderCache(TRADER).liveOrders());
    }

    @Test
    void shouldTakeWhatTheEngineLacksFromAnEarlierState(@TempDir final Path directory) {
        final ExchangeView venue = follow(directory, Stream.of(special("bid").limit(10_000),
            special(NAME).pegged(PegPrice.PRIMARY, -5)
                .memo(new Memo().add(Memo.CL_ORD_ID, NAME).add(Memo.PARTIES, "|D3:x").bytes())));
        final Order earlier = venue.orderCache(TRADER).order(NAME);
        final List<Order> built = new ArrayList<>();

        venue.view().forEachOrder(live -> built.add(SnapshotOrders.of(venue.view(), earlier.symbol(), live, earlier)));

        assertThat(built).contains(earlier).extracting(order -> order.terms().name()).containsExactly("bid", NAME);
    }

    private static NewSpecialOrder special(final String name) {
        return new NewSpecialOrder().instrument(1).clientOrderId(ClientIds.of(name)).side(Side.BUY).quantity(QUANTITY);
    }

    private static ExchangeView follow(final Path directory, final Stream<Command<?>> commands) {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(
            EmbeddedConfig.builder().directory(directory).engine(SandboxMarket.engine()).conclude())) {
            Stream.concat(SandboxMarket.market().stream(), SandboxMarket.trader(TRADER).stream())
                .forEach(exchange.logon(SandboxMarket.OPERATOR, new EventListener() { })::submit);
            commands.forEach(exchange.logon(TRADER, new EventListener() { })::submit);
        }
        final ExchangeView venue = new ExchangeView(Map.of(), 1);
        try (JournalReader journal = JournalReader.open(directory.resolve("journal"))) {
            venue.begin(new EngineStart(SandboxMarket.engine(), directory.resolve("snapshots")).earliest(journal));
            journal.seek(1);
            while (venue.sequence() < journal.lastSequence()) {
                venue.onRecord(journal.next());
            }
        }
        return venue;
    }
}
