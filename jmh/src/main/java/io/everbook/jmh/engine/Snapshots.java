package io.everbook.jmh.engine;

import io.everbook.api.NewOrder;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.SnapshotSource;
import io.everbook.jmh.Defaults;
import io.everbook.protocol.Side;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableDirectByteBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;

/** Measures how many orders per second are written to a snapshot and restored into a new engine. */
public class Snapshots extends Defaults {
    private static final int ORDERS = 100_000;
    private static final int SESSIONS = 100;

    private final ExpandableDirectByteBuffer bytes = new ExpandableDirectByteBuffer(1 << 24);
    private final CommandPathEngine commandPath = new CommandPathEngine(SESSIONS, 64, 1);
    private int end;

    /** Creates the benchmark. */
    public Snapshots() {
    }

    /** Fills the book. */
    @Setup(Level.Trial)
    public void fill() {
        for (int order = 0; order < ORDERS; order++) {
            final boolean buys = order % 2 == 0;
            commandPath.send(CommandPathEngine.FIRST + order % SESSIONS, 1 + order / SESSIONS, new NewOrder()
                .instrument(CommandPathEngine.FIRST_INSTRUMENT).clientOrderId(0, order + 1)
                .side(buys ? Side.BUY : Side.SELL).limit(buys ? 1_000 - order % 999 : 1_001 + order % 999).quantity(1));
        }
        write();
    }

    /**
     * Writes a snapshot to memory.
     *
     * @return the size in bytes.
     */
    @Benchmark
    @OperationsPerInvocation(ORDERS)
    public int write() {
        end = 0;
        commandPath.engine().writeSnapshot(this::keep);
        return end;
    }

    private void keep(final DirectBuffer buffer, final int offset, final int length) {
        bytes.putInt(end, length);
        bytes.putBytes(end + Integer.BYTES, buffer, offset, length);
        end += Integer.BYTES + length;
    }

    @Benchmark
    @OperationsPerInvocation(ORDERS)
    public MatchingEngine restore() {
        return MatchingEngine.restore(CommandPathEngine.config().maxInstruments(1).conclude(), new Kept());
    }

    private final class Kept implements SnapshotSource {
        private int next;
        private int offset;

        @Override
        public boolean next() {
            if (next == end) {
                return false;
            }
            offset = next + Integer.BYTES;
            next = offset + length();
            return true;
        }

        @Override
        public DirectBuffer buffer() {
            return bytes;
        }

        @Override
        public int offset() {
            return offset;
        }

        @Override
        public int length() {
            return bytes.getInt(offset - Integer.BYTES);
        }
    }
}
