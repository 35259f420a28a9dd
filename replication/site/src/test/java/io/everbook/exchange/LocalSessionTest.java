package io.everbook.exchange;

import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EncodedCommand;
import io.everbook.api.InDoubtException;
import io.everbook.api.JournalRecord;
import io.everbook.api.NewOrder;
import io.everbook.api.NotTakenException;
import io.everbook.api.TradingSession;
import io.everbook.client.compact.CommandPacker;
import io.everbook.client.compact.CommandUnpacker;
import io.everbook.exchange.LocalSession.Binding;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Runs a session against a real engine, over a link that loses and delays messages, while leaders change and other
 * processes log on. The orders have no ids of their own, so the engine cannot recognise one that is sent twice.
 */
class LocalSessionTest {
    private static final int SESSION = 2;
    private static final int STEPS = 1_500;

    @TempDir
    private Path directory;
    private int runs;

    @Test
    void shouldDecideEachCommandOnceAndInOrder() {
        final long first = Suite.seed();
        for (long seed = first; seed < first + Suite.size(30, 300); seed++) {
            if (!passes(seed, STEPS)) {
                int steps = STEPS;
                for (int less = STEPS / 2; less > 0; less /= 2) {
                    steps -= passes(seed, steps - less) ? 0 : less;
                }
                throw new AssertionError("-Deverbook.seed=" + seed + " fails after " + steps + " steps");
            }
        }
    }

    private boolean passes(final long seed, final int steps) {
        try (ScriptedJournal journal = new ScriptedJournal(directory.resolve("journal" + runs++), 1)) {
            final Run run = new Run(journal);
            final Random random = new Random(seed);
            for (int step = 0; step < steps; step++) {
                run.step(random.nextInt(100));
            }
            return run.finish(seed % 2 == 0);
        }
    }

    private record Message(Binding binding, UnsafeBuffer bytes) {
    }

    /** The quantity identifies the order. */
    private record Result(long quantity, CommandOutcome outcome, Throwable failure) {
    }

    private static final class Run implements LocalSession.Link {
        private final LocalSession session = new LocalSession(SESSION, 2, 1);
        private final List<Result> results = new ArrayList<>();
        private final Deque<Message> inFlight = new ArrayDeque<>();
        /** What was in flight on an abandoned connection, and can arrive after its successor's messages. */
        private final Deque<Message> delayed = new ArrayDeque<>();
        private final CommandPacker packer = new CommandPacker(1, () -> true);
        private final CommandUnpacker unpacker = new CommandUnpacker();
        private final ScriptedJournal journal;
        private Binding binding;
        private long epochRead;
        private long nowNs;
        private int submitted;

        Run(final ScriptedJournal journal) {
            this.journal = journal;
            final long operator = logOn(1, 1);
            int number = 0;
            for (final Command<?> command : List.of(new DefineParticipant().participant(2),
                new DefineSession().newSession(SESSION).participant(2),
                new DefineInstrument().instrument(1).tickSize(1).lotSize(1))) {
                final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
                journal.decide(operator, buffer, command.encode(buffer, 0, 1, 1, ++number, 0));
            }
            binding = new Binding(0, connect(2));
        }

        void step(final int choice) {
            if (choice < 20) {
                submit();
            } else if (choice < 40 && binding.epoch() == epochRead) {
                session.send(this, nowNs);
            } else if (choice < 65) {
                deliver(inFlight.poll());
            } else if (choice < 92) {
                read();
            } else {
                fault(choice - 92);
            }
        }

        private void fault(final int kind) {
            switch (kind) {
                case 0 -> inFlight.poll();
                case 1 -> logOn(SESSION, 2);
                case 2 -> {
                    binding = new Binding(binding.epoch() + 1, binding.connection());
                    journal.log(journal.commands.termStarted(binding.epoch(), 0));
                }
                case 3 -> {
                    delayed.addAll(inFlight);
                    inFlight.clear();
                    binding = new Binding(binding.epoch(), connect(2));
                }
                case 4 -> nowNs += 2 * LocalSession.FIRST_WAIT_NS;
                case 5 -> session.giveUp(command -> command.deadlineNs % 7 == 0, TradingSession.NOT_CONNECTED, "late");
                default -> deliver(delayed.poll());
            }
        }

