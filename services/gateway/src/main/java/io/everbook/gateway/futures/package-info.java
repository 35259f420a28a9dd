/** Serves perpetuals through a subset of Binance's USD-M futures API. Internal. */
package io.everbook.gateway.futures;
