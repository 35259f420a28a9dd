/** The commands that write and export the history database. */
package io.everbook.cli.history;
