/**
 * Replays recorded order flow through an embedded exchange and compares the result with the recording.
 */
package io.everbook.testkit.replay;
