package io.everbook.engine.custody;

import io.everbook.engine.table.Hasher;
import io.everbook.engine.table.LongTable;
import io.everbook.engine.table.Words;
import io.everbook.protocol.ChannelState;
import io.everbook.protocol.DepositDecoder;
import io.everbook.protocol.EntryResult;
import org.agrona.DirectBuffer;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** One wallet service, and how much of its log the exchange has applied (CHN-1, CHN-2). */
public final class Channel {
    /** The highest channel id. */
    public static final int MAX_ID = 1_023;

    private static final int REMEMBERED = 4_096;
    private static final long RESULT_MASK = 3;

    /** The digests of the latest entries, each with its result in the lowest bits. */
    private final LongTable entries = new LongTable();
    private final Flows flows = new Flows();
    private final int id;
    private int session;
    private ChannelState state = ChannelState.NEW;
    private long lastEntry;
    private long restated;

    Channel(final int id) {
        this.id = id;
    }

    public int id() {
        return id;
    }

    /** {@return the id of the wallet service's session} */
    public int session() {
        return session;
    }

    /** Assigns the channel to a session. */
    public void session(final int sessionId) {
        session = sessionId;
    }

    public ChannelState state() {
        return state;
    }

    /** Changes the channel's state. */
    public void state(final ChannelState next) {
        state = next;
    }

    /** {@return the number of the last applied entry, or 0} */
    public long lastEntry() {
        return lastEntry;
    }

    /** {@return how many claims were restated (RES-2)} */
    public long restated() {
        return restated;
    }

    /** {@return the net inflow of each asset} */
    public Flows flows() {
        return flows;
    }

    /** {@return an entry's digest} It leaves out the command header, which differs when the entry is sent again. */
    public static long digest(
        final Hasher hasher, final int templateId, final DirectBuffer buffer, final int body, final int blockLength) {
        hasher.begin(templateId);
        for (int offset = DepositDecoder.entryEncodingOffset(); offset < blockLength; offset += Long.BYTES) {
            hasher.add(buffer.getLong(body + offset, DepositDecoder.BYTE_ORDER));
        }
        return hasher.value();
    }

    /** Counts the next entry as applied. */
    public void applied(final long digest, final EntryResult result) {
        entries.set(lastEntry++ % REMEMBERED, digest & ~RESULT_MASK | result.value() - 1);
        restated += result == EntryResult.RESTATED ? 1 : 0;
    }

    /** {@return whether an applied entry is known to have had different content} */
    public boolean contradicts(final long entry, final long digest) {
        return remembers(entry) && ((entries.get((entry - 1) % REMEMBERED) ^ digest) & ~RESULT_MASK) != 0;
    }

    /** {@return the result of an applied entry, or the null value if it is no longer remembered} */
    public EntryResult result(final long entry) {
        return remembers(entry)
            ? EntryResult.get((short) ((entries.get((entry - 1) % REMEMBERED) & RESULT_MASK) + 1))
            : EntryResult.NULL_VAL;
    }

    private boolean remembers(final long entry) {
        return lastEntry - entry < REMEMBERED;
    }

    void write(final LongConsumer out) {
        out.accept(session);
        out.accept(state.value());
        out.accept(lastEntry);
        out.accept(restated);
        flows.write(out);
        for (int i = 0; i < Math.min(lastEntry, REMEMBERED); i++) {
            out.accept(entries.get(i));
        }
    }

    void read(final LongSupplier in) {
        session = Words.within("a channel's session", in, 1, Integer.MAX_VALUE);
        state = ChannelState.get((short) Words.within("a channel's state", in, 1, ChannelState.SUSPENDED.value()));
        lastEntry = Words.atLeast("a channel's last entry", in, 0);
        restated = Words.atLeast("a channel's restated claims", in, 0);
        flows.read(in);
        for (int i = 0; i < Math.min(lastEntry, REMEMBERED); i++) {
            entries.set(i, in.getAsLong());
        }
    }
}
