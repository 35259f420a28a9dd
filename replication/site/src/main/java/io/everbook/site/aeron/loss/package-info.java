/**
 * Repairs packet loss on long links, where Aeron alone repairs one gap per round trip.
 */
package io.everbook.site.aeron.loss;
