package io.everbook.engine;

import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.MassCancel;
import io.everbook.api.NewSpecialOrder;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.function.IntFunction;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.EngineRig.limit;
import static io.everbook.engine.EngineRig.massCancel;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Commands must not visit orders that they leave alone. Each test takes a second or two, and minutes if every command
 * scans the other orders.
 */
@Timeout(value = 40, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OrderLookupCostTest {
    private static final int ORDERS = 200_000;

    private final EngineRig rig = EngineRig.trading();

    @Test
    void shouldMassCancelWithoutVisitingOtherOrders() {
        rig.instrument(8);
        rig.send(OPERATOR, new DefineAccount().account(5).participant(10));
        repeat(101, i -> limit(i, BUY, 100, 10));
        final List<MassCancel> filters =
            List.of(massCancel().side(SELL), massCancel().instrument(8), massCancel().account(5));

        repeat(101, i -> filters.get(i % filters.size()));

        assertThat(rig.send(101, massCancel().side(BUY))).last().asString().endsWith(" 10000 remaining 190000");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldCountOpenOrdersWithoutVisitingThem() {
        rig.send(OPERATOR, new DefineAccount().account(5).participant(10));
        repeat(101, i -> limit(i, BUY, 100, 10).account(5));
        rig.send(OPERATOR, new ChangeInstrumentRules().instrument(7).maxOpenOrders(ORDERS + 3));

        repeat(102, i -> limit(i, BUY, 105, 10).account(5));

        assertThat(rig.levels(BUY)).startsWith("105 x 30 in 3");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldFollowARisingMarketWithoutVisitingTrailingStops() {
        repeat(101, i -> special(i, SELL).trailing(i == ORDERS ? 100 : 200 + i % 5_000));
        repeat(102, i -> limit(i, SELL, 5L * i, 10));

        repeat(201, i -> limit(i, BUY, 5L * i, 10));

        rig.send(201, limit(1, BUY, 990_000, 50));
        rig.send(102, limit(1, SELL, 990_000, 10));
        assertThat(rig.levels(BUY)).containsExactly("990000 x 30 in 1");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRestWithoutVisitingHiddenOrders() {
        repeat(101, i -> special(i, BUY).limit(100).hidden());

        repeat(102, i -> limit(i, BUY, 100, 10));

        assertThat(rig.send(201, limit(1, SELL, 100, 10))).anyMatch(event -> event.startsWith("102 "));
    }

    private static NewSpecialOrder special(final int id, final Side side) {
        return new NewSpecialOrder().instrument(7).clientOrderId(0, id).side(side).quantity(10);
    }

    private void repeat(final int session, final IntFunction<Command<?>> commands) {
        final MatchingEngine engine = rig.engine();
        for (int i = 1; i <= ORDERS && !Thread.currentThread().isInterrupted(); i++) {
            final int length = commands.apply(i).encode(rig.command, 0, 1, session, rig.nextNumber(session), 0);
            engine.apply(engine.sequence() + 1, engine.timeNs(), session, rig.command, 0, length, rig.events);
        }
    }
}
