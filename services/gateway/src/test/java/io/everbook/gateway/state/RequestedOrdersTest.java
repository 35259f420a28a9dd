package io.everbook.gateway.state;

import com.google.gson.Gson;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangePolicy;
import io.everbook.api.ChangeSession;
import io.everbook.api.DefineInstrument;
import io.everbook.api.EventListener;
import io.everbook.api.ExtensionCommand;
import io.everbook.api.TradingSession;
import io.everbook.api.extension.CommandView;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Role;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.EngineStart;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.history.Page;
import io.everbook.gateway.history.RecentMarket;
import io.everbook.gateway.sandbox.PerpetualScript;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.Audience;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static io.everbook.gateway.sandbox.PerpetualScript.INSTRUMENT;
import static io.everbook.gateway.sandbox.PerpetualScript.ISOLATED;
import static io.everbook.gateway.sandbox.PerpetualScript.LONG;
import static io.everbook.gateway.sandbox.PerpetualScript.SHORT;
import static io.everbook.gateway.sandbox.PerpetualScript.UNFUNDED;
import static org.assertj.core.api.Assertions.assertThat;

class RequestedOrdersTest {
    private final Map<Integer, TradingSession> sessions = new HashMap<>();
    private final List<Decision> decisions = new ArrayList<>();
    private final EngineConfig config =
        PerpetualScript.engine().extension("CROSS", new Cross(null)).maxOrders(64).conclude();
    @TempDir
    private Path directory;
    private long nowNs = TimeUnit.DAYS.toNanos(20_000);
    private long beforeBust;

    /** Takes an instrument, books a trade in it that it reports only to the buyer, and enters ordinary orders. */
    private record Cross(ExtensionHost host) implements ExtensionFactory, Extension {
        @Override
        public int id() {
            return 100;
        }

        @Override
        public Extension create(final ExtensionHost engine) {
            return new Cross(engine);
        }

        @Override
        public Role roleFor(final int commandType) {
            return Role.SYSTEM;
        }

        @Override
        public Reason onCommand(final CommandView command) {
            if (command.type() == 1) {
                return host.own(command.instrument(), true);
            }
            if (command.type() == 3) {
                final Side side = command.account() == SHORT ? Side.BUY : Side.SELL;
                return host.enterOrder(command.account(), command.instrument(), side, 6, 1, TimeInForce.GTC, 1);
            }
            host.publish(Audience.ACCOUNT, 1, SHORT, command.instrument());
            return host.bookTrade(SHORT, ISOLATED, command.instrument(), 5, 1, 1);
        }
    }

