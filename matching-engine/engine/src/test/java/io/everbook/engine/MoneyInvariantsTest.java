package io.everbook.engine;

import io.everbook.api.AmendSpecialOrder;
import io.everbook.api.ChangeAccount;
import io.everbook.api.MassCancel;
import io.everbook.api.MassQuote;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Random;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.LedgerRig.BASE;
import static io.everbook.engine.LedgerRig.QUOTE;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * I15 on random orders of every kind: no money comes from nowhere or is lost, nobody owes any, and what is reserved is
 * reserved for open orders alone.
 */
class MoneyInvariantsTest {
    private static final long DEPOSIT = 60_000;
    private static final int[] SESSIONS = {101, 201};
    private static final SelfTradePrevention[] MODES = {
        SelfTradePrevention.NONE, SelfTradePrevention.CANCEL_NEWEST, SelfTradePrevention.CANCEL_OLDEST,
        SelfTradePrevention.CANCEL_BOTH, SelfTradePrevention.DECREMENT};
    private static final InstrumentState[] STATES = {
        InstrumentState.CONTINUOUS, InstrumentState.OPENING_AUCTION, InstrumentState.CONTINUOUS,
        InstrumentState.LIMIT_ONLY, InstrumentState.CONTINUOUS, InstrumentState.CLOSING_AUCTION,
        InstrumentState.CLOSED, InstrumentState.OPENING_AUCTION};

    private final LedgerRig rig = LedgerRig.spot();
    private Random random;
    private long timeNs = 1_000;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldNeitherMakeNorLoseMoney(final int seed) {
        random = new Random(seed);
        for (final int account : new int[] {5, 6}) {
            rig.deposit(account, BASE, DEPOSIT / 100).deposit(account, QUOTE, DEPOSIT);
        }
        rig.fees(seed % 2 == 0 ? -700 : 1_300, 2_100);
        int filled = 0;
        for (int i = 0; i < 6_000; i++) {
            rig.rig.time(timeNs += random.nextInt(50));
            filled += (int) next().stream().filter(line -> line.contains("EXECUTED")).count();
            check(seed + ", command " + i);
            if (i % 1_000 == 999) {
                rig.copy();
            }
        }
        assertThat(filled).isGreaterThan(500);
        cancelAll();
        for (int account = 0; account < 7; account++) {
            assertThat(rig.funds(account, BASE)).as("account %s, seed %s", account, seed).endsWith("/0");
            assertThat(rig.funds(account, QUOTE)).as("account %s, seed %s", account, seed).endsWith("/0");
        }
    }

    private void check(final String where) {
        for (final int asset : new int[] {BASE, QUOTE}) {
            long sum = 0;
            for (int account = 0; account < 7; account++) {
                sum += rig.rig.engine().balance(account, asset);
                assertThat(rig.rig.engine().reserved(account, asset)).as(where).isNotNegative();
                if (account > 0) {
                    assertThat(rig.rig.engine().balance(account, asset)).as(where).isNotNegative();
                }
            }
            assertThat(sum).as(where).isEqualTo(asset == BASE ? DEPOSIT / 50 : DEPOSIT * 2);
        }
    }

    private void cancelAll() {
        for (final int session : SESSIONS) {
            rig.send(session, new MassCancel());
        }
    }

    private List<String> next() {
        final int session = SESSIONS[random.nextInt(SESSIONS.length)];
        final int id = 1 + random.nextInt(30);
        return switch (random.nextInt(24)) {
            case 0 -> rig.send(session, EngineRig.cancel(id));
            case 1 -> rig.send(session, EngineRig.amend(id).price(price()));
            case 2 -> rig.send(session, EngineRig.amend(id).quantity(quantity()));
            case 3 -> rig.send(session, EngineRig.market(id, side(), quantity()));
            case 4, 5 -> rig.send(session, list(id));
            case 6 -> rig.send(session, new MassQuote().quoteId(9).quote(7, 95, quantity(), 100 + price() - 80, 10));
            case 7 -> random.nextInt(10) == 0 ? state() : List.of();
            case 8 -> rig.send(session, new AmendSpecialOrder().instrument(7).clientOrderId(0, id).stopPrice(price()));
            case 9, 10, 11, 12, 13, 14 -> rig.send(session, special(id));
            case 15 -> random.nextInt(20) == 0 ? switchAccount() : List.of();
            default -> rig.send(session, EngineRig.limit(id, side(), price(), quantity()));
        };
    }

    private List<String> state() {
        return rig.rig.state(STATES[random.nextInt(STATES.length)]);
    }

    private List<String> switchAccount() {
        rig.send(OPERATOR, new ChangeAccount().account(5).enabled(false));
        return rig.send(OPERATOR, new ChangeAccount().account(5).enabled(true));
    }

    private NewOrderList list(final int id) {
        final Side side = side();
        final long quantity = quantity();
        final OrderLeg limit = leg(id, side, quantity).limit(price());
        final OrderLeg stop = random.nextBoolean()
            ? leg(id + 100, side, quantity).stop(price())
            : leg(id + 100, side, quantity).stopLimit(price(), price());
        return switch (random.nextInt(3)) {
            case 0 -> new NewOrderList().instrument(7).oco(limit, stop);
            case 1 -> new NewOrderList().instrument(7).oto(leg(id + 200, side(), quantity()).limit(price()), stop);
            default -> new NewOrderList().instrument(7)
                .otoco(leg(id + 200, side(), quantity()).limit(price()), limit, stop);
        };
    }

    private static OrderLeg leg(final int id, final Side side, final long quantity) {
        return new OrderLeg().clientOrderId(0, id).side(side).quantity(quantity);
    }

    private NewSpecialOrder special(final int id) {
        final NewSpecialOrder order = new NewSpecialOrder().instrument(7).clientOrderId(0, id).side(side())
            .quantity(quantity()).selfTradePrevention(MODES[random.nextInt(MODES.length)]);
        return switch (random.nextInt(11)) {
            case 0 -> order.stop(price());
            case 1 -> order.stop(price()).protection(10);
            case 2 -> order.stopLimit(price(), price());
            case 3 -> order.trailing(100 + random.nextInt(500));
            case 4 -> order.market().protection(5);
            case 5 -> order.market().restAtProtection(5);
            case 6 -> order.market().quoteAmount(1 + random.nextInt(5_000));
            case 7 -> order.limit(price()).iceberg(10);
            case 8 -> order.limit(price()).goodTill(timeNs + random.nextInt(5_000));
            case 9 -> order.limitIfTouched(price(), price());
            default -> order.limit(price()).hidden();
        };
    }

    private Side side() {
        return random.nextBoolean() ? Side.BUY : Side.SELL;
    }

    private long price() {
        return 80 + 5 * random.nextInt(9);
    }

    private long quantity() {
        return 10 * (1 + random.nextInt(12));
    }
}
