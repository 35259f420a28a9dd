/**
 * Where an order trades. {@code OrderRun} says how far it may go and what becomes of the rest, and has the matcher go
 * through the book; {@code MatchGuard} is asked before each match and {@code TradeHandler} told after it, which passes
 * the trade on: to {@code Clearing}, which tells and settles it, and to whatever else it brings about. Orders leave
 * through {@code OrderCloser}, many at once through {@code Withdrawals}.
 */
package io.everbook.engine.trade;
