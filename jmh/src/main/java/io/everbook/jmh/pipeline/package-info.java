/**
 * Compares complete exchanges: the embedded exchange and exchange-core, both with risk checks, fees and a journal.
 */
package io.everbook.jmh.pipeline;
