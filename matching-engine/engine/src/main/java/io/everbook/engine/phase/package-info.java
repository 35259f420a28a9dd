/**
 * Trading phases and timers. {@code DueWork} performs timed work before every command, {@code Phases} performs state
 * transitions, and {@code Auctions} uncrosses auctions. All classes run on the engine's thread.
 */
package io.everbook.engine.phase;