        private void submit() {
            final NewOrder order = new NewOrder().instrument(1).side(Side.BUY).limit(1).quantity(++submitted);
            final long quantity = submitted;
            session.add(new PendingCommand(SESSION, 2, new EncodedCommand(order, 1, SESSION), quantity,
                (outcome, failure) -> results.add(new Result(quantity, outcome, failure))));
        }

        /** A leader drops what was sent to an earlier one. */
        private void deliver(final Message message) {
            if (message != null && message.binding().epoch() == binding.epoch()) {
                unpacker.wrap(message.bytes(), 0, message.bytes().capacity(), journal.engine.logicVersion());
                while (unpacker.next()) {
                    journal.decide(message.binding().connection(),
                        new UnsafeBuffer(unpacker.buffer(), unpacker.offset(), unpacker.length()), unpacker.length());
                }
            }
        }

        private boolean read() {
            final JournalRecord record = journal.reader.next();
            if (record != null) {
                if (record.epoch() != epochRead) {
                    epochRead = record.epoch();
                    session.onEpoch(epochRead);
                }
                final MessageHeaderDecoder message =
                    new MessageHeaderDecoder().wrap(record.buffer(), record.commandOffset());
                final CommandHeaderDecoder header =
                    new CommandHeaderDecoder().wrap(record.buffer(), record.commandOffset() + message.encodedLength());
                if (header.session() == SESSION) {
                    session.onRecord(record, message.templateId(), header, nowNs);
                }
            }
            return record != null;
        }

        /** Lets the faults end, and returns whether the book agrees with every result. A deposed site only reads. */
        boolean finish(final boolean isDeposed) {
            if (isDeposed) {
                fault(2);
            }
            for (int round = 0; round < 100 && !session.isIdle(); round++) {
                while (!inFlight.isEmpty() || read()) {
                    deliver(inFlight.poll());
                }
                nowNs += (1L << Math.min(round, 20)) * LocalSession.FIRST_WAIT_NS;
                if (isDeposed) {
                    session.refuse(new NotTakenException(TradingSession.NOT_CONNECTED, "passive"));
                } else {
                    session.send(this, nowNs);
                }
            }
            final Map<Long, Long> book = new TreeMap<>();
            journal.engine.venue().forEachOrder(order -> book.put(order.orderId(), order.quantity()));
            return List.copyOf(book.values()).equals(book.values().stream().sorted().distinct().toList())
                && results.size() == submitted && results.stream().allMatch(result -> agrees(result, book));
        }

        private static boolean agrees(final Result result, final Map<Long, Long> book) {
            return result.outcome() != null ? book.getOrDefault(result.outcome().orderId(), 0L) == result.quantity()
                : result.failure() instanceof InDoubtException || !book.containsValue(result.quantity());
        }

        private long connect(final int participant) {
            final long connection = journal.engine.sequence();
            journal.log(journal.commands.opened(connection, participant));
            return connection;
        }

        private long logOn(final int id, final int participant) {
            final long connection = connect(participant);
            journal.decide(connection, journal.commands.buffer(), journal.commands.logon(id));
            return connection;
        }

        @Override
        public Binding binding() {
            return binding;
        }

        @Override
        public CommandPacker packer() {
            return packer;
        }

        @Override
        public boolean send(final DirectBuffer buffer, final int offset, final int length) {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
            copy.putBytes(0, buffer, offset, length);
            return inFlight.size() < 8 && inFlight.add(new Message(binding, copy));
        }

        @Override
        public long timeNs() {
            return 1;
        }
    }
}
