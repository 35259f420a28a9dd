package io.everbook.jmh.engine;

import io.everbook.api.CancelOrder;
import io.everbook.api.Command;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.protocol.Side;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A deterministic, pre-encoded flow of limit orders around a drifting price, from 100 sessions in one instrument. About
 * half of the orders are cancelled by client order id.
 */
final class PlainFlow {
    static final int COMMANDS = 200_000;

    private static final int SESSIONS = 100;
    private static final int ROOM = 128;
    private static final int NUMBER = 16;
    private static final int MOST_LIVE = 5_000;

    private final MassCancel cancelAll = new MassCancel();
    private final CommandPathEngine commandPath = new CommandPathEngine(SESSIONS, 64, 1);
    private final UnsafeBuffer commands =
        new UnsafeBuffer(ByteBuffer.allocateDirect(COMMANDS * ROOM + Command.MAX_ENCODED_LENGTH));
    private final int[] lengths = new int[COMMANDS];
    private final int[] senders = new int[COMMANDS];
    private final long[] numbers = new long[CommandPathEngine.FIRST + SESSIONS];

    PlainFlow() {
        encode(new SplittableRandom(5));
    }

    private void encode(final SplittableRandom random) {
        final List<Integer> live = new ArrayList<>();
        long middle = 100_000;
        for (int i = 0; i < COMMANDS; i++) {
            if (live.size() > MOST_LIVE || !live.isEmpty() && random.nextInt(100) < 40) {
                final int order = live.remove(random.nextInt(live.size()));
                put(i, senders[order],
                    new CancelOrder().instrument(CommandPathEngine.FIRST_INSTRUMENT).clientOrderId(0, order + 1));
            } else {
                middle += random.nextInt(3) - 1;
                live.add(i);
                put(i, CommandPathEngine.FIRST + random.nextInt(SESSIONS), order(random, i + 1, middle));
            }
        }
    }

    private static NewOrder order(final SplittableRandom random, final int clientId, final long middle) {
        final boolean buys = random.nextBoolean();
        final long away = random.nextInt(100) < 85 ? 1 + random.nextInt(40) : -random.nextInt(3);
        return new NewOrder().instrument(CommandPathEngine.FIRST_INSTRUMENT).clientOrderId(0, clientId)
            .side(buys ? Side.BUY : Side.SELL)
            .limit(buys ? middle - away : middle + away).quantity(1 + random.nextInt(50));
    }

    private void put(final int place, final int session, final Command<?> command) {
        senders[place] = session;
        lengths[place] = command.encode(commands, place * ROOM, 1, session, 0, 0);
    }

    void beginAgain() {
        for (int session = CommandPathEngine.FIRST; session < CommandPathEngine.FIRST + SESSIONS; session++) {
            commandPath.send(session, ++numbers[session], cancelAll);
        }
        for (int i = 0; i < COMMANDS; i++) {
            commands.putLong(i * ROOM + NUMBER, ++numbers[senders[i]], ByteOrder.LITTLE_ENDIAN);
        }
    }

    int play() {
        for (int i = 0; i < COMMANDS; i++) {
            commandPath.take(senders[i], commands, i * ROOM, lengths[i]);
        }
        return commandPath.events().eventsLength();
    }
}
