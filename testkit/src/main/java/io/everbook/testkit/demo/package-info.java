/**
 * The {@code demo} command, which repeatedly kills the leader of three sites under load and verifies that no command
 * was lost or executed twice.
 */
package io.everbook.testkit.demo;
