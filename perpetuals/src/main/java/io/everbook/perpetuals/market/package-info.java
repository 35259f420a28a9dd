/** An instrument's settings, prices, funding rate and pauses. This package is not part of the supported API. */
package io.everbook.perpetuals.market;
