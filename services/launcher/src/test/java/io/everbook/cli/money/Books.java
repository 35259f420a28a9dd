package io.everbook.cli.money;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.api.AdjustBalance;
import io.everbook.api.Bytes32;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineAsset;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.Deposit;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.ResumeChannel;
import io.everbook.api.TradingSession;
import io.everbook.api.Withdrawal;
import io.everbook.cli.Commands;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.EngineAccess;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.gateway.sandbox.PerpetualScript;
import io.everbook.history.HistoryConfig;
import io.everbook.history.HistoryDatabase;
import io.everbook.history.HistoryWriter;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/** A running exchange with channel 1, the accounts 5 and 6, and asset 1 with two decimals. Its time is simulated. */
final class Books implements AutoCloseable, EventListener {
    private final List<Reason> rejections = new ArrayList<>();
    private final Path directory;
    private final EmbeddedExchange exchange;
    private final Map<Integer, TradingSession> sessions = new HashMap<>();
    private volatile long nowNs = TimeUnit.SECONDS.toNanos(Instant.parse("2026-03-01T12:00:00Z").getEpochSecond());

    Books(final Path directory) {
        this(directory, EngineConfig.builder().spotRisk());
    }

    Books(final Path directory, final EngineConfig.Builder engine) {
        this.directory = directory;
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder()
            .directory(directory).engine(engine.maxOrders(64).conclude()).clock(() -> nowNs).conclude());
        operator(new DefineAsset().asset(1).decimals(2), new DefineParticipant().participant(2),
            new DefineAccount().account(5).participant(2), new DefineAccount().account(6).participant(2),
            new DefineSession().newSession(2).participant(2).trader(false).custody(true),
            new DefineSession().newSession(3).participant(2), new DefineChannel().channel(1).custodySession(2));
        wallet(new ResumeChannel().channel(1));
    }

    static Deposit deposit(final long entry, final int account, final long amount) {
        return new Deposit().channel(1).entry(entry).account(account).asset(1).amount(amount);
    }

    /** A withdrawal from account 5 with a fee of 0.01. */
    static Withdrawal terms(final long id, final long amount) {
        return new Withdrawal(new UUID(0, id), 5, 1, amount, 1, 1, Bytes32.ZERO);
    }

    long operator(final Command<?>... commands) {
        return send(1, commands);
    }

    long wallet(final Command<?>... commands) {
        return send(2, commands);
    }

    /** Account 5 buys 10 of asset 3 from account 6 for 70 of asset 4. */
    void trade() {
        operator(new DefineInstrument().instrument(7), new ChangeInstrumentRules().instrument(7).assets(3, 4),
            new AdjustBalance().account(5).asset(4).deposit(100), new AdjustBalance().account(6).asset(3).deposit(10));
        final NewOrder order = new NewOrder().instrument(7).limit(7).quantity(10);
        send(3, order.clientOrderId(0, 1).account(6).side(Side.SELL));
        send(3, order.clientOrderId(0, 2).account(5).side(Side.BUY));
    }

    private long send(final int session, final Command<?>... commands) {
        final TradingSession sender = sessions.computeIfAbsent(session, id -> exchange.logon(id, this));
        for (final Command<?> command : commands) {
            assertThat(sender.submit(command)).isPositive();
        }
        exchange.commit();
        assertThat(rejections).isEmpty();
        return exchange.sequence();
    }

    /** Returns the URL of a history database with all records so far. */
    String history() {
        final HistoryDatabase database = HistoryDatabase.sqlite(directory.resolve("history.db"));
        try (HistoryWriter writer = HistoryWriter.launch(
            new HistoryConfig().database(database).directory(directory.resolve("history")), exchange)) {
            assertThat(writer.awaitSequence(exchange.sequence(), Duration.ofMinutes(1))).isTrue();
        }
        return database.url();
    }

    MatchingEngine engine() {
        return EngineAccess.engine(exchange);
    }

    Path snapshot() {
        return exchange.snapshot().join();
    }

    PerpetualScript perpetual() {
        return new PerpetualScript(this::send, ns -> nowNs += ns).define();
    }

    void nextDay() {
        nowNs += TimeUnit.DAYS.toNanos(1);
    }

    /** Returns the output with single spaces, followed by the exit code. */
    String run(final String words) {
        return Commands.run(words + " " + directory).replaceAll("\u001b\\[\\d+m", "").replaceAll("(?m)^ +| +(?= )", "");
    }

    JsonObject json(final String words) {
        return JsonParser.parseString(run(words + " --json").lines().findFirst().orElseThrow()).getAsJsonObject();
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        rejections.add(event.reason());
    }

    @Override
    public void close() {
        exchange.close();
    }
}
