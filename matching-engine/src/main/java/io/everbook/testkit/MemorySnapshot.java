package io.everbook.testkit;

import io.everbook.engine.MatchingEngine;
import io.everbook.engine.SnapshotSource;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Queue;

/** An engine's snapshot on the heap, which can be read once. One thread at a time. */
final class MemorySnapshot implements SnapshotSource {
    private final Queue<DirectBuffer> records = new ArrayDeque<>();
    private final long stateHash;
    private DirectBuffer current;

    MemorySnapshot(final MatchingEngine engine) {
        stateHash = engine.fullHash();
        engine.writeSnapshot((buffer, offset, length) -> {
            final byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            records.add(new UnsafeBuffer(copy));
        });
    }

    long stateHash() {
        return stateHash;
    }

    @Override
    public boolean next() {
        current = records.poll();
        return current != null;
    }

    @Override
    public DirectBuffer buffer() {
        return current;
    }

    @Override
    public int offset() {
        return 0;
    }

    @Override
    public int length() {
        return current.capacity();
    }
}
