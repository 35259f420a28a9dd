/**
 * The log of the commands that run until they are stopped.
 */
package io.everbook.cli.log;
