package io.everbook.gateway.binary;

import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Spool;
import io.everbook.gateway.state.StatePart;
import io.everbook.gateway.state.StateTable;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Keeps the newest events of all sessions in a {@link Spool}, so that a customer can resume at any gateway. Each event
 * links to its session's previous one, and to the last one whose number is a multiple of a higher power of 16 than its
 * own. A search therefore takes a logarithmic number of steps, and storing allocates nothing. It is used only by the
 * gateway's thread.
 */
final class EventStore implements AutoCloseable {
    /** In place of a position or a number that is not known. */
    static final long NONE = -1;

    private static final int LEVELS = 7;
    private static final int BITS_PER_LEVEL = 4;
    private static final int PIECE = 128;
    private static final int PREVIOUS = Short.BYTES;
    private static final int SKIP = PREVIOUS + Long.BYTES;
    private static final int EVENT = SKIP + Long.BYTES;
    private static final int BLOCK = EVENT + MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int SEQUENCE = BLOCK + EventHeaderDecoder.sequenceEncodingOffset();

    /** Per session, the position of the last event of each level or a higher one, and then the last event number. */
    private final StateTable<long[], long[]> sessions = new StateTable<>(EventStore::empty, (id, last) -> last.clone());
    /** The first sequence of each generation that this gateway has read. */
    private final NavigableMap<Integer, Long> generations = new TreeMap<>();
    private final UnsafeBuffer stored = new UnsafeBuffer(0, 0);
    private final long[] piece = new long[PIECE];
    private final Spool spool;

    record State(Spool.State spool, Map<Integer, long[]> sessions, Map<Integer, Long> generations) {
    }

    /** Receives an event that is valid only during the call. */
    interface Reader {
        void onEvent(DirectBuffer buffer, int offset, int length);
    }

    EventStore(final ExchangeView exchange, final Path directory, final int megabytes) {
        spool = new Spool(directory.resolve("binary-spool"), megabytes, "binary.spoolMb");
        exchange.checkpointed(new StatePart<>("binary", State.class, this::capture, this::restore, state -> { }));
    }

    private static long[] empty(final int session) {
        final long[] last = new long[LEVELS + 1];
        Arrays.fill(last, NONE);
        return last;
    }

    private Supplier<State> capture() {
        final Spool.State pages = spool.save();
        final Map<Integer, Long> starts = new TreeMap<>(generations);
        final Supplier<Map<Integer, long[]>> saved = sessions.capture();
        return () -> new State(pages, saved.get(), starts);
    }

    private void restore(final State state) {
        spool.restore(state.spool());
        generations.putAll(state.generations());
        state.sessions().forEach((id, last) -> System.arraycopy(last, 0, sessions.of(id), 0, last.length));
    }

    void onGeneration(final int generation, final long sequence) {
        generations.putIfAbsent(generation, sequence);
    }

    void add(final int session, final long number, final DirectBuffer buffer, final int offset, final int length) {
        final long[] last = sessions.of(session);
        final int level = Math.min(LEVELS - 1, Long.numberOfTrailingZeros(number) / BITS_PER_LEVEL);
        final ByteBuffer to = spool.claim(EVENT + length);
        final long position = spool.end();
        to.putShort((short) length).putLong(last[0]).putLong(last[Math.min(LEVELS - 1, level + 1)]);
        buffer.getBytes(offset, to.array(), to.position(), length);
        to.position(to.position() + length);
        Arrays.fill(last, 0, level + 1, position);
        last[LEVELS] = number;
    }

    /** Returns the number of a session's last event. The session must have had one. */
    long lastNumber(final int session) {
        return sessions.of(session)[LEVELS];
    }

    /** Returns the lowest number from the given one on whose event is still kept. */
    long firstKept(final int session, final long number) {
        final long position = oldest(session, at -> numberAt(at) >= number);
        return position == NONE ? lastNumber(session) + 1 : numberAt(position);
    }

    /**
     * Returns the number of a session's first event after a generation, or {@link #NONE} if this gateway cannot tell.
     * What a client has received in that generation from this number on is void.
     */
    long firstAfter(final int session, final int generation) {
        final Map.Entry<Integer, Long> next = generations.higherEntry(generation);
        final long position = next == null || !generations.containsKey(generation) ? NONE
            : oldest(session, at -> read(at).getLong(SEQUENCE, LITTLE_ENDIAN) >= next.getValue());
        final boolean isCertain = position != NONE && (numberAt(position) == 1 || holds(link(position, PREVIOUS)));
        return isCertain ? numberAt(position) : NONE;
    }

    /** Passes on some events from a number on, in order. Returns false if that event is no longer kept. */
    boolean replay(final int session, final long from, final Reader reader) {
        final long to = Math.min(lastNumber(session), from + PIECE - 1);
        long position = oldest(session, at -> numberAt(at) >= to);
        if (position == NONE || numberAt(position) != to) {
            return false;
        }
        for (int i = (int) (to - from); i >= 0; i--) {
            if (!holds(position)) {
                return false;
            }
            piece[i] = position;
            position = link(position, PREVIOUS);
        }
        for (int i = 0; i <= to - from; i++) {
            reader.onEvent(stored, EVENT, read(piece[i]).getShort(0, ByteOrder.BIG_ENDIAN));
        }
        return true;
    }

    /** Returns the position of the oldest kept event that passes a test, which all later events pass too. */
    private long oldest(final int session, final LongPredicate passes) {
        long found = NONE;
        for (long next = sessions.of(session)[0]; holds(next) && passes.test(next);) {
            found = next;
            final long skip = link(found, SKIP);
            next = link(found, PREVIOUS);
            next = skip != next && holds(skip) && passes.test(skip) ? skip : next;
        }
        return found;
    }

    private boolean holds(final long position) {
        return position != NONE && spool.holds(position);
    }

    private long numberAt(final long position) {
        return read(position).getLong(BLOCK + EventHeaderDecoder.eventNumberEncodingOffset(), LITTLE_ENDIAN);
    }

    private long link(final long position, final int field) {
        return read(position).getLong(field, ByteOrder.BIG_ENDIAN);
    }

    private DirectBuffer read(final long position) {
        final ByteBuffer page = spool.at(position);
        stored.wrap(page.array(), page.position(), page.remaining());
        return stored;
    }

    /** May be called on any thread. */
    void sync() {
        spool.sync();
    }

    @Override
    public void close() {
        spool.close();
    }
}
