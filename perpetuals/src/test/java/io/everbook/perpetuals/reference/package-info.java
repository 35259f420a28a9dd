/**
 * A plain model of the rules of perpetual futures, and a random test that compares the engine with it. The model shares
 * no logic with the extension. It takes from the events when a unit is visited, and what the engine decides for any
 * instrument: trading states, triggers, peg prices, trimming and auction trades. It computes everything else itself.
 */
package io.everbook.perpetuals.reference;
