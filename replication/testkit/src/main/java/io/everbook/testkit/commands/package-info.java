/**
 * Brings the commands that rehearse, measure and check an exchange into the launcher.
 */
package io.everbook.testkit.commands;
