package io.everbook.outcome;

import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.NewOrder;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.api.SetClientIdWindow;
import io.everbook.embedded.JournaledEngine;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderAnswerDecoder;
import io.everbook.protocol.OutcomeStatus;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TradeAnswerDecoder;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * OUT-1: status of special orders, of lists, of auction trades and of busted ones.
 */
class SpecialOutcomesTest {
    private static final int TRADER = 11;
    private static final int OTHER = 13;

    @TempDir
    Path directory;

    private final NewSpecialOrder special = new NewSpecialOrder();
    private JournaledEngine engine;
    private OutcomeStore store;
    private OutcomeReader reader;
    private long orders;

    @BeforeEach
    void open() {
        open(directory, EngineConfig.builder());
    }

    private void open(final Path root, final EngineConfig.Builder config) {
        final StoreRig rig = new StoreRig(root);
        engine = new JournaledEngine(root.resolve("exchange").resolve("journal"), config);
        store = new OutcomeStore(rig.store().conclude());
        reader = OutcomeReader.open(rig.storeDirectory());
    }

    @AfterEach
    void close() {
        reader.close();
        store.close();
        engine.close();
    }

    @Test
    void shouldTellThatAStopWentLive() {
        submit(TRADER, special.reset().side(Side.SELL).stopLimit(100, 100).quantity(4));
        assertThat(order(TRADER, 1).status()).isEqualTo(OutcomeStatus.NEW);

        submit(OTHER, new NewOrder().limit(100).quantity(1));
        submit(OTHER, new NewOrder().side(Side.SELL).limit(100).quantity(1));
        assertThat(order(TRADER, 1).status()).isEqualTo(OutcomeStatus.TRIGGERED);

        submit(OTHER, new NewOrder().limit(100).quantity(1));
        assertThat(order(TRADER, 1).status()).isEqualTo(OutcomeStatus.PARTIALLY_FILLED);
        assertThat(order(TRADER, 1).execInst().special()).isTrue();
    }

