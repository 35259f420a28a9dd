/**
 * Order execution. {@code OrderRun} drives the matcher and handles the remainder. {@code MatchGuard} is consulted
 * before each match, and {@code TradeHandler} is called after it. {@code Clearing} publishes and settles the trade.
 * {@code OrderCloser} closes single orders, and {@code BulkCancellations} closes many. All classes run on the engine's
 * thread.
 */
package io.everbook.engine.trade;
