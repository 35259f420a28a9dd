/**
 * Accounts, balances, reserves, fees, positions, market maker protection and the trades that can be busted. All classes
 * run on the engine's thread.
 */
package io.everbook.engine.risk;

