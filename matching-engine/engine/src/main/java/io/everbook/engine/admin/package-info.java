/**
 * Handlers of operator commands for participants, sessions, instruments, accounts, balances, policies and the logic
 * version. Each handler publishes its own response, and a rejected command changes nothing. All classes run on the
 * engine's thread.
 */
package io.everbook.engine.admin;