    @Test
    void shouldShowAWholeOrderWithItsNewQuantityAndAsNewWhenItIsParkedAgain() {
        close();
        open(directory.resolve("positions"), EngineConfig.builder().positionRisk());
        List.of(new DefineAccount().account(1).participant(2), new DefineAccount().account(2).participant(3),
            new ChangeSession().targetSession(TRADER).account(1), new ChangeSession().targetSession(OTHER).account(2),
            new ChangeInstrumentRules().instrument(1).assets(0, 1))
            .forEach(command -> engine.submit(Genesis.OPERATOR_SESSION, command));
        submit(OTHER, new NewOrder().side(Side.SELL).limit(100).quantity(1));
        submit(TRADER, new NewOrder().limit(100).quantity(1));
        submit(TRADER, special.reset().side(Side.SELL).stop(90).wholePosition());
        submit(OTHER, new NewOrder().side(Side.SELL).limit(90).quantity(2));

        submit(TRADER, new NewOrder().limit(90).quantity(2));

        requireOrder(order(TRADER, 3), OutcomeStatus.NEW, 3, 3);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldTellWhatSelfTradePreventionTookOff() {
        submit(TRADER, new NewOrder().limit(100).quantity(5));
        submit(TRADER, special.reset().side(Side.SELL).limit(100).quantity(2)
            .selfTradePrevention(SelfTradePrevention.DECREMENT));

        requireOrder(order(TRADER, 1), OutcomeStatus.NEW, 3, 3);
        requireOrder(order(TRADER, 2), OutcomeStatus.PREVENTED, 0, 0);
        assertThat(reader.outcome(TRADER, 2, 0, 0).status()).isEqualTo(OutcomeStatus.NEW);
    }

    @Test
    void shouldFollowAPegAndNameItAsTheOutcomeOfItsRepeat() {
        submit(TRADER, new SetClientIdWindow().orders(8));
        submit(OTHER, new NewOrder().limit(100).quantity(1));
        submit(TRADER, special.reset().pegged(PegPrice.PRIMARY, 0).following().quantity(4));
        submit(OTHER, new NewOrder().limit(101).quantity(1));
        engine.submit(TRADER, special);
        StoreRig.follow(store, engine.sequence());

        assertThat(order(TRADER, 2).price()).isEqualTo(101);
        assertThat(reader.outcome(TRADER, 3, 0, 0).reason()).isEqualTo(Reason.DUPLICATE_CLIENT_ORDER_ID);
        assertThat(reader.outcome(TRADER, 3, 0, 0).orderId()).isEqualTo(order(TRADER, 2).orderId());
    }

    @Test
    void shouldKeepEveryOrderOfAList() {
        submit(TRADER, new NewOrderList().otoco(leg(Side.BUY).limit(90), leg(Side.SELL).limit(120),
            leg(Side.SELL).stop(80)));

        for (long name = 1; name <= 3; name++) {
            requireOrder(order(TRADER, name), OutcomeStatus.NEW, 6, 6);
        }
        assertThat(reader.outcome(TRADER, 1, 0, 0).orderId()).isEqualTo(order(TRADER, 1).orderId());
    }

    @Test
    void shouldTellThePriceAtWhichAMarketOrderCameToRest() {
        submit(OTHER, new NewOrder().side(Side.SELL).limit(100).quantity(1));
        submit(TRADER, special.reset().market().quantity(4).restAtProtection(2));

        requireOrder(order(TRADER, 2), OutcomeStatus.PARTIALLY_FILLED, 4, 3);
        assertThat(order(TRADER, 2).price()).isEqualTo(102);
    }

    @Test
    void shouldKeepAnAuctionsTradeWithoutAnAggressor() {
        submit(Genesis.OPERATOR_SESSION, new ChangeInstrumentState().state(InstrumentState.OPENING_AUCTION));
        submit(TRADER, new NewOrder().side(Side.SELL).limit(100).quantity(4));
        submit(OTHER, new NewOrder().limit(100).quantity(4));
        submit(Genesis.OPERATOR_SESSION, new ChangeInstrumentState().state(InstrumentState.CONTINUOUS));

        final long seller = order(TRADER, 1).orderId();
        final long buyer = order(OTHER, 2).orderId();
        final TradeAnswerDecoder trade = reader.trade(1, 1, 0);
        assertThat(trade.aggressorSide()).isEqualTo(Side.NULL_VAL);
        assertThat(trade.aggressorOrderId()).isEqualTo(buyer);
        assertThat(trade.makerOrderId()).isEqualTo(seller);
    }

    @Test
    void shouldTellOfBustsAndCorrections() {
        submit(OTHER, new NewOrder().side(Side.SELL).limit(100).quantity(4));
        submit(TRADER, new NewOrder().limit(100).quantity(4));

        submit(Genesis.OPERATOR_SESSION, new BustTrade().correct(1, 105));
        assertThat(reader.trade(1, 1, 0).price()).isEqualTo(105);
        assertThat(reader.trade(1, 1, 0).busted()).isZero();
        assertThat(order(TRADER, 2).averagePrice()).isEqualTo(105);

        submit(Genesis.OPERATOR_SESSION, new BustTrade().bust(1));
        assertThat(reader.trade(1, 1, 0).busted()).isEqualTo((short) 1);
        assertThat(reader.outcome(Genesis.OPERATOR_SESSION, 8, 0, 0).status()).isEqualTo(OutcomeStatus.DONE);
    }

    @Test
    void shouldTellThatAnOperatorsCommandIsDone() {
        submit(Genesis.OPERATOR_SESSION, new ChangeInstrumentRules());

        assertThat(reader.outcome(Genesis.OPERATOR_SESSION, 8, 0, 0).status()).isEqualTo(OutcomeStatus.DONE);
    }

    private OrderLeg leg(final Side side) {
        return new OrderLeg().clientOrderId(0, ++orders).side(side).quantity(6);
    }

    private void submit(final int session, final Command<?> command) {
        if (command instanceof NewOrder order) {
            order.clientOrderId(0, ++orders);
        } else if (command instanceof NewSpecialOrder order) {
            order.clientOrderId(0, ++orders);
        }
        engine.submit(session, command.instrument(1));
        StoreRig.follow(store, engine.sequence());
    }

    private OrderAnswerDecoder order(final int session, final long name) {
        return reader.order(session, 0, name, engine.sequence());
    }

    private static void requireOrder(
        final OrderAnswerDecoder order, final OutcomeStatus status, final long quantity, final long open) {
        assertThat(order.status()).isEqualTo(status);
        assertThat(order.quantity()).isEqualTo(quantity);
        assertThat(order.openQuantity()).isEqualTo(open);
    }
}
