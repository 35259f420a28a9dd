package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.api.JournalRecord;
import io.everbook.api.internal.Internal;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.ChangePolicyDecoder;
import io.everbook.protocol.MessageHeaderDecoder;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Creates the engine with which a journal replay starts. The engine is either in its genesis state or restored from a
 * snapshot whose chained checksum matches the journal. This class modifies no files and is not thread-safe.
 */
public final class EngineStart {
    private final EngineConfig config;
    private final Path snapshots;
    private final List<String> passedOver = new ArrayList<>();

    /**
     * Creates an instance for one exchange.
     *
     * @param config the settings of the engine that wrote the journal.
     * @param snapshots the snapshot directory, which need not exist.
     */
    public EngineStart(final EngineConfig config, final Path snapshots) {
        config.requirePolicies();
        this.config = EngineFile.begun(config, snapshots);
        this.snapshots = snapshots;
    }

    /**
     * Creates an engine at the earliest possible sequence, which is genesis unless the start of the journal was
     * deleted. The reader is left at the engine's next command.
     *
     * @param reader a reader at the journal's first record.
     * @return the engine.
     * @throws EverbookException if the start of the journal was deleted and no usable snapshot covers it.
     */
    public MatchingEngine earliest(final JournalReader reader) {
        final long first = reader.firstSequence();
        if (first <= 1) {
            return MatchingEngine.forLog(config);
        }
        final List<Path> files = usable(first - 1, Long.MAX_VALUE);
        Collections.reverse(files);
        return from(files, reader);
    }

    /**
     * Creates an engine at the latest possible sequence up to a limit. The reader is left at the engine's next command.
     *
     * @param reader the journal reader.
     * @param maxSequence the highest acceptable sequence.
     * @return the engine.
     * @throws EverbookException if the start of the journal was deleted and no snapshot within the limit covers it.
     */
    public MatchingEngine latest(final JournalReader reader, final long maxSequence) {
        return from(usable(reader.firstSequence() - 1, maxSequence), reader);
    }

    /** {@return a description of each snapshot that was skipped, with the reason} */
    public List<String> passedOver() {
        return passedOver;
    }

    /**
     * Checks whether a record that could not be reproduced changes to a policy that the configuration lacks.
     *
     * @param record that diverged.
     * @throws io.everbook.api.MissingPolicyException if it does.
     * @hidden
     */
    @Internal
    public void requirePolicyOf(final JournalRecord record) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(record.buffer(), record.commandOffset());
        if (record.commandLength() >= MessageHeaderDecoder.ENCODED_LENGTH + ChangePolicyDecoder.BLOCK_LENGTH
            && header.templateId() == ChangePolicyDecoder.TEMPLATE_ID) {
            final ChangePolicyDecoder change =
                new ChangePolicyDecoder().wrapAndApplyHeader(record.buffer(), record.commandOffset(), header);
            config.requirePolicy(change.policy(), change.name());
        }
    }

    /**
     * {@return the settings with which the exchange began}
     *
     * @hidden
     */
    @Internal
    public EngineConfig config() {
        return config;
    }

    private List<Path> usable(final long minSequence, final long maxSequence) {
        final List<Path> files = new ArrayList<>(SnapshotFile.list(snapshots));
        files.removeIf(file ->
            SnapshotFile.sequenceOf(file) < minSequence || SnapshotFile.sequenceOf(file) > maxSequence);
        return files;
    }

    private MatchingEngine from(final List<Path> files, final JournalReader reader) {
        for (final Path file : files) {
            final MatchingEngine engine = restore(file, reader);
            if (engine != null) {
                return engine;
            }
        }
        if (reader.firstSequence() > 1) {
            throw new EverbookException("the journal begins with sequence " + reader.firstSequence()
                + ", and there is no snapshot in " + snapshots + " to start from; skipped snapshots: " + passedOver);
        }
        if (reader.lastSequence() > 0) {
            reader.seek(1);
        }
        return MatchingEngine.forLog(config);
    }

    private MatchingEngine restore(final Path file, final JournalReader reader) {
        try {
            final SnapshotFile snapshot = SnapshotFile.load(file);
            final boolean isChainKnown = snapshot.sequence() >= reader.firstSequence();
            reader.seek(snapshot.sequence() + 1);
            if (isChainKnown && reader.chain() != snapshot.chain()) {
                throw new EverbookException("the snapshot " + file + " belongs to another journal");
            }
            return snapshot.restore(config);
        } catch (final EverbookException e) {
            passedOver.add(e.getMessage());
            return null;
        }
    }
}