    /** Trade 4 is in the book, between the off-book trades 3, 5 and 6. */
    @BeforeEach
    void writeJournal() {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(
            EmbeddedConfig.builder().directory(directory).engine(config).clock(() -> nowNs).conclude())) {
            final PerpetualScript script = new PerpetualScript((session, command) -> sessions
                .computeIfAbsent(session, id -> exchange.logon(id, new EventListener() { })).submit(command),
                ns -> nowNs += ns).define().open().payFunding().crash();
            script.order(SHORT, Side.BUY, 89, 1);
            script.order(ISOLATED, Side.SELL, 89, 1);
            beforeBust = exchange.sequence();
            script.bust().settle();
            Stream.of(new ChangeSession().targetSession(LONG).account(0), new ChangePolicy().extension("CROSS"),
                new DefineInstrument().instrument(1).priceRange(1, 9),
                new ChangeInstrumentRules().instrument(1).assets(1, 2),
                ExtensionCommand.administrative(100, 1).instrument(1),
                ExtensionCommand.administrative(100, 2).instrument(1),
                ExtensionCommand.administrative(100, 3).instrument(1).account(SHORT),
                ExtensionCommand.administrative(100, 3).instrument(1).account(ISOLATED))
                .forEach(sessions.get(1)::submit);
            exchange.snapshot().join();
        }
    }

    @Test
    void shouldKeepForcedFillsWithTheirProfitForTheAccountsSession() {
        final ExchangeView view = read(1);

        assertThat(view.orderCache(LONG).trades()).map(each -> each.order().origin() + " " + each.fill().profit())
            .containsExactly("CUSTOMER 0", "LIQUIDATION -36000000", "SETTLEMENT 13200000");
        assertThat(view.orderCache(LONG).endedOrders()).hasSize(4)
            .allMatch(order -> order.terms().attributes().isEmpty());
        assertThat(view.orderCache(UNFUNDED).endedOrders()).map(Order::ended)
            .containsExactly(EndReason.INSUFFICIENT_BALANCE);
        assertThat(view.sessions()).allMatch(session -> view.orderCache(session).liveOrders().isEmpty());
    }

    @Test
    void shouldLeaveOffBookTradesOutOfTheMarketAlsoAfterACheckpoint() {
        final ExchangeView first = read(1);
        final ExchangeView restored = new ExchangeView(Map.of(), 1);
        final Gson gson = new Gson();
        final Map<String, Object> parts = new HashMap<>();
        first.parts().forEach(
            part -> parts.put(part.name(), gson.fromJson(gson.toJson(part.capture().get().get()), part.type())));
        restored.begin(first.engine());
        restored.parts().forEach(part -> part.restoreFrom(parts));

        for (final ExchangeView view : List.of(first, restored)) {
            final Symbol symbol = view.symbols().of(INSTRUMENT);
            assertThat(RecentMarket.trades(view, symbol, Page.latest(9))).map(Market.Trade::id)
                .containsExactly(1L, 2L, 4L);
            assertThat(view.market(symbol).candles().since(0))
                .extracting(Candles.Candle::low, Candles.Candle::close).containsExactly(8_800L, 8_900L);
            assertThat(view.market(symbol).side(Side.BUY)).isEmpty();
        }
    }

    @Test
    void shouldFindTheSameRecipientsWithoutTheOrderAndWithANewerEngine() {
        read(1);
        final List<String> expected = recipients();
        read(beforeBust + 1);

        assertThat(recipients()).isEqualTo(expected).contains("BUSTED 11 11", "BUSTED 12 12", "TRADED 13 13");
    }

    @Test
    void shouldForwardAnotherExtensionsTradeToBothHoldersAndToTheSessionsThatItHasTold() {
        read(1);

        assertThat(decisions.stream().flatMap(decision -> decision.forwarded().values().stream()))
            .map(each -> each.participant() + " " + each.copies().stream().map(copy -> copy.order().origin()).toList())
            .endsWith("12 [EXTENSION]", "13 []", "12 [EXTENSION]", "13 []");
    }

    @Test
    void shouldTreatAnOrdinaryOrderAsTheSessionsOwnButNotAsItsCommand() {
        final ExchangeView view = read(1);

        assertThat(decisions.stream().flatMap(decision -> decision.executions().stream())
            .filter(each -> each.order().symbol().id() == 1 && each.order().origin() == Origin.CUSTOMER))
            .map(each -> each.kind() + " " + each.order().session() + " " + each.isEntry())
            .containsExactly("ACCEPTED 12 false", "ACCEPTED 13 false", "TRADED 13 false", "TRADED 12 false");
        assertThat(view.orderCache(SHORT).trades()).last().matches(each -> each.fill().price() == 6);
    }

    private List<String> recipients() {
        return decisions.stream().filter(decision -> decision.sequence() > beforeBust)
            .flatMap(decision -> decision.forwarded().values().stream())
            .flatMap(each -> each.copies().stream()
                .map(copy -> copy.kind() + " " + each.participant() + " " + copy.order().session())).toList();
    }

    private ExchangeView read(final long first) {
        final ExchangeView view = new ExchangeView(Map.of(), 1);
        decisions.clear();
        view.add(new ExchangeViewListener() {
            @Override
            public void onDecision(final Decision decision) {
                decisions.add(decision);
            }
        });
        try (JournalReader journal = JournalReader.open(directory.resolve("journal"))) {
            final EngineStart start = new EngineStart(config, directory.resolve("snapshots"));
            view.begin(first == 1 ? start.earliest(journal) : start.latest(journal, Long.MAX_VALUE));
            journal.seek(first);
            LongStream.rangeClosed(first, journal.lastSequence()).forEach(sequence -> view.onRecord(journal.next()));
        }
        return view;
    }
}
