/**
 * The engine's rules as cases written by hand, each with its rule's id. Every {@code *Rules} is run on the fast engine
 * and on the naive one by its two {@code *RulesTest}s. {@code Scenario}, {@code Special}, {@code Market} and
 * {@code Policies} are the few words that the cases are written in; {@code InjectedBug}s are rules misread on purpose,
 * which they must see.
 */
package io.everbook.engine.rules;
