/**
 * Encodes the engine's events. {@code EventFrame} reserves space in {@code EventMemory} and writes the numbered header.
 * Each publisher writes the bodies for one subject, including padding, because the journals of all sites must be
 * identical. All classes run on the engine's thread.
 */
package io.everbook.engine.event;
