/** Writes the history of an exchange to a SQL database, and reads it for gateways. */
package io.everbook.history;
