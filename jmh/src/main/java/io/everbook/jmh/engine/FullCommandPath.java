package io.everbook.jmh.engine;

import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.engine.EventBuffer;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.testkit.replay.FlowEvents;
import io.everbook.testkit.replay.FlowReport;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * The engine as sites run it, with encoded commands and events and {@value #SESSIONS} logged-on sessions that use
 * self-trade prevention.
 *
 *
 * <p>A seeded half of the cancels use the exchange order id. The other cancels and all amends use the client order id.
 * So do cancels of closed orders, because the report shows that id.
 */
final class FullCommandPath implements BenchmarkedEngine, EventListener {
    static final int SESSIONS = 1_000;
    static final int WINDOW = 64;

    private static final long CLIENT_ID_HIGH = 1;
    private static final long SEED = 11;
    /** The number of warm-up orders per session, which bring all tables to their full size. */
    static final int EARLIER_ORDERS = 32;
    /** An upper bound for the length of a command in the flow. */
    private static final int ROOM = 112;
    private static final int NUMBER =
        MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.commandNumberEncodingOffset();

    private final EventDispatcher dispatcher = new EventDispatcher();
    private final Flow flow;
    private final long[] orderIds;
    private final boolean knowsOrderIds;
    /** Each message as its session sends it. */
    final UnsafeBuffer commands;
    final int[] offsets;
    final int[] lengths;
    final int[] senders;
    private final long[] lastNumbers = new long[CommandPathEngine.FIRST + SESSIONS];
    private final MassCancel cancelAll = new MassCancel();
    private CommandPathEngine commandPath;

    FullCommandPath(final Flow flow) {
        this(flow, true);
    }

    /**
     * Creates the engine.
     *
     * @param flow the flow to be encoded.
     * @param knowsOrderIds whether cancels may name the exchange's order id.
     */
    FullCommandPath(final Flow flow, final boolean knowsOrderIds) {
        this.flow = flow;
        this.knowsOrderIds = knowsOrderIds;
        orderIds = new long[flow.idBound()];
        commands = new UnsafeBuffer(ByteBuffer.allocateDirect(flow.size() * ROOM + Command.MAX_ENCODED_LENGTH));
        offsets = new int[flow.size()];
        lengths = new int[flow.size()];
        senders = new int[flow.size()];
    }

    @Override
    public FlowReport dryRun() {
        final Senders drawn = new Senders(flow, SESSIONS, SEED);
        begin(false);
        play(drawn);
        drawn.part();
        begin();
        return play(drawn);
    }

    private FlowReport play(final Senders drawn) {
        final FlowEvents events = new FlowEvents();
        final SplittableRandom random = new SplittableRandom(SEED);
        final long[] numbers = new long[SESSIONS];
        Arrays.fill(numbers, EARLIER_ORDERS + 1);
        int offset = 0;
        for (int message = 0; message < flow.size(); message++) {
            events.begin(message);
            final int sender = drawn.of(flow.ids[message]);
            senders[message] = CommandPathEngine.FIRST + sender;
            offsets[message] = offset;
            lengths[message] = command(message, events, knowsOrderIds && random.nextBoolean())
                .encode(commands, offset, 1, senders[message], ++numbers[sender], 0);
            offset = BitUtil.align(offset + lengths[message], Long.BYTES);
            apply(message);
            dispatchEvents(events);
            dispatchEvents(drawn);
            dispatchEvents(this);
        }
        if (!events.surprises().isEmpty()) {
            throw new EverbookException("the flow caused unexpected events: " + events.surprises());
        }
        return events.report();
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        orderIds[(int) event.clientOrderId().low()] = event.orderId();
    }

    private void dispatchEvents(final EventListener listener) {
        final EventBuffer events = commandPath.events();
        dispatcher.dispatchAll(events.buffer(), events.eventsOffset(), events.eventsLength(), listener);
    }

    private Command<?> command(final int message, final FlowEvents known, final boolean byOrderId) {
        final long id = flow.ids[message];
        return switch (flow.types[message]) {
            case Flow.NEW ->
                new NewOrder().instrument(CommandPathEngine.instrument(flow, message)).clientOrderId(CLIENT_ID_HIGH, id)
                .side(flow.buys[message] ? Side.BUY : Side.SELL)
                .limit(flow.prices[message]).quantity(flow.quantities[message])
                .timeInForce(flow.immediate[message] ? TimeInForce.IOC : TimeInForce.GTC);
            case Flow.CANCEL -> byOrderId && known.isLive(id)
                ? new CancelOrder().instrument(CommandPathEngine.instrument(flow, message)).orderId(orderIds[(int) id])
                : new CancelOrder().instrument(CommandPathEngine.instrument(flow, message))
                    .clientOrderId(CLIENT_ID_HIGH, id);
            default -> new AmendOrder().instrument(CommandPathEngine.instrument(flow, message))
                .clientOrderId(CLIENT_ID_HIGH, id)
                .price(flow.prices[message]).quantity(flow.quantities[message] + known.executed(id));
        };
    }

    @Override
    public void begin() {
        begin(true);
    }

    private void begin(final boolean prevented) {
        commandPath = new CommandPathEngine(SESSIONS, WINDOW, flow.instruments());
        for (int session = CommandPathEngine.FIRST; prevented && session < CommandPathEngine.FIRST + SESSIONS;
            session++) {
            commandPath.operate(new ChangeSession()
                .targetSession(session).selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST));
        }
        for (int order = 1; order <= EARLIER_ORDERS; order++) {
            for (int session = CommandPathEngine.FIRST; session < CommandPathEngine.FIRST + SESSIONS; session++) {
                commandPath.send(session, order, new NewOrder().instrument(CommandPathEngine.FIRST_INSTRUMENT)
                    .clientOrderId(0, order).side(Side.BUY).limit(order).quantity(1));
            }
        }
        for (int session = CommandPathEngine.FIRST; session < CommandPathEngine.FIRST + SESSIONS; session++) {
            commandPath.send(session, EARLIER_ORDERS + 1, cancelAll);
        }
        Arrays.fill(lastNumbers, EARLIER_ORDERS + 1);
    }

    /** Renumbers the commands for the next repetition, and fails if the previous one left a gap. */
    @Override
    public void beginAgain(final int messages) {
        for (int session = CommandPathEngine.FIRST; session < CommandPathEngine.FIRST + SESSIONS; session++) {
            commandPath.send(session, ++lastNumbers[session], cancelAll);
            if (commandPath.refused()) {
                throw new IllegalStateException("commands of session " + session + " were refused");
            }
        }
        for (int message = 0; message < messages; message++) {
            commands.putLong(offsets[message] + NUMBER, ++lastNumbers[senders[message]], ByteOrder.LITTLE_ENDIAN);
        }
    }

    @Override
    public void apply(final int message) {
        commandPath.take(senders[message], commands, offsets[message], lengths[message]);
    }
}
