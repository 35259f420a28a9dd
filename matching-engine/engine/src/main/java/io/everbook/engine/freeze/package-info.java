/**
 * Copies the engine's state for a snapshot that another thread writes. It is the engine's only package with reflection
 * and atomic operations. No result of the engine depends on it.
 */
package io.everbook.engine.freeze;
