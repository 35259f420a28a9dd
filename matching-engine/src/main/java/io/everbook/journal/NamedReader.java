package io.everbook.journal;

import io.everbook.api.EverbookException;
import io.everbook.api.JournalRecord;
import io.everbook.api.RegisteredReader;
import io.everbook.api.internal.CallGuard;
import org.agrona.CloseHelper;

import java.nio.file.Path;

/** A registered reader: a journal reader with a persistent position. One thread at a time may use it. */
final class NamedReader implements RegisteredReader {
    private final CallGuard guard = CallGuard.of("the registered reader", this::closeNow);
    private final String name;
    private final JournalReader reader;
    private final PositionFile position;
    private JournalRecord last;
    private long chainBefore;
    private long resumedSequence;
    private int resumedEvents;

    NamedReader(final String name, final JournalReader reader, final PositionFile position, final long start) {
        this.name = name;
        this.reader = reader;
        this.position = position;
        if (position.isPresent()) {
            resume();
        } else {
            begin(start);
        }
    }

    private void begin(final long start) {
        reader.seek(start > 0 ? start : Math.max(1, reader.firstSequence()));
        position.write(reader.nextSequence(), 0, reader.chain());
    }

    private void resume() {
        final long sequence = position.sequence();
        requireHeld(sequence);
        reader.seek(sequence);
        final boolean chainKnown = sequence > reader.firstSequence() || sequence == 1;
        if (chainKnown && reader.chain() != position.chain()) {
            throw fault("processed a record " + (sequence - 1) + " that differs from the one now in the journal");
        }
        resumedSequence = sequence;
        resumedEvents = position.events();
    }

    private void requireHeld(final long sequence) {
        if (sequence < reader.firstSequence()) {
            throw fault("needs sequence " + sequence + ", which was removed: the journal begins with "
                + reader.firstSequence());
        }
        if (sequence > reader.lastSequence() + 1) {
            throw fault("has processed sequence " + (sequence - 1) + ", but the journal ends at "
                + reader.lastSequence() + ": the journal has lost its last records");
        }
    }

    private EverbookException fault(final String what) {
        return new EverbookException("reader \"" + name + "\" " + what
            + ". Rebuild the data that the reader derived from the journal: remove the name, then register it again at"
            + " the sequence to start from");
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public JournalRecord next() {
        guard.enter();
        try {
            final long chain = reader.chain();
            last = reader.next();
            chainBefore = chain;
            return last;
        } finally {
            guard.leave();
        }
    }

    @Override
    public int eventsProcessed() {
        return last != null && last.sequence() == resumedSequence ? resumedEvents : 0;
    }

    @Override
    public void commit() {
        guard.enter();
        try {
            position.write(reader.nextSequence(), 0, reader.chain());
        } finally {
            guard.leave();
        }
    }

    @Override
    public void commit(final int events) {
        guard.enter();
        try {
            commitEvents(events);
        } finally {
            guard.leave();
        }
    }

    private void commitEvents(final int events) {
        if (last == null || events < 0 || events > last.eventCount()) {
            throw new IllegalArgumentException("reader \"" + name + "\" cannot have processed " + events + " events "
                + (last == null ? "before it has read a record" : "of the " + last.eventCount() + " of record "
                + last.sequence()));
        }
        if (events == last.eventCount()) {
            commit();
        } else {
            position.write(last.sequence(), events, chainBefore);
        }
    }

    @Override
    public Path directory() {
        return reader.directory();
    }

    @Override
    public long firstSequence() {
        guard.enter();
        try {
            return reader.firstSequence();
        } finally {
            guard.leave();
        }
    }

    @Override
    public long lastSequence() {
        guard.enter();
        try {
            return reader.lastSequence();
        } finally {
            guard.leave();
        }
    }

    @Override
    public long nextSequence() {
        return reader.nextSequence();
    }

    @Override
    public void seek(final long sequence) {
        guard.enter();
        try {
            moved();
            reader.seek(sequence);
        } finally {
            guard.leave();
        }
    }

    @Override
    public long seekTime(final long timeNs) {
        guard.enter();
        try {
            moved();
            return reader.seekTime(timeNs);
        } finally {
            guard.leave();
        }
    }

    @Override
    public long seekExecution(final long executionId) {
        guard.enter();
        try {
            moved();
            return reader.seekExecution(executionId);
        } finally {
            guard.leave();
        }
    }

    private void moved() {
        last = null;
        resumedSequence = 0;
    }

    @Override
    public void close() {
        guard.close();
    }

    private void closeNow() {
        CloseHelper.closeAll(position, reader);
    }
}
