/**
 * Arbitrary bytes for the engine and for the restore of its snapshots; those for the journal's records are in
 * {@code io.everbook.journal}. An ordinary build runs the kept inputs and seeded random ones. Ten million new ones for
 * each of decoder and records, searched for by coverage:
 * <pre>
 * JAZZER_FUZZ=1 mvn -pl matching-engine/engine -am test -Djazzer.hooks=true -Dtest=DecoderFuzzTest \
 *     -Dsurefire.failIfNoSpecifiedTests=false
 * </pre>
 * and so with {@code RecordFuzzTest}, {@code SnapshotFuzzTest}, {@code CommandFuzzTest}.
 */
package io.everbook.engine.fuzz;
