package io.everbook.embedded;

import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * The settings of a {@link SnapshotFollower}.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Use
 * {@link EmbeddedConfig.Builder#snapshotEvery} or {@link EmbeddedExchange#snapshot()} instead.
 *
 * @param journal the directory of the journal to replay.
 * @param snapshots the directory in which snapshots are read and written.
 * @param engines creates engines with the settings of the engine that writes the journal.
 * @param skipped tests whether the command at a sequence is quarantined.
 * @param keep the number of most recent snapshots to keep, or 0 to keep all.
 * @param stopPoints is called at {@link StopPoint#MID_SNAPSHOT}, on the snapshot thread.
 * @param messages receives warnings for the operator, on the snapshot thread.
 * @hidden
 */
public record FollowerSettings(
    Path journal,
    Path snapshots,
    EngineFactory engines,
    LongPredicate skipped,
    int keep,
    StopPoints stopPoints,
    Consumer<String> messages) {
}
