package io.everbook.testkit.verify.alerts;

import io.everbook.api.CancelOrder;
import io.everbook.api.Command;
import io.everbook.api.NewOrder;
import io.everbook.protocol.Side;
import io.everbook.testkit.flow.FlowInstruments;
import io.everbook.testkit.flow.OrderFlow;

import java.util.ArrayDeque;
import java.util.Deque;

/** Keeps a hundred levels on each side of one book and changes them with every command; now and then it trades. */
final class DeepBook implements OrderFlow {
    private static final int LEVELS = 100;
    private static final int RESTING = 2 * LEVELS + 10;

    private final Deque<Long> resting = new ArrayDeque<>();
    private long count;

    DeepBook(final int session) {
        count = (long) session << 32;
    }

    @Override
    public Command<?> next() {
        if (resting.size() > RESTING) {
            return new CancelOrder().instrument(FlowInstruments.GENERATED_FIRST).clientOrderId(0, resting.remove());
        }
        resting.add(++count);
        final boolean buys = count % 2 == 0;
        final long away = count % 211 == 0 ? -5 : 5 * (1 + count / 2 % (LEVELS + 2));
        return new NewOrder().instrument(FlowInstruments.GENERATED_FIRST).clientOrderId(0, count)
            .side(buys ? Side.BUY : Side.SELL).limit(10_000 + (buys ? -away : away))
            .quantity(away < 0 ? 10 : 100 + 10 * (count % 37));
    }

    @Override
    public long tag() {
        return 0;
    }
}
