/**
 * Hand-written test cases for the matching rules, each annotated with its rule id. {@code Scenario} runs them on both
 * engines. {@code Special}, {@code Market} and {@code Policies} build the commands.
 * Each {@code InjectedBug} is a deliberate fault that the cases must detect.
 */
package io.everbook.engine.rules;
