/**
 * Serialises and hashes the engine's state. {@code SnapshotWriter} and {@code SnapshotReader} traverse it in the same
 * order and delegate the books to separate classes. {@code StateHash} verifies a restored state. All classes run on the
 * engine's thread.
 */
package io.everbook.engine.snapshot;
