/**
 * Binary order entry and the order-by-order feed: the exchange's SBE messages over SoupBinTCP.
 */
package io.everbook.gateway.binary;
