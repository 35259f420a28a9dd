/**
 * Runs the test cases of the matching rules on the production engine.
 */
package io.everbook.engine.rules.fast;
