/**
 * Reads the history database for gateways and for end-of-day files. Internal.
 */
package io.everbook.history.query;
