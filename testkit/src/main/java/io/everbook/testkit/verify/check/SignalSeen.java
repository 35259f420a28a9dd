package io.everbook.testkit.verify.check;

/**
 * A signal that a client received.
 *
 * @param hash the hash of the signal's bytes.
 */
record SignalSeen(int session, int template, long hash) {
}
