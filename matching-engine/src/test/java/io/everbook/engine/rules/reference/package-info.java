/**
 * Runs the test cases of the matching rules on the reference engine.
 */
package io.everbook.engine.rules.reference;
