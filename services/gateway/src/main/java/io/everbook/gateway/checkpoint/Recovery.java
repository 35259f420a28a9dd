package io.everbook.gateway.checkpoint;

import com.google.gson.JsonParseException;
import io.everbook.api.EverbookException;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.gateway.state.ExchangeView;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * Starts an exchange view from the newest checkpoint that fits the journal. The link compares each candidate with the
 * journal.
 *
 * <p>The newest checkpoint that cannot be resumed is still useful. After a promotion it shows which reports are void,
 * and after retention it has the names of old orders. Its parts are therefore offered for salvage. It is used by the
 * gateway's thread.
 */
public final class Recovery {
    private final Deque<CheckpointFile> candidates = new ArrayDeque<>();
    private final List<Path> rejected = new ArrayList<>();
    private final ExchangeView exchange;
    private final Consumer<String> warnings;
    private EngineConfig engineConfig;
    private BiPredicate<Long, Long> maySkipTo = (sequence, chain) -> false;
    private boolean hasSalvaged;
    private long resumedSequence;

    /** Finds the checkpoints in a gateway's directory. */
    public Recovery(final ExchangeView exchange, final Path directory, final Consumer<String> warnings) {
        this.exchange = exchange;
        this.warnings = warnings;
        try {
            new CheckpointDirectory(directory).list().forEach(this::add);
        } catch (final IOException ex) {
            throw new EverbookException("cannot list the checkpoints in " + directory + ": " + ex, ex);
        }
    }

    private void add(final Path file) {
        try {
            candidates.add(CheckpointFile.open(file));
        } catch (final IOException | JsonParseException ex) {
            skip(file, ex.getMessage());
        }
    }

    /**
     * Keeps only the candidates whose sequence and checksum a database has, and salvages nothing from any other.
     * Without one, reading starts at a snapshot that passes the same test, since the database has all that precedes it.
     */
    public void restrictTo(final BiPredicate<Long, Long> isInDatabase) {
        maySkipTo = isInDatabase;
        hasSalvaged = true;
        for (final CheckpointFile file : List.copyOf(candidates)) {
            if (!isInDatabase.test(file.header().sequence(), file.header().chain())) {
                candidates.remove(file);
                skip(file.path(), "the database does not have its sequence " + file.header().sequence());
            }
        }
    }

    /**
     * Lets a view that has no checkpoint at all skip the records before a snapshot. One with an unusable checkpoint may
     * have reported lost records, and must read the promotion to correct them.
     */
    public void allowSnapshotStart() {
        final boolean isNew = candidates.isEmpty() && rejected.isEmpty();
        maySkipTo = (sequence, chain) -> isNew;
    }

    /** Whether the records before the snapshot with this sequence and checksum need not be read. */
    public boolean maySkipTo(final long sequence, final long chain) {
        return maySkipTo.test(sequence, chain);
    }

    /** Returns the sequence of the current candidate, or 0 if none is left. */
    public long sequence() {
        return candidates.isEmpty() ? 0 : candidates.getFirst().header().sequence();
    }

    /** Returns the journal's checksum at that sequence, as the candidate has it. */
    public long chain() {
        return candidates.getFirst().header().chain();
    }

    /** Restores the current candidate if it fits the journal and can be read. Otherwise moves to the next one. */
    public boolean tryResume(final boolean fitsJournal, final EngineConfig config) {
        final CheckpointFile file = candidates.removeFirst();
        final CheckpointFile.Content content = read(file, fitsJournal, config);
        if (content == null) {
            return false;
        }
        try {
            // The newer checkpoints refer to stored FIX messages that are about to be overwritten.
            CheckpointDirectory.delete(takeRejected());
        } catch (final IOException ex) {
            throw new EverbookException("cannot delete an outdated checkpoint: " + ex, ex);
        }
        begin(content.engine(), config);
        exchange.parts().forEach(part -> part.restoreFrom(content.parts()));
        resumedSequence = file.header().sequence();
        return true;
    }

    private CheckpointFile.Content read(final CheckpointFile file, final boolean fits, final EngineConfig config) {
        final boolean isUsable = fits && file.header().suits(config, exchange.group());
        try {
            if (isUsable || !hasSalvaged) {
                final CheckpointFile.Content content = file.read(exchange, isUsable ? config : null);
                if (content.engine() != null && exchange.parts().stream()
                    .allMatch(part -> part.isOptional() || content.parts().containsKey(part.name()))) {
                    return content;
                }
                salvage(content);
            }
            skip(file.path(), fits ? "it was written with other engine settings, for other participants, or without"
                + " one of the protocols"
                : "the journal does not continue its sequence " + file.header().sequence());
        } catch (final IOException | RuntimeException ex) {
            skip(file.path(), ex.getMessage());
        }
        return null;
    }

    private void salvage(final CheckpointFile.Content content) {
        if (!hasSalvaged) {
            hasSalvaged = true;
            exchange.parts().forEach(part -> part.salvageFrom(content.parts()));
        }
    }

    private void skip(final Path file, final String reason) {
        rejected.add(file);
        warnings.accept("the gateway skips " + file + ": " + reason);
    }

    /** Starts the exchange view with an engine, when no candidate is left. */
    public void begin(final MatchingEngine engine, final EngineConfig config) {
        engineConfig = config;
        exchange.begin(engine);
    }

    EngineConfig engineConfig() {
        return engineConfig;
    }

    long resumedSequence() {
        return resumedSequence;
    }

    List<Path> takeRejected() {
        final List<Path> files = List.copyOf(rejected);
        rejected.clear();
        return files;
    }
}
