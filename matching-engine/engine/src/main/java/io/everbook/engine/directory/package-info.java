/**
 * The names of assets, instruments and their owners, and the trading calendars. This package is internal.
 */
package io.everbook.engine.directory;
