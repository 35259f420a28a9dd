package io.everbook.outcome;

import io.everbook.api.JournalRecord;
import io.everbook.files.PrivateDirectories;
import io.everbook.journal.BootId;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The resources of an open store: its lock, its state, its journal position and one generation of maps, which is either
 * resumed or new. It is used on the store's thread.
 */
final class OpenStore implements AutoCloseable {
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final OutcomeConfig config;
    private final JournalTail journal;
    private final StoreState state;
    private final Generation generation;
    private final RecordApplier applier;
    private final SyncedCopy copy;
    private final boolean goesOn;
    private long timeNs;
    private boolean commits;

    /**
     * Opens it.
     *
     * @param entries that the maps have to be made for, because one was full; else null.
     */
    OpenStore(final OutcomeConfig config, final long[] entries) {
        this.config = config;
        try {
            makeDirectory(config.directory());
            open(FollowerLock.acquire(config.directory()));
            journal = open(JournalTail.open(config.journal(), config.readerName()));
            state = open(StoreState.openOrCreate(config.directory()));
            opened.push(this::settle);
            copy = open(new SyncedCopy(config));
            goesOn = entries == null && canGoOn();
            state.onMachine(BootId.read());
            generation = open(goesOn ? Generation.open(config.directory(), state) : beginAgain(entries));
            final ClosedOrders closed = open(new ClosedOrders(generation.endedFile(), state));
            state.completeFrom(journal.lastSequence());
            applier = new RecordApplier(generation, closed, config, state.firstSequence() == 1);
        } catch (final Throwable t) {
            CloseHelper.quietCloseAll(opened);
            throw t;
        }
    }

    private <T extends AutoCloseable> T open(final T part) {
        opened.push(part);
        return part;
    }

    private static void makeDirectory(final Path directory) {
        try {
            PrivateDirectories.create(directory);
        } catch (final IOException e) {
            throw StoreException.unusable("cannot create " + directory + ": " + e.getMessage(), e);
        }
    }

    private boolean canGoOn() {
        return state.isUsable(config, BootId.read())
            && Generation.isInPlace(config.directory(), state.generation())
            && journal.seekBehind(state.applied(), state.chain());
    }

    private Generation beginAgain(final long[] entries) {
        final Generation restored = entries == null ? copy.restore(state, journal) : null;
        return restored == null ? begin(entries == null ? usual() : entries) : restored;
    }

    private Generation begin(final long[] entries) {
        final long number = Generation.numberBehind(state.generation());
        copy.delete();
        state.retire();
        Generation.deleteAll(config.directory());
        journal.seekFirst();
        final Generation made = Generation.create(config.directory(), number, entries);
        state.begin(number, config, entries, BootId.read(), journal.firstSequence());
        return made;
    }

    private long[] usual() {
        final long[] entries = new long[MapKind.values().length];
        for (final MapKind kind : MapKind.values()) {
            entries[kind.ordinal()] = Math.max(config.entries(kind), state.entries(kind));
        }
        return entries;
    }

    /** For how many entries to make the maps now that one is full: twice what each holds, if that is over its plan. */
    long[] larger(final MapKind full) {
        final long[] entries = usual();
        entries[full.ordinal()] *= 2;
        for (final MapKind kind : MapKind.values()) {
            final long size = generation.map(kind).size();
            if (size > state.entries(kind)) {
                entries[kind.ordinal()] = Math.max(entries[kind.ordinal()], 2 * size);
            }
        }
        return entries;
    }

    /** From where records are applied again, in words; null if it continues where it was. */
    String beginsAgain() {
        if (copy.isRestored()) {
            return "resumes from its copy after sequence " + copy.sequence();
        }
        return goesOn || state.completeFrom() == 0 ? null : "is rebuilt from the journal's first record";
    }

    long applied() {
        return state.applied();
    }

    /** Applies the next record, if there is one. */
    boolean applyNext() {
        final JournalRecord record = journal.next();
        if (record == null) {
            return false;
        }
        state.applying(record.sequence());
        applier.apply(record);
        timeNs = record.timeNs();
        state.applied(record.sequence(), record.checksum());
        if (commits) {
            commits = false;
            journal.commit();
        }
        return true;
    }

    /**
     * Periodically writes a checkpoint, and protects the later journal records from retention. Until there is one, the
     * protection starts at the next applied record.
     */
    void sync() {
        if (copy.isFinished()) {
            journal.keepFrom(copy.sequence());
        }
        copy.takeIfDue(state, timeNs);
        commits = copy.sequence() == 0;
    }

    /** Prevents the next run from starting with the checkpoint on which this run failed. */
    void distrustCopy() {
        if (copy.isRestored()) {
            copy.delete();
        }
    }

    /** Whether its files are still there by their names. */
    boolean isInPlace() {
        return state.isInPlace() && Generation.isInPlace(config.directory(), generation.number());
    }

    /** Runs after the maps are closed and before the state is, so that the store survives a restart of the machine. */
    private void settle() {
        if (generation != null && state.isAtRest()) {
            generation.force();
            state.onDisk();
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(opened);
    }
}
