/**
 * Drives extensions: their commands, their timers, the requests that follow from both, and the halt after a fault. All
 * classes run on the engine's thread.
 */
package io.everbook.engine.extension;
