/**
 * Registers the demo, verification, replay and benchmark commands with the launcher.
 */
package io.everbook.testkit.commands;
