package io.everbook.embedded;

import io.everbook.api.AdjustBalance;
import io.everbook.api.Balances;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSession;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.api.TradingSession;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.risk.SpotRisk;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Risk policies that keep something in mind: each lets an account trade so much and no more.
 */
@Timeout(60)
class PolicyMemoryTest {
    @TempDir
    private Path directory;
    private final Queue<String> messages = new ConcurrentLinkedQueue<>();
    private final List<Reason> refused = new ArrayList<>();

    @Test
    void shouldRememberOverARestartWhatAPolicyDoesNotWrite() {
        try (EmbeddedExchange exchange = open(Limit::new)) {
            define(exchange);
            trade(exchange, 1);
            buy(exchange, 2);
            assertThat(refused).containsExactly(Reason.RISK_REFUSED);
            exchange.snapshot().join();
        }
        assertThat(messages).isEmpty();
        for (int run = 0; run < 2; run++) {
            refused.clear();
            try (EmbeddedExchange exchange = open(Limit::new)) {
                buy(exchange, 3 + run);
                exchange.snapshot().join();
            }
            assertThat(refused).containsExactly(Reason.RISK_REFUSED);
        }
        assertThat(messages).hasSize(2).allMatch(what -> what.contains("PolicyMemoryTest$Limit")
            && what.contains("does not override write") && what.contains("the whole journal is replayed"));
    }

    @Test
    void shouldFindOutAPolicyThatWritesLessThanItKnows() {
        try (EmbeddedExchange exchange = open(Forgetful::new)) {
            define(exchange);
            trade(exchange, 1);
            exchange.snapshot().join();
            buy(exchange, 2);
            while (messages.isEmpty()) {
                LockSupport.parkNanos(1_000_000);
            }
        }
        assertThat(messages).first().asString().contains("the snapshot writer stopped")
            .contains("its risk policy either has state that write and read do not");
    }

    @Test
    void shouldGoOnFromASnapshotWithAPolicyThatWritesAll() {
        try (EmbeddedExchange exchange = open(Written::new)) {
            define(exchange);
            trade(exchange, 1);
            exchange.snapshot().join();
            buy(exchange, 2);
            exchange.snapshot().join();
        }
        try (EmbeddedExchange exchange = open(Written::new)) {
            buy(exchange, 3);
        }
        assertThat(refused).containsExactly(Reason.RISK_REFUSED, Reason.RISK_REFUSED);
        assertThat(messages).isEmpty();
    }

    @Test
    void shouldKeepTheRulesThatADirectoryBeganWith() throws IOException {
        final EmbeddedConfig config = EmbeddedConfig.builder().directory(directory).conclude();
        final Path file = directory.resolve("engine.config");
        assertThat(EngineFile.keep(config, 0).logicVersion()).isEqualTo(MatchingEngine.LOGIC_VERSION);
        assertThat(Files.readString(file)).isEqualTo(
            EngineConfig.defaults().canonical() + "logicVersion=" + MatchingEngine.LOGIC_VERSION + '\n');

        Files.writeString(file, EngineConfig.defaults().canonical());
        assertThat(EngineFile.keep(config, 9).logicVersion()).isEqualTo(1);
        Files.delete(file);
        assertThat(EngineFile.keep(config, 9).logicVersion()).isEqualTo(1);
    }

    private EmbeddedExchange open(final Function<Balances, RiskPolicy> policy) {
        return EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).messages(messages::add)
            .engine(EngineConfig.builder().risk("LIMIT", policy).conclude()).conclude());
    }

    private static void define(final EmbeddedExchange exchange) {
        final TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, new EventListener() { });
        for (int id = 2; id <= 3; id++) {
            operator.submit(new DefineParticipant().participant(id));
            operator.submit(new DefineSession().newSession(id).participant(id));
            operator.submit(new DefineAccount().account(id).participant(id));
            operator.submit(new ChangeSession().targetSession(id).account(id));
            operator.submit(new AdjustBalance().account(id).asset(1).deposit(1_000_000));
            operator.submit(new AdjustBalance().account(id).asset(2).deposit(1_000_000));
        }
        operator.submit(new DefineInstrument().instrument(7).tickSize(1).lotSize(1));
        operator.submit(new ChangeInstrumentRules().instrument(7).assets(2, 1));
    }

    private void trade(final EmbeddedExchange exchange, final long id) {
        submit(exchange, 3, new NewOrder().side(Side.SELL).clientOrderId(0, id));
        buy(exchange, id);
    }

    private void buy(final EmbeddedExchange exchange, final long id) {
        submit(exchange, 2, new NewOrder().side(Side.BUY).clientOrderId(0, id));
    }

    private void submit(final EmbeddedExchange exchange, final int session, final NewOrder order) {
        exchange.logon(session, new EventListener() {
            @Override
            public void onCommandRejected(final CommandRejectedDecoder event) {
                refused.add(event.reason());
            }
        }).submit(order.instrument(7).limit(100).quantity(10));
    }

    /** Twenty, both sides counted. */
    private static class Limit implements RiskPolicy {
        private final SpotRisk spot;
        private long traded;

        Limit(final Balances balances) {
            spot = new SpotRisk(balances);
        }

        long traded() {
            return traded;
        }

        void traded(final long quantity) {
            traded = quantity;
        }

        @Override
        public Reason judge(final RiskOrder order) {
            return traded >= 20 ? Reason.RISK_REFUSED : spot.judge(order);
        }

        @Override
        public int reservedAsset(final RiskOrder order) {
            return spot.reservedAsset(order);
        }

        @Override
        public long reserve(final RiskOrder order) {
            return spot.reserve(order);
        }

        @Override
        public void settle(final RiskOrder order, final long price, final long quantity) {
            traded += quantity;
            spot.settle(order, price, quantity);
        }
    }

    private static final class Written extends Limit {
        Written(final Balances balances) {
            super(balances);
        }

        @Override
        public void write(final LongConsumer out) {
            out.accept(traded());
        }

        @Override
        public void read(final LongSupplier in) {
            traded(in.getAsLong());
        }
    }

    private static final class Forgetful extends Limit {
        Forgetful(final Balances balances) {
            super(balances);
        }

        @Override
        public void write(final LongConsumer out) {
            out.accept(0);
        }

        @Override
        public void read(final LongSupplier in) {
            in.getAsLong();
        }
    }
}
