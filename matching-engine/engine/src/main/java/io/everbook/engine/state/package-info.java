/**
 * The state of a partition. {@code EngineState} holds all tables, counters and times, and {@code Bounds} holds the
 * initial limits. Snapshots and the state hash cover exactly this state, so nothing else survives a restart. All
 * classes run on the engine's thread.
 */
package io.everbook.engine.state;
