/**
 * The state of extensions: their tables and timers, and the log that rolls a call back. This package holds data only,
 * and never runs an extension's code.
 */
package io.everbook.engine.extension.store;
