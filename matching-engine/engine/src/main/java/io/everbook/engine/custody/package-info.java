/**
 * The state of money that enters and leaves the exchange: channels, withdrawals, daily limits and the safe mark. All
 * classes run on the engine's thread.
 */
package io.everbook.engine.custody;
