/**
 * Sends malformed and unauthenticated messages to the sites of a run.
 */
package io.everbook.testkit.fault.input;
