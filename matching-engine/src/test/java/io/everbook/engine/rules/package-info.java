/**
 * Hand-written test cases for the matching rules, each annotated with its rule id. The sub-packages run every
 * {@code *Rules} class on both engines. {@code Scenario}, {@code Special}, {@code Market} and {@code Policies} build
 * the commands. Each {@code InjectedBug} is a deliberate fault that the cases must detect.
 */
package io.everbook.engine.rules;
