/**
 * The commands that subscribe to market data and drop copy.
 */
package io.everbook.cli.feed;
