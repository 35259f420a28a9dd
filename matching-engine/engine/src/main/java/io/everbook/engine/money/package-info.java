/**
 * Handlers of deposits, withdrawals, transfers and the safe mark. Each handler publishes the response to an accepted
 * command, or returns a reject reason and changes nothing. All classes run on the engine's thread.
 */
package io.everbook.engine.money;
