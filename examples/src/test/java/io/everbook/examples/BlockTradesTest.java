package io.everbook.examples;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.CloseAccount;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.EventListener;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.EngineConfig;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.ExtensionEventDecoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import static org.assertj.core.api.Assertions.assertThat;

/** Negotiates block trades on an exchange that finds the extension by its name. */
@Timeout(120)
class BlockTradesTest implements EventListener {
    private static final int OPERATOR = 1;
    private static final int ALICE = BlockTradeExchange.ALICE;
    private static final int BOB = BlockTradeExchange.BOB;

    @TempDir
    private Path directory;
    private final AtomicLong clock = new AtomicLong(TimeUnit.DAYS.toNanos(20_000));
    private final List<Integer> eventTypes = new ArrayList<>();
    private EmbeddedExchange exchange;
    private Reason result;
    private long proposal;

    @BeforeEach
    void define() {
        open();
        BlockTradeExchange.define(exchange.logon(OPERATOR, this));
    }

    @AfterEach
    void close() {
        exchange.close();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldBookOnceForTheCounterpartyAfterARestart() {
        assertThat(send(BOB, BlockTradeExchange.propose(ALICE, 2_001, -500))).isEqualTo(Reason.NONE);
        assertThat(accept(BOB)).isEqualTo(Reason.UNKNOWN_ORDER);
        assertThat(accept(ALICE)).isEqualTo(Reason.INSUFFICIENT_BALANCE);
        exchange.snapshot().join();
        exchange.close();
        open();
        send(OPERATOR, new AdjustBalance().account(ALICE).asset(BlockTradeExchange.USD).deposit(2_000));

        assertThat(accept(ALICE)).isEqualTo(Reason.NONE);
        clock.addAndGet(BlockTrades.LIFETIME_NS);
        assertThat(accept(ALICE)).isEqualTo(Reason.UNKNOWN_ORDER);
        assertThat(exchange.balance(BOB, BlockTradeExchange.USD)).isEqualTo(1_000_500 - 1_001);
        assertThat(exchange.balance(ALICE, BlockTradeExchange.GOLD)).isEqualTo(500);
    }

    @Test
    void shouldLimitOpenProposalsAndKeepTheirAccountsUntilTheyExpire() {
        send(OPERATOR, new DefineAccount().account(9).participant(BOB));
        for (int i = 0; i < BlockTrades.MAX_OPEN_PROPOSALS; i++) {
            assertThat(propose(9, 1_000, 100)).isEqualTo(Reason.NONE);
        }
        assertThat(propose(BOB, 1_000, 100)).isEqualTo(Reason.TOO_MANY);
        assertThat(send(OPERATOR, new CloseAccount().account(9))).isEqualTo(Reason.ACCOUNT_IN_USE);

        eventTypes.clear();
        clock.addAndGet(BlockTrades.LIFETIME_NS);
        exchange.poll();
        assertThat(eventTypes).hasSize(2 * BlockTrades.MAX_OPEN_PROPOSALS).containsOnly(BlockTrades.EXPIRED);
        assertThat(send(OPERATOR, new CloseAccount().account(9))).isEqualTo(Reason.NONE);
        assertThat(propose(BOB, 1_000, 100)).isEqualTo(Reason.NONE);
    }

    @Test
    void shouldRejectInvalidValuesWithoutFailing() {
        assertThat(List.of(propose(BOB, 0, 100), propose(BOB, 1, 90), propose(BOB, 1, Long.MIN_VALUE),
            propose(ALICE, 1, 100))).containsOnly(Reason.INVALID_FIELD);
        assertThat(propose(BOB + (1L << 32), 1, 100)).isEqualTo(Reason.UNKNOWN_ACCOUNT);
        propose(BOB, Long.MAX_VALUE, 100);
        assertThat(accept(BOB)).isEqualTo(Reason.NOTIONAL_OVERFLOW);
        propose(BOB, 1, 101);
        assertThat(accept(BOB)).isEqualTo(Reason.QUANTITY_OFF_LOT);

        propose(BOB, 1, 100);
        send(OPERATOR, new ChangeInstrumentState().instrument(1).state(InstrumentState.HALTED));
        assertThat(accept(BOB)).isEqualTo(Reason.WRONG_STATE);
        send(OPERATOR, new RemoveInstrument().instrument(1));
        clock.addAndGet(BlockTrades.LIFETIME_NS);
        assertThat(accept(BOB)).isEqualTo(Reason.UNKNOWN_ORDER);
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        result = event.reason();
    }

    @Override
    public void onExtensionEvent(final ExtensionEventDecoder event) {
        eventTypes.add(event.eventType());
        proposal = event.values(0);
    }

    private void open() {
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).clock(clock::get)
            .engine(EngineConfig.builder().spotRisk().namedPolicy("extensions", "BLOCKS").conclude()).conclude());
    }

    private Reason propose(final long counterparty, final long price, final long quantity) {
        return send(ALICE, BlockTradeExchange.propose(counterparty, price, quantity));
    }

    private Reason accept(final int session) {
        return send(session, BlockTradeExchange.accept(proposal));
    }

    private Reason send(final int session, final Command<?> command) {
        final TradingSession sender = exchange.logon(session, this);
        result = Reason.NONE;
        sender.submit(command);
        return result;
    }
}
