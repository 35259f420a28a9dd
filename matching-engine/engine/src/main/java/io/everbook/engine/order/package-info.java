/**
 * Handlers of order commands. {@code OrderEntry} shows the full path of a new order: {@code EntryCheck} and
 * {@code PreTradeRiskCheck} validate it, it is stored and accepted, and then it matches. {@code Activations} then runs
 * the stops that it triggered. Lists, quotes, amendments and cancels follow the same pattern. All classes run on the
 * engine's thread.
 */
package io.everbook.engine.order;
